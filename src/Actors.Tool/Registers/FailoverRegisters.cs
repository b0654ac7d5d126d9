using Actors.Operations;
using Actors.Protocol.Register;

namespace Actors.Tool;

/// <summary>
/// Registers through any node that answers. If a call is lost, or its node has no quorum, it goes on through the next node, within the
/// same deadline and under the same proposal id. A refusal ends the call if every node refuses the same.
/// </summary>
/// <param name="nodes">The registers through each node.</param>
/// <param name="timeout">How long a call may take in all.</param>
/// <param name="attemptMax">How long to wait for one node.</param>
internal sealed class FailoverRegisters(IReadOnlyList<IRegisters> nodes, TimeSpan timeout, TimeSpan attemptMax, TimeProvider time)
    : IRegisters
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(20);

    private int _turn;

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        TryAsync((node, token) => node.ProposeAsync(key, proposal, token), cancellationToken);

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        TryAsync((node, token) => node.ReadAsync(key, token), cancellationToken);

    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            var outcome = await TryAsync(
                async (node, token) => new Outcome(OutcomeKind.Decided, await node.WaitAsync(key, token), 0, 0),
                cancellationToken
            );
            if (outcome.Proposal is { } winner)
                return winner;
        }
    }

    private async Task<Outcome> TryAsync(Func<IRegisters, CancellationToken, Task<Outcome>> call, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var turn = (uint)Interlocked.Increment(ref _turn);
        var (withoutQuorum, refusals) = (0, 0);
        for (var asked = 1; ; asked++)
        {
            var left = timeout - time.GetElapsedTime(started);
            if (left <= TimeSpan.Zero)
                return new Outcome(OutcomeKind.Unknown, null, 0, 0);
            using var expiry = new CancellationTokenSource(left < attemptMax ? left : attemptMax, time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(expiry.Token, cancellationToken);
            try
            {
                var outcome = await call(nodes[(int)(turn++ % nodes.Count)], either.Token);
                if (outcome.Kind is OutcomeKind.Decided or OutcomeKind.Undecided)
                    return outcome;
                // A node that has just woken, or is cut off, may miss a quorum that others have. Only if all nodes miss it, one after the
                // other, there is none.
                withoutQuorum = outcome.Kind == OutcomeKind.NoQuorum ? withoutQuorum + 1 : 0;
                if (withoutQuorum == nodes.Count)
                    return outcome;
            }
            catch (RefusedException refusal)
            {
                // If an earlier answer is lost, that proposal may still win, so the call must not end as refused.
                refusals++;
                if (!refusal.IsOfOneNode || (refusals == asked && asked == nodes.Count))
                    throw;
                withoutQuorum = 0;
            }
            catch (Exception) when (!cancellationToken.IsCancellationRequested)
            {
                // The answer is lost or late, so the next node is asked.
                withoutQuorum = 0;
            }
            await Task.Delay(RetryDelay, time, cancellationToken);
        }
    }
}
