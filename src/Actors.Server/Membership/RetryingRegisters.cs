using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Clustering;

namespace Actors.Server.Membership;

/// <summary>Registers whose calls end with an answer or, at the deadline, with an exception that names what was missing.</summary>
/// <param name="call">Proposes, or reads if there is no proposal.</param>
/// <param name="forget">Makes this node's acceptor forget the slots of a log below one.</param>
/// <param name="silent">The nodes that do not answer, each with the reason.</param>
/// <param name="timeout">The deadline of a call.</param>
internal sealed class RetryingRegisters(
    Func<RegisterKey, Proposal?, CancellationToken, Task<Outcome>> call,
    Func<SlotKey, Task> forget,
    Func<IEnumerable<string>> silent,
    TimeSpan timeout,
    TimeProvider time
)
{
    /// <param name="node">The node of the registers.</param>
    /// <param name="proposer">The proposer that asks.</param>
    /// <param name="timeout">The deadline of a call.</param>
    public RetryingRegisters(PaxosNode node, ProposerLoop proposer, TimeSpan timeout, TimeProvider time)
        : this(
            (key, own, token) => node.CallAsync(proposer, key, own, token),
            node.ForgetAsync,
            () => node.Layout.Nodes.Where(proposer.Suspects).Select(node.WithReason),
            timeout,
            time
        ) { }

    /// <summary>Proposes, and returns the winner, which may be another proposal. Repeats the call under the same id until the
    /// outcome is known.</summary>
    /// <exception cref="ClusteringException">There was no outcome before the deadline, and the proposal may still win. Or the acceptors
    /// contradict each other.</exception>
    public async Task<Proposal> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
        (await UntilKnownAsync(key, proposal, cancellationToken))!;

    /// <summary>The winner of a register; null if it was undecided at some moment since the call.</summary>
    /// <exception cref="ClusteringException">There was no outcome before the deadline. Or the acceptors contradict each other.</exception>
    public Task<Proposal?> ReadAsync(RegisterKey key, CancellationToken cancellationToken) => UntilKnownAsync(key, null, cancellationToken);

    /// <summary>The same for several registers, in their order.</summary>
    /// <inheritdoc cref="ReadAsync" path="/exception"/>
    public Task<Proposal?[]> ReadAllAsync(IEnumerable<RegisterKey> keys, CancellationToken cancellationToken) =>
        Task.WhenAll(keys.Select(key => ReadAsync(key, cancellationToken)));

    /// <summary>Makes this node's acceptor forget the slots of a log below one, all of which must be decided. Never throws, because slots
    /// that it keeps do no harm.</summary>
    public async Task ForgetAsync(SlotKey below)
    {
        try
        {
            await forget(below);
        }
        catch (StoreException)
        {
            // The acceptors log problems of their store themselves.
        }
    }

    private async Task<Proposal?> UntilKnownAsync(RegisterKey key, Proposal? own, CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        Outcome? last = null;
        try
        {
            return await RegisterRetry.UntilKnownAsync(
                async token =>
                {
                    last = await call(key, own, token);
                    return last.Winner(key);
                },
                time,
                either.Token
            );
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ClusteringException(Describe(key, last), exception);
        }
        catch (InvariantException exception)
        {
            throw new ClusteringException(exception.Message, exception);
        }
    }

    private string Describe(RegisterKey key, Outcome? last)
    {
        var names = string.Join(", ", silent());
        var missing = names.Length == 0 ? "all nodes seem to be up, but are too busy to answer in time" : $"no answer from {names}";
        return $"Register '{key}': no outcome within {timeout.TotalSeconds:0.#} s ({last?.Answered ?? 0} acceptors answered; {missing}). "
            + "Calls succeed again as soon as a majority answers in time.";
    }
}
