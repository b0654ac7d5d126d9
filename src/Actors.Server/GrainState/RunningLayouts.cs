using System.Collections.Concurrent;
using Actors.GrainState.Storage;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;

namespace Actors.Server.GrainState;

/// <summary>Puts the <see cref="StateLayout"/> of each grain class into the silo's manifest, which Orleans sends to all silos.</summary>
internal sealed class OwnLayouts : IGrainPropertiesProvider
{
    /// <summary>Other releases read these names.</summary>
    public const string Members = "actors.state-members",
        Build = "actors.state-build";

    public ConcurrentDictionary<GrainType, (StateLayout Layout, bool IsOfApplication)> ByType { get; } = new();

    public void Populate(Type grainClass, GrainType grainType, Dictionary<string, string> properties)
    {
        var (layout, _) = ByType.GetOrAdd(grainType, _ => (new(grainClass), !OwnDeclaration.IsOfRuntime(grainClass)));
        (properties[Members], properties[Build]) = (layout.Members, layout.Build);
    }
}

/// <summary>Compares the layouts of this silo with those of the silos that are not dead. A silo without a grain class has no part in its
/// states. A silo whose manifest is unknown may differ, and so may one of 0.9, whose manifest has no layouts.</summary>
internal sealed class RunningLayouts(OwnLayouts own, IServiceProvider services, ILocalSiloDetails local, [OwnClock] TimeProvider time)
    : IRunningClasses
{
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private Task<SiloAddress[]?> _latest = Task.FromResult<SiloAddress[]?>(null);
    private bool _hasBegun = true;

    // Resolved at the first use: a storage is made before the membership, and most never need it.
    private IClusterManifestProvider Manifests => field ??= services.GetRequiredService<IClusterManifestProvider>();

    private IClusterMembershipService Members => field ??= services.GetRequiredService<IClusterMembershipService>();

    public bool MayDiffer(GrainType grain, IEnumerable<Type>? classes) =>
        MayDiffer(
            grain,
            classes,
            Members.CurrentSnapshot.Members.Where(each => each.Value.Status != SiloStatus.Dead).Select(each => each.Key)
        );

    public async Task<bool> MayDifferAsync(GrainType grain, IEnumerable<Type> classes) =>
        await NextReadAsync() is not { } running || MayDiffer(grain, classes, running);

    private bool MayDiffer(GrainType grain, IEnumerable<Type>? classes, IEnumerable<SiloAddress> running)
    {
        var (known, type) = (Manifests.Current.Silos, GrainType.Create(SiloDeclaration.ClassOf($"{grain}")));
        var layout = own.ByType.GetValueOrDefault(type).Layout;
        var isDeclared = layout is not null && classes?.All(layout.Covers) == true;
        return running.Any(silo => !silo.Equals(local.SiloAddress) && (!known.TryGetValue(silo, out var other) || Differs(other)));

        // Without the grain class, only the builds of the application tell of the classes with which this silo writes.
        bool Differs(GrainManifest other) =>
            layout is null
                ? other.Grains.ContainsKey(type)
                    || own.ByType.Any(each =>
                        each.Value.IsOfApplication && Lacks(other, each.Key, OwnLayouts.Build, each.Value.Layout.Build)
                    )
            : isDeclared ? Lacks(other, type, OwnLayouts.Members, layout.Members)
            : Lacks(other, type, OwnLayouts.Build, layout.Build);
    }

    private static bool Lacks(GrainManifest silo, GrainType type, string property, string value) =>
        silo.Grains.TryGetValue(type, out var grain) && grain.Properties.GetValueOrDefault(property) != value;

    /// <summary>A read that is under way may be older than the caller's state. All callers share the one that follows it.</summary>
    private Task<SiloAddress[]?> NextReadAsync()
    {
        lock (_lock)
        {
            if (_hasBegun)
                (_hasBegun, _latest) = (false, _latest.ContinueWith(_ => ReadAsync(), TaskScheduler.Default).Unwrap());
            return _latest;
        }
    }

    /// <summary>Null if the membership does not answer.</summary>
    private async Task<SiloAddress[]?> ReadAsync()
    {
        lock (_lock)
            _hasBegun = true;
        try
        {
            var table = services.GetRequiredService<IMembershipTable>();
            using var timeout = new CancellationTokenSource(ReadTimeout, time);
            var rows = (await table.ReadAllAsync(timeout.Token).WaitAsync(timeout.Token)).Members.Select(row => row.Item1);
            return [.. rows.Where(row => row.Status != SiloStatus.Dead).Select(row => row.SiloAddress)];
        }
        catch (Exception)
        {
            // Any provider may keep the membership. The write goes on, and loses nothing.
            return null;
        }
    }
}
