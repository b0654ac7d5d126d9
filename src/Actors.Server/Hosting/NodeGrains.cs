using Actors.Server.Diagnostics;
using Actors.Server.Grains;
using Actors.Server.Sweeps;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>Keeps the grains that represent a node off guests. Orleans places a grain only on silos that have its class, so calls from a
/// guest, or from a client through a guest, arrive at a node.</summary>
internal sealed class NodeGrains(IOptions<WriteOnceOptions> options) : IPostConfigureOptions<GrainTypeOptions>
{
    private static readonly Type[] All =
    [
        typeof(AcceptorGrain),
        typeof(ProposerGrain),
        typeof(WriteOnceGrain),
        typeof(ClientEndpointGrain),
        typeof(NodeFiguresGrain),
        typeof(LogPeerGrain),
        typeof(ReminderPurgeGrain),
    ];

    public void PostConfigure(string? name, GrainTypeOptions grains)
    {
        if (!options.Value.Votes)
            grains.Classes.ExceptWith(All);
    }
}
