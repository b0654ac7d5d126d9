using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Actors.Server.Transport;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;

namespace Actors.Server.Grains;

/// <summary>Appends to logs for other nodes.</summary>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, KeepAlive, Reentrant]
internal sealed class LogPeerGrain(RegisterHost node) : PinnedGrain(node), ILogPeerGrain
{
    public Task<DecidedSlots?> AppendAsync(string log, long next, Proposal entries, long writer, bool skips) =>
        RegisterHost.AppendForPeerAsync(new ForwardedEntries(log, next, SlotBatch.Decode(entries.Value), writer, skips));
}
