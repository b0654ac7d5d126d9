using System.Collections.Immutable;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// Remembers for some time the grain classes that have left with their last silo, which may only restart. Orleans forgets a class at once:
/// it would pass over the events of its implicit subscriptions, and fail those of the others.
/// </summary>
internal sealed class SubscriberClasses(IServiceProvider services, [OwnClock] TimeProvider time) : ILifecycleParticipant<ISiloLifecycle>
{
    /// <summary>As long as events wait by default for a subscriber that is stuck.</summary>
    private static readonly TimeSpan AbsenceMax = TimeSpan.FromMinutes(10),
        LookEvery = TimeSpan.FromMilliseconds(500);

    /// <summary>With the timestamp at which each has left; null while a silo has it.</summary>
    private volatile ImmutableDictionary<GrainType, long?> _left = ImmutableDictionary<GrainType, long?>.Empty;
    private ImmutableDictionary<GrainType, GrainProperties> _implicit = ImmutableDictionary<GrainType, GrainProperties>.Empty;
    private volatile Lazy<object>? _table;
    private volatile bool _isAnyMissing;
    private volatile IReadOnlyList<(RunningSilo Silo, GrainType Class)> _withAbsentPredicates = [];

    /// <summary>An <see cref="ImplicitSubscribers.Table"/> with the classes that any silo has had; null before the start.</summary>
    public object? Table => _table?.Value;

    /// <summary>Whether a class subscribes by a predicate or a mapper of the application.</summary>
    public static bool BringsCode(GrainProperties grain) =>
        BindingsOf(grain, WellKnownGrainTypeProperties.StreamBindingPatternKey)
            .Any(static pattern => pattern.StartsWith(ConstructorStreamNamespacePredicateProvider.Prefix, StringComparison.Ordinal))
        || BindingsOf(grain, WellKnownGrainTypeProperties.StreamIdMapperKey)
            .Any(static mapper => mapper is not (null or "" or DefaultStreamIdMapper.Name));

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(SubscriberClasses), ServiceLifecycleStage.RuntimeGrainServices, _ =>
        {
            services.GetRequiredService<KnownSilos>().Follow(OnChanged);
            return Task.CompletedTask;
        });

    /// <summary>Keeps an agent from passing over the events of a class for which it has only <see cref="AbsentPredicates"/>.</summary>
    /// <exception cref="TypeLoadException">A silo with the provider has such a class.</exception>
    public void RequirePredicates(string provider)
    {
        foreach (var (silo, type) in _withAbsentPredicates)
            if (ProviderProperties.Has(silo, provider))
                throw new TypeLoadException(
                    $"Class '{type}' on silo {silo.Name} subscribes by a predicate that this silo lacks. Give one silo all such classes."
                );
    }

    /// <summary>Whether a silo has the class, or had it a short time ago.</summary>
    public bool Counts(GrainType type) =>
        _left.TryGetValue(type, out var left) && (left is null || time.GetElapsedTime(left.Value) < AbsenceMax);

    /// <summary>Whether the class of a grain has left, and may come back.</summary>
    public bool IsAwaited(GrainId grain) =>
        _isAnyMissing
        && GrainType.Create(SiloDeclaration.ClassOf(grain.Type.ToString()!)) is var type
        && _left.GetValueOrDefault(type) is not null
        && Counts(type);

    /// <summary>Waits until it is back, or no longer awaited.</summary>
    public async Task WaitForAsync(GrainId grain, CancellationToken cancellationToken)
    {
        while (IsAwaited(grain))
            await Task.Delay(LookEvery, time, cancellationToken).ConfigureAwait(false);
    }

    private static IEnumerable<string> BindingsOf(GrainProperties grain, string key) =>
        from property in grain.Properties
        where property.Key.StartsWith(WellKnownGrainTypeProperties.BindingPrefix, StringComparison.Ordinal)
        where property.Key.EndsWith($".{key}", StringComparison.Ordinal)
        select property.Value;

    private void OnChanged(SiloView view)
    {
        var present = view
            .Silos.Select(static silo => silo.Manifest!)
            .Distinct()
            .SelectMany(static silo => silo.Grains)
            .DistinctBy(static grain => grain.Key)
            .ToDictionary();
        _left = _left
            .Keys.Union(present.Keys)
            .ToImmutableDictionary(
                static type => type,
                type => present.ContainsKey(type) ? null : (long?)(_left[type] ?? time.GetTimestamp())
            );
        _withAbsentPredicates =
        [
            .. from grain in present
            where BindingsOf(grain.Value, WellKnownGrainTypeProperties.StreamBindingPatternKey).Any(AbsentPredicates.IsAbsent)
            from silo in view.Silos
            where silo.CanHost(grain.Key)
            select (silo, grain.Key),
        ];
        _isAnyMissing = _left.Count > present.Count;
        // One class whose code this silo lacks would make the whole table fail.
        var classes = _implicit = _implicit.SetItems(
            present.Where(static grain =>
                BindingsOf(grain.Value, WellKnownGrainTypeProperties.StreamIdMapperKey).Any() && !BringsCode(grain.Value)
            )
        );
        _table = new(() =>
            ActivatorUtilities.CreateInstance(services, ImplicitSubscribers.Table, new GrainBindingsResolver(new Fixed(classes)))
        );
    }

    private sealed class Fixed(ImmutableDictionary<GrainType, GrainProperties> classes) : IClusterManifestProvider
    {
        public GrainManifest LocalGrainManifest { get; } =
            new(classes, ImmutableDictionary<GrainInterfaceType, GrainInterfaceProperties>.Empty);

        public ClusterManifest Current =>
            field ??= new(
                MajorMinorVersion.Zero,
                ImmutableDictionary<SiloAddress, GrainManifest>.Empty.Add(SiloAddress.Zero, LocalGrainManifest)
            );

        public IAsyncEnumerable<ClusterManifest> Updates => AsyncEnumerable.Empty<ClusterManifest>();
    }
}
