using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime.Tracing;

namespace Actors.Runtime;

// What callers ask of its proposer.
internal sealed partial class PaxosNode
{
    /// <summary>Gets a register decided, with this proposal or another. Ends before the operation timeout.</summary>
    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken, SystemKey? slot = null) =>
        CallAsync(Proposer, key, proposal, cancellationToken, slot);

    /// <summary>Looks at a register. Linearizable. Ends before the operation timeout.</summary>
    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken) =>
        CallAsync(Proposer, key, null, cancellationToken);

    /// <summary>Finds the last decided slot of a log: see <see cref="ProposerEngine.ReadLast"/>.</summary>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    public Task<Outcome> ReadLastAsync(SlotKey log, CancellationToken cancellationToken)
    {
        var observed = ObservedCall.BeginLast(Name, log);
        var call = Proposer.ReadLastAsync(log, _settings.OperationTimeout, cancellationToken);
        return observed is null ? call : observed.EndAsync(call);
    }

    /// <summary>Proposes through one of this node's proposers, or reads if there is no proposal.</summary>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    public Task<Outcome> CallAsync(
        ProposerLoop proposer,
        RegisterKey key,
        Proposal? own,
        CancellationToken cancellationToken,
        SystemKey? slot = null,
        TimeSpan? timeout = null
    )
    {
        var observed = ObservedCall.Begin(_settings.Observer, Name, key, own);
        var call = own is null
            ? proposer.ReadAsync(key, timeout ?? _settings.OperationTimeout, cancellationToken)
            : proposer.ProposeAsync(key, own, timeout ?? _settings.OperationTimeout, cancellationToken, slot);
        return observed is null ? call : observed.EndAsync(call);
    }

    /// <summary>Completes with the winner as soon as the register is decided, by any proposer.</summary>
    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => Proposer.WaitAsync(key, cancellationToken);

    /// <summary>Has every node forget the slots of a log below one, in the background: see <see cref="ProposerEngine.Trim"/>.</summary>
    public void TrimSoon(SlotKey below) => Proposer.Trim(below);
}
