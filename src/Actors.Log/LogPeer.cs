using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Actors.Infrastructure;
using Actors.Protocol.Log;

namespace Actors.Log;

/// <summary>
/// Chooses the node to which a writer forwards its entries, and calls it. The name of the log ranks the nodes, so logs spread over them,
/// and all writers turn to the same next node. A writer that is alone forwards nothing, and saves the detour.
/// </summary>
/// <param name="slots">The log.</param>
/// <param name="role">What the writer does.</param>
internal sealed class LogPeer(LogSlots slots, LogRole role, TimeProvider time)
{
    /// <summary>For how long after its last entry another writer counts as present. Rarer entries seldom collide.</summary>
    public static readonly TimeSpan WritersLast = TimeSpan.FromMilliseconds(250);

    /// <summary>A node that takes longer counts as failed.</summary>
    public static readonly TimeSpan CallMax = TimeSpan.FromSeconds(2);

    /// <summary>If so many nodes fail a writer, more would only delay its own proposal.</summary>
    private const int CandidatesMax = 3;

    private static readonly TimeSpan SilenceLasts = TimeSpan.FromSeconds(5),
        TimeoutMin = TimeSpan.FromMilliseconds(100),
        TimeoutMax = TimeSpan.FromSeconds(1);

    private readonly long _writer = Random.Shared.NextInt64();
    private volatile Ranking? _ranking;
    private long _othersAt = Never;
    private long _timeout = TimeSpan.FromMilliseconds(250).Ticks;

    private static long Never => long.MinValue;

    /// <summary>Whether other writers have lately appended.</summary>
    public bool HasOthers => IsWithin(Volatile.Read(ref _othersAt), WritersLast);

    /// <summary>How long to wait for a node before the writer proposes by itself. Follows the time that the answers take.</summary>
    public TimeSpan AnswerTimeout => TimeSpan.FromTicks(Volatile.Read(ref _timeout));

    /// <summary>The nodes that a log's writers ask, in order.</summary>
    public static IEnumerable<string> Rank(string log, IEnumerable<string> nodes) =>
        nodes
            .OrderBy(node => BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{node}\n{log}"))))
            .Take(CandidatesMax);

    /// <summary>Another writer has appended.</summary>
    public void OnOthers() => Volatile.Write(ref _othersAt, time.GetTimestamp());

    /// <summary>The first node that can be reached and has not lately failed; null if there is none.</summary>
    public Candidate? Choose()
    {
        if (role == LogRole.Appender || slots.Peers is not { Nodes: var nodes } peers)
            return null;
        if (_ranking is not { } ranking || ranking.Nodes != nodes)
            _ranking = ranking = new(nodes, [.. Rank(slots.Name, nodes).Select(node => new Candidate(node))]);
        foreach (var candidate in ranking.Candidates)
            if (!IsWithin(Volatile.Read(ref candidate.FailedAt), SilenceLasts) && peers.Reaches(candidate.Node))
                return candidate;
        return null;
    }

    /// <summary>Forwards entries to a node.</summary>
    /// <returns>Null if the node declines, fails or is silent. It may still append the entries, and is passed over for some
    /// seconds.</returns>
    public async Task<DecidedSlots?> AppendAsync(Candidate node, long next, SlotBatch entries, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        try
        {
            var call = slots.Peers?.AppendAsync(node.Node, new(slots.Name, next, entries, _writer, Skips: role != LogRole.Replica));
            call?.Ignore();
            if (call is not null && await call.WaitAsync(CallMax, time, cancellationToken).ConfigureAwait(false) is { } decided)
            {
                var wanted = Math.Max(4 * time.GetElapsedTime(started).Ticks, AnswerTimeout.Ticks * 9 / 10);
                Volatile.Write(ref _timeout, Math.Clamp(wanted, TimeoutMin.Ticks, TimeoutMax.Ticks));
                if (!decided.IsAlone)
                    OnOthers();
                return decided;
            }
        }
        catch (Exception)
        {
            // Whatever the cause, another node or the writer itself goes on.
        }
        Volatile.Write(ref node.FailedAt, time.GetTimestamp());
        return null;
    }

    /// <summary>The end of the log, or a slot shortly before it. If a node answers in time, the writer fetches no slot.</summary>
    /// <param name="known">A slot below which all are decided.</param>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<long> AskEndAsync(long known, CancellationToken cancellationToken)
    {
        if (Choose() is { } node)
        {
            var asked = AppendAsync(node, known, SlotBatch.Empty, cancellationToken);
            await ((Task)asked).WaitAsync(AnswerTimeout, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (asked.IsCompleted && await asked.ConfigureAwait(false) is { } decided)
                return Math.Max(known, decided.End);
        }
        return await slots.FindEndAsync(known, cancellationToken).ConfigureAwait(false);
    }

    private bool IsWithin(long timestamp, TimeSpan span) => timestamp != Never && time.GetElapsedTime(timestamp) < span;

    /// <summary>A node that may append to the log.</summary>
    internal sealed class Candidate(string node)
    {
        public long FailedAt = Never;

        public string Node => node;
    }

    private sealed record Ranking(IReadOnlyList<string> Nodes, Candidate[] Candidates);
}
