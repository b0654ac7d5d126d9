using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Gives the queues of a provider to the silos that have it. A queue belongs to the silo that Orleans' ring names, as 0.4 has it.
/// If that one lacks the provider, it belongs to the next one on the ring that follows this rule too.</summary>
/// <remarks>A silo that joins counts once its part is known. If it has the provider, it delivers beside the former owner until
/// then.</remarks>
internal sealed partial class QueueBalancer(string provider, IServiceProvider services, ILogger<QueueBalancer> logger)
    : QueueBalancerBase(services, logger)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(20),
        AskEvery = TimeSpan.FromSeconds(1),
        StartMax = TimeSpan.FromSeconds(5);

    private readonly SiloProviders _providers = services.GetRequiredService<SiloProviders>();
    private readonly TimeProvider _time = services.GetRequiredService<TimeProvider>();
    private readonly ConsistentRingOptions _ring = services.GetRequiredService<IOptions<ConsistentRingOptions>>().Value;
    private readonly TaskCompletionSource _knowsAll = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lock = new();
    private IStreamQueueMapper _mapper = null!;

    /// <summary>The active silos; null while the part of one is not known.</summary>
    private volatile ImmutableDictionary<SiloAddress, SiloPart?> _silos = ImmutableDictionary<SiloAddress, SiloPart?>.Empty;

    private volatile IReadOnlyList<QueueId> _mine = [];
    private volatile bool _haveAllProvider = true;

    /// <summary>Ours, unless the application has replaced Orleans' balancer for all providers.</summary>
    public static IStreamQueueBalancer For(IServiceProvider services, object? provider) =>
        services.GetService<IStreamQueueBalancer>() is { } other && other.GetType() != Internals.TypeOf("ConsistentRingQueueBalancer")
            ? other
            : services.GetRequiredKeyedService<QueueBalancer>(provider);

    /// <summary>The owner of a queue; null if no silo can take it.</summary>
    public static SiloAddress? OwnerOf(QueueId queue, IReadOnlyDictionary<SiloAddress, SiloPart?> silos, ConsistentRingOptions ring) =>
        silos
            .Where(static silo => silo.Value is not null)
            .OrderBy(silo => PointsOf(silo.Key, ring).Min(point => unchecked(point - queue.GetUniformHashCode())))
            .ThenBy(static silo => silo.Key)
            .Where(static (silo, rank) => silo.Value == SiloPart.Any || (silo.Value == SiloPart.Ring && rank == 0))
            .FirstOrDefault()
            .Key;

    public override async Task Initialize(IStreamQueueMapper queueMapper)
    {
        _mapper = queueMapper;
        await base.Initialize(queueMapper).ConfigureAwait(false);
        await _knowsAll.Task.WaitAsync(StartMax, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public override IEnumerable<QueueId> GetMyQueues() => _mine;

    /// <summary>A silo with the provider for a new activation of a grain; null if any silo will do.</summary>
    public SiloAddress? FindSiloFor(GrainId grain) =>
        _haveAllProvider
            ? null
            : _silos
                .Where(silo => silo.Value is SiloPart.Any or SiloPart.Ring && _providers.HasClass(silo.Key, grain.Type))
                .Select(static silo => silo.Key)
                .MinBy(silo => HashCode.Combine(silo, grain));

    /// <summary>Whether a silo is known to lack the provider.</summary>
    public bool Lacks(SiloAddress silo) => _silos.GetValueOrDefault(silo) == SiloPart.None;

    protected override void OnClusterMembershipChange(HashSet<SiloAddress> activeSilos)
    {
        var before = _silos;
        Change(silos => activeSilos.ToImmutableDictionary(static silo => silo, silos.GetValueOrDefault));
        foreach (var silo in activeSilos.Where(silo => !before.ContainsKey(silo)))
            LearnAsync(silo).Ignore();
    }

    private static IEnumerable<uint> PointsOf(SiloAddress silo, ConsistentRingOptions ring) =>
        ring.UseVirtualBucketsConsistentRing
            ? silo.GetUniformHashCodes(ring.NumVirtualBucketsConsistentRing)
            : [unchecked((uint)silo.GetConsistentHashCode())];

    private async Task LearnAsync(SiloAddress silo)
    {
        for (var pause = LookEvery; _silos.ContainsKey(silo); await Task.Delay(pause, _time, Cancellation).ConfigureAwait(false))
            try
            {
                if (await _providers.FindPartAsync(silo, provider, Cancellation).ConfigureAwait(false) is not { } part)
                    continue;
                if (part == SiloPart.None)
                    LogWithout(Logger, provider, silo);
                Change(silos => silos.ContainsKey(silo) ? silos.SetItem(silo, part) : silos);
                return;
            }
            catch (Exception exception) when (!Cancellation.IsCancellationRequested)
            {
                LogNoAnswer(Logger, provider, silo, exception);
                pause = AskEvery;
            }
    }

    private void Change(Func<ImmutableDictionary<SiloAddress, SiloPart?>, ImmutableDictionary<SiloAddress, SiloPart?>> change)
    {
        lock (_lock)
        {
            var silos = _silos = change(_silos);
            _haveAllProvider = silos.Values.All(static part => part is SiloPart.Any or SiloPart.Ring);
            // Without the manifests of the others, an agent would also miss their implicit subscribers.
            if (!_knowsAll.Task.IsCompleted && (!silos.ContainsKey(SiloAddress) || silos.ContainsValue(null)))
                return;
            var before = _mine;
            _mine = [.. _mapper.GetAllQueues().Where(queue => SiloAddress.Equals(OwnerOf(queue, silos, _ring)))];
            if (!_mine.SequenceEqual(before))
                NotifyListeners().Ignore();
            _knowsAll.TrySetResult();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Stream provider '{Provider}': silo {Silo} does not have it, and gets no queue."
    )]
    private static partial void LogWithout(ILogger logger, string provider, SiloAddress silo);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Stream provider '{Provider}': silo {Silo} did not say if it has it. Asking again.")]
    private static partial void LogNoAnswer(ILogger logger, string provider, SiloAddress silo, Exception exception);
}
