using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;

namespace Actors.Simulation.Worlds;

/// <summary>A batch under way.</summary>
/// <param name="host">The sender.</param>
/// <param name="batch">The batch as the engine made it.</param>
/// <param name="request">The request as it was sent.</param>
/// <param name="known">How many writes of each store the sender must have known of when it sent this.</param>
/// <param name="fingerprint">The fingerprint of the sender's layout; empty where layouts are not bound.</param>
internal sealed class Rpc(ProposerHost host, Batch batch, AcceptorRequest request, Knowledge known, string fingerprint)
{
    public ProposerHost Host => host;
    public Batch Batch => batch;
    public AcceptorRequest Request => request;
    public Knowledge Known => known;
    public string Fingerprint => fingerprint;
    public IReadOnlyList<RegisterMessage> Messages => request.Messages;

    /// <summary>Whether the sender has an answer, or has stopped waiting for one.</summary>
    public bool Over { get; set; }
}
