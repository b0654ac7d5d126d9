using System.Text.Json;
using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.Streaming.Queues;

/// <summary>
/// The progress of a queue, in a log of which only the last slot counts. An agent that begins to deliver the queue claims the log. The
/// earlier agent may still run, with an old list of subscriptions: its progress no longer counts.
/// </summary>
internal sealed class ProgressLog(LogSlots slots)
{
    private const string ContentType = "application/json";
    private const int TrimEvery = 16;

    private readonly Guid _agent = Guid.NewGuid();
    private long _next;
    private QueueProgress _last = QueueProgress.None;

    /// <summary>How far the queue was delivered, by any agent.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<QueueProgress> ReadAsync(CancellationToken cancellationToken)
    {
        (_next, var last) = await slots.FindLastAsync(_next, TrimEvery, cancellationToken).ConfigureAwait(false);
        return _last = last is null ? QueueProgress.None : Read(last);
    }

    /// <summary>Makes this agent the one whose progress counts.</summary>
    /// <param name="end">The position behind all events of the queue.</param>
    /// <param name="cancellationToken">Ends the claim.</param>
    /// <returns>How far the queue was delivered.</returns>
    /// <exception cref="RegisterException">The outcome is unknown. Claim again.</exception>
    public async Task<QueueProgress> ClaimAsync(long end, CancellationToken cancellationToken)
    {
        await ReadAsync(cancellationToken).ConfigureAwait(false);
        while (!await TryWriteAsync(_last.Within(end), cancellationToken).ConfigureAwait(false)) { }
        return _last;
    }

    /// <summary>Records progress.</summary>
    /// <returns>False if another agent has claimed the queue, and nothing was recorded.</returns>
    /// <exception cref="RegisterException">The outcome is unknown. Record again.</exception>
    public async Task<bool> TryRecordAsync(Func<QueueProgress, QueueProgress> change, CancellationToken cancellationToken)
    {
        while (_last.Agent == _agent)
            if (await TryWriteAsync(change(_last), cancellationToken).ConfigureAwait(false))
                return true;
        return false;
    }

    /// <summary>Proposes a record for the next slot. The winner may be an earlier attempt of this agent.</summary>
    private async Task<bool> TryWriteAsync(QueueProgress progress, CancellationToken cancellationToken)
    {
        var own = new Proposal(
            ProposalId.New(),
            new RegisterValue(JsonSerializer.SerializeToUtf8Bytes(progress with { Agent = _agent }), ContentType)
        );
        var winner = await slots.DecideAsync(_next, own, cancellationToken).ConfigureAwait(false);
        if (winner == TrimmedSlot.Proposal)
        {
            // Other agents have written much since.
            await ReadAsync(cancellationToken).ConfigureAwait(false);
            return false;
        }
        _last = Read(winner);
        if (++_next % TrimEvery == 0)
            slots.TrimSoon(_next - 1);
        return winner.Id == own.Id;
    }

    private static QueueProgress Read(Proposal winner) => JsonSerializer.Deserialize<QueueProgress>(winner.Value.Bytes.Span)!;
}
