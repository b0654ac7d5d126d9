using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors.Server.Transport;

/// <summary>Appends to logs for other nodes that have no direct connections. The string key is the node's name.</summary>
[Alias("actors.log-peer")]
internal interface ILogPeerGrain : IGrainWithStringKey
{
    /// <inheritdoc cref="ILogPeers.AppendAsync"/>
    [Alias("append")]
    Task<DecidedSlots?> AppendAsync(string log, long next, Proposal entries, long writer, bool skips);
}
