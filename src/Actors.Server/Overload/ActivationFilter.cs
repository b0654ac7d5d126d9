using System.Collections.Concurrent;
using Actors.ClusterClient.Orleans10;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Runtime.Placement;

namespace Actors.Server.Overload;

/// <summary>Sends the application's calls to each grain type with state in the registers through that type's
/// <see cref="HeldActivations"/>.</summary>
/// <remarks>Orleans offers no better place. Its placement reorders the calls that have waited there, and an activation that has begun
/// costs more processor time to fail than to finish.</remarks>
internal sealed class ActivationFilter(StateAdmission states, OverloadWatch watch, IServiceProvider silo) : IOutgoingGrainCallFilter
{
    private readonly ConcurrentDictionary<GrainType, HeldActivations?> _types = new();

    /// <summary>The runtime's own calls pass: a held tick could arrive after its reminder was unregistered.</summary>
    public Task Invoke(IOutgoingGrainCallContext context) =>
        Find(context.TargetId.Type) is { } held && context.SourceContext?.GrainId.IsSystemTarget() != true
            ? held.SendAsync(context)
            : context.Invoke();

    private HeldActivations? Find(GrainType type) =>
        _types.TryGetValue(type, out var held) ? held
        : states.Find(type) is { } lane ? _types.GetOrAdd(type, Create(type, lane))
        : null;

    /// <summary>Null if the hold is off, or if no directory tells which grains are active, as for stateless workers.</summary>
    private HeldActivations? Create(GrainType type, AdmissionLane lane)
    {
        var options = silo.GetRequiredService<IOptions<WriteOnceOptions>>().Value;
        var placement = silo.GetRequiredService<PlacementStrategyResolver>().GetPlacementStrategy(type);
        if (!options.HoldActivations || !placement.IsUsingGrainDirectory || GrainLocators.Find(silo, type) is not { } directory)
            return null;
        var stopping = silo.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        var queue = new ActivationQueue(lane, options.CallTime, watch.Counts, silo.OwnClock(), stopping);
        return new(queue, directory, silo.GetRequiredService<IOptions<SiloMessagingOptions>>().Value.ResponseTimeout, silo.OwnClock());
    }
}
