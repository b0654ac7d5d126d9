using Actors.Server.Declarations;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Gives this silo the queues of a provider that <see cref="QueueOwners"/> names.</summary>
/// <remarks>A silo that joins counts once it is known. If it has the provider, it delivers beside the former owner until then.</remarks>
internal sealed partial class QueueBalancer(string provider, IServiceProvider services, ILogger<QueueBalancer> logger)
    : QueueBalancerBase(services, logger)
{
    private readonly string _serviceId = services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId;
    private readonly ConsistentRingOptions _ring = services.GetRequiredService<IOptions<ConsistentRingOptions>>().Value;
    private readonly KnownSilos _silos = services.GetRequiredService<KnownSilos>();
    private volatile IReadOnlyList<QueueId> _mine = [];
    private volatile IReadOnlyList<RunningSilo> _having = [];
    private volatile HashSet<SiloAddress> _lacking = [];
    private volatile bool _haveAllProvider = true;
    private volatile Func<StreamId, SiloAddress?>? _ownerOf;
    private bool _hasKnownAll;

    /// <summary>Ours, unless the application has replaced Orleans' balancer for all providers.</summary>
    public static IStreamQueueBalancer For(IServiceProvider services, object? provider) =>
        services.GetService<IStreamQueueBalancer>() is { } other && other.GetType() != Internals.TypeOf("ConsistentRingQueueBalancer")
            ? other
            : services.GetRequiredKeyedService<QueueBalancer>(provider);

    public override async Task Initialize(IStreamQueueMapper queueMapper)
    {
        await base.Initialize(queueMapper).ConfigureAwait(false);
        _silos.Follow(view => OnChanged(view, queueMapper));
        await _silos.Ready.ConfigureAwait(false);
    }

    public override IEnumerable<QueueId> GetMyQueues() => _mine;

    /// <summary>A silo with the provider for a new activation of a grain; null if any silo will do.</summary>
    public SiloAddress? FindSiloFor(GrainId grain) =>
        _haveAllProvider
            ? null
            : _having
                .Where(silo => silo.CanHost(grain.Type))
                .Select(static silo => silo.Address)
                .MinBy(silo => HashCode.Combine(silo, grain));

    /// <summary>The silo that should deliver a stream; null if it is not known.</summary>
    public SiloAddress? OwnerOf(StreamId stream) => _ownerOf?.Invoke(stream);

    /// <summary>Whether a silo is known to lack the provider.</summary>
    public bool Lacks(SiloAddress silo) => _lacking.Contains(silo);

    /// <summary><see cref="KnownSilos"/> follows the membership.</summary>
    protected override void OnClusterMembershipChange(HashSet<SiloAddress> activeSilos) { }

    private void OnChanged(SiloView view, IStreamQueueMapper mapper)
    {
        var silos = view.Silos.ToLookup(silo => ProviderProperties.Has(silo, provider));
        foreach (var silo in silos[false].Where(silo => !Lacks(silo.Address)))
            LogWithout(Logger, provider, silo.Address);
        (_having, _lacking) = ([.. silos[true]], [.. silos[false].Select(static silo => silo.Address)]);
        _haveAllProvider = view.IsComplete && _lacking.Count == 0;
        // Without the manifests of the others, an agent would also miss their implicit subscribers.
        if (!(_hasKnownAll |= view.IsComplete) || Cancellation.IsCancellationRequested)
            return;
        var (before, owners) = (_mine, new QueueOwners(view.Silos, _serviceId, provider, _ring));
        _ownerOf = stream => owners.OwnerOf(mapper.GetQueueForStream(stream));
        _mine = [.. mapper.GetAllQueues().Where(queue => SiloAddress.Equals(owners.OwnerOf(queue)))];
        if (!_mine.SequenceEqual(before))
            NotifyListeners().Ignore();
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Stream provider '{Provider}' is not configured on silo {Silo}, which gets no queue."
    )]
    private static partial void LogWithout(ILogger logger, string provider, SiloAddress silo);
}
