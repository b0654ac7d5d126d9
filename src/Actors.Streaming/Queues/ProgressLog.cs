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
    private readonly AppendCursor _cursor = new(slots.Name, slots.DecideAsync);
    private readonly SemaphoreSlim _writing = new(1);
    private volatile QueueProgress _last = QueueProgress.None;

    /// <summary>The last record that this agent has read or written.</summary>
    public QueueProgress Last => _last;

    /// <summary>How far the queue was delivered, by any agent.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<QueueProgress> ReadAsync(CancellationToken cancellationToken)
    {
        (_cursor.Next, var last) = await slots.FindLastAsync(_cursor.Next, TrimEvery, cancellationToken).ConfigureAwait(false);
        return _last = last is null ? QueueProgress.None : Read(last);
    }

    /// <summary>Makes this agent the one whose progress counts.</summary>
    /// <param name="end">The position behind all events of the queue.</param>
    /// <param name="change">What else the claim records.</param>
    /// <returns>How far the queue was delivered.</returns>
    /// <exception cref="RegisterException">The outcome is unknown. Claim again.</exception>
    public async Task<QueueProgress> ClaimAsync(long end, Func<QueueProgress, QueueProgress> change, CancellationToken cancellationToken)
    {
        await _writing.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            await ReadAsync(cancellationToken).ConfigureAwait(false);
            await TryWriteAsync(() => change(_last.Within(end)), cancellationToken).ConfigureAwait(false);
            return _last;
        }
        finally
        {
            _writing.Release();
        }
    }

    /// <summary>Records progress.</summary>
    /// <returns>False if another agent has claimed the queue, and nothing was recorded.</returns>
    /// <exception cref="RegisterException">The outcome is unknown. Record again.</exception>
    public async Task<bool> TryRecordAsync(Func<QueueProgress, QueueProgress> change, CancellationToken cancellationToken)
    {
        await _writing.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            return await TryWriteAsync(() => _last.Agent == _agent ? change(_last) : null, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            _writing.Release();
        }
    }

    /// <summary>Makes the nodes forget the earlier records now: they name the streams that lagged.</summary>
    public Task TrimAsync(CancellationToken cancellationToken) => slots.TrimAsync(_cursor.Next - 1, cancellationToken);

    /// <summary>Appends a record, unless it is null. A slot that is lost may go to an earlier attempt of this agent.</summary>
    private async Task<bool> TryWriteAsync(Func<QueueProgress?> record, CancellationToken cancellationToken) =>
        await _cursor
            .AppendAsync(
                propose: () => record() is { } progress ? new Proposal(ProposalId.New(), Encode(progress with { Agent = _agent })) : null,
                learn: (_, winner) =>
                {
                    _last = Read(winner);
                    if ((_cursor.Next + 1) % TrimEvery == 0)
                        slots.TrimSoon(_cursor.Next);
                },
                findEnd: async () =>
                {
                    await ReadAsync(cancellationToken).ConfigureAwait(false);
                    return _cursor.Next;
                },
                cancellationToken
            )
            .ConfigureAwait(false)
            is not null;

    private static RegisterValue Encode(QueueProgress progress) =>
        new(JsonSerializer.SerializeToUtf8Bytes(progress, ReflectedJson.Default), ContentType);

    private static QueueProgress Read(Proposal winner) =>
        JsonSerializer.Deserialize<QueueProgress>(winner.Value.Bytes.Span, ReflectedJson.Default)!;
}
