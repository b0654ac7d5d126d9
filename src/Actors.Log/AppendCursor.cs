using Actors.Protocol.Register;

namespace Actors.Log;

/// <summary>
/// A writer's position at the end of a log. The writer proposes for a slot only after it has learned the winner of the slot before. So the
/// log has no gaps, and each record builds on the one before it. For one caller at a time.
/// </summary>
/// <param name="log">The name of the log.</param>
/// <param name="decide">Gets a slot decided, and returns the winner.</param>
internal sealed class AppendCursor(string log, Func<SystemKey, Proposal, CancellationToken, Task<Proposal>> decide)
{
    // The key under which the writer has last won a slot, which makes it the owner of the next one.
    private SystemKey? _won;

    /// <summary>The first slot that the writer does not know to be decided.</summary>
    public long Next { get; set; }

    /// <summary>Proposes slot by slot until a proposal of this call wins.</summary>
    /// <param name="propose">The proposal for <see cref="Next"/>, with an id that no other writer uses; null gives up.</param>
    /// <param name="learn">Gets the proposal and the winner of <see cref="Next"/>. If it throws, the writer stays at that slot.</param>
    /// <param name="findEnd">Finds the end of the log after <see cref="Next"/> turned out to be trimmed. Without it,
    /// <paramref name="learn"/> gets <see cref="TrimmedSlot.Proposal"/> as the winner.</param>
    /// <param name="cancellationToken">Ends the wait for a decision.</param>
    /// <returns>The proposal that won the slot before <see cref="Next"/>; null if the writer gave up.</returns>
    /// <exception cref="RegisterException">The outcome is unknown. The next call learns it, because it proposes for the same
    /// slot.</exception>
    public async Task<Proposal?> AppendAsync(
        Func<Proposal?> propose,
        Action<Proposal, Proposal> learn,
        Func<Task<long>>? findEnd = null,
        CancellationToken cancellationToken = default
    )
    {
        while (propose() is { } own)
        {
            var key = new SystemKey(new SlotKey(log, Next), _won);
            var winner = await decide(key, own, cancellationToken).ConfigureAwait(false);
            if (findEnd is not null && winner == TrimmedSlot.Proposal)
            {
                Next = await findEnd().ConfigureAwait(false);
                continue;
            }
            learn(own, winner);
            Next++;
            if (winner.Id != own.Id)
                continue;
            _won = key;
            return own;
        }
        return null;
    }
}
