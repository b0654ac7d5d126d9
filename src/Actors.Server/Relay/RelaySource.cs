using Actors.Protocol.Log;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.Server.Relay;

/// <summary>How a node learns the decisions that it relays.</summary>
/// <param name="registers">The node's. It remembers the decisions that they tell.</param>
/// <param name="decided">Those decisions.</param>
/// <param name="votes">Asks the node's own acceptors whether they vote.</param>
internal sealed class RelaySource(IRegisters registers, KnownDecisions decided, Func<Task<bool>> votes, TimeProvider time)
{
    private const int BlockMax = 256;

    /// <summary>Less than a client waits for the first answer of a session.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMilliseconds(750);

    /// <summary>The decisions that the node has in memory.</summary>
    public KnownDecisions Decided => decided;

    /// <summary>Completes when a register is decided.</summary>
    public Task WaitAsync(RegisterKey key, CancellationToken cancellationToken) => registers.WaitAsync(key, cancellationToken);

    /// <summary>Whether the node would learn of decisions in time: its acceptors, which get the hints, answer, and so does a quorum for
    /// some registers. The reads also find decisions whose hints were lost.</summary>
    public async Task<bool> CheckAsync(RegisterKey[] keys, Action<RegisterKey> onDecided)
    {
        try
        {
            var answers = await Task.WhenAll([votes(), .. keys.Select(ReadAsync)]).WaitAsync(AnswerTimeout, time).ConfigureAwait(false);
            return !answers.Contains(false);
        }
        catch (Exception)
        {
            // It is too slow, or has stopped.
            return false;
        }

        async Task<bool> ReadAsync(RegisterKey key)
        {
            var kind = await KindOfAsync(key).ConfigureAwait(false);
            if (kind == OutcomeKind.Decided)
                onDecided(key);
            return kind is OutcomeKind.Decided or OutcomeKind.Undecided;
        }
    }

    /// <summary>Reads a log from a slot on, in growing blocks while all are decided. If the node has missed the hint of one slot, it has
    /// probably missed more.</summary>
    /// <returns>A decided slot that the first one holds up; null if there is none.</returns>
    public async Task<RegisterKey?> ReadOnAsync(SlotKey first)
    {
        for (var (read, count) = (0, LogReplica.Reach); count <= BlockMax; read += count, count *= 2)
        {
            var slots = first.Later().Prepend(first.Key).Skip(read).Take(count).ToArray();
            var kinds = await Task.WhenAll(slots.Select(KindOfAsync)).ConfigureAwait(false);
            if (kinds.Any(kind => kind != OutcomeKind.Decided))
                return read == 0 && Array.IndexOf(kinds, OutcomeKind.Decided) is > 0 and var later ? slots[later] : null;
        }
        return null;
    }

    private async Task<OutcomeKind> KindOfAsync(RegisterKey key)
    {
        try
        {
            return (await registers.ReadAsync(key).ConfigureAwait(false)).Kind;
        }
        catch (InvariantException)
        {
            // The acceptors answer, and no other node would learn more. One forged register must not end all sessions.
            return OutcomeKind.Undecided;
        }
        catch (OrleansException)
        {
            // The node has stopped.
            return OutcomeKind.Unknown;
        }
    }
}
