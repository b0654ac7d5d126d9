using Actors.GrainState.Versions;
using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.GrainState.Purges;

/// <summary>
/// Purges the logs of cleared states, one <see cref="PurgeList"/> after the other. For each, it closes the logs that it has read one
/// generation earlier, and proposes the list of those that no writer has taken meanwhile. It may stop at any point, and several may work at
/// the same time. For one caller at a time.
/// </summary>
/// <param name="generations">Asks all nodes of one epoch for their generations; null for a node that cannot take part at present.</param>
/// <param name="time">The clock, on which no safety depends.</param>
internal sealed class PurgeCollector(
    GrainLogs logs,
    Func<CancellationToken, Task<IReadOnlyDictionary<string, long?>>> generations,
    TimeProvider time
)
{
    private const int AtOnceMax = 128,
        AttemptsMax = 6,
        LooksMax = 100;

    private static readonly TimeSpan LookPause = TimeSpan.FromMilliseconds(20);

    private readonly List<Candidate> _unread = [];
    private (IReadOnlyList<Candidate> Logs, long Generation) _read = ([], 0);
    private long? _listedAt;

    // One writer of a closed log ends a whole list. So lists shrink where cleared states are often written again.
    private int _size = PurgeList.LogsMax;

    /// <summary>Is called before logs are closed, with those that may have had a state: see <see cref="PurgeFilter"/>. A log that was
    /// closed before has passed such a call.</summary>
    public Func<IReadOnlyCollection<string>, CancellationToken, Task>? OnErasing { get; init; }

    /// <summary>How many logs it has purged.</summary>
    public long Purged { get; private set; }

    /// <summary>How many it has left to a later call, because writers of other logs have ended each list that had them.</summary>
    public long GivenUp { get; private set; }

    /// <summary>Purges those of some logs whose states are cleared: now, or in a later call.</summary>
    /// <param name="names">The logs.</param>
    /// <param name="isLast">Whether to finish all that it was given, and to trim the lists, which hold the names.</param>
    /// <exception cref="PurgeWaitsException">A node cannot take part. After any exception, it has forgotten what it was given.</exception>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task TakeAsync(IEnumerable<string> names, bool isLast, CancellationToken cancellationToken)
    {
        try
        {
            _unread.AddRange(names.Select(name => new Candidate(name, Attempts: 1)));
            while (_unread.Count >= PurgeList.LogsMax || (isLast && _unread.Count + _read.Logs.Count > 0))
                await DecideListAsync(cancellationToken).ConfigureAwait(false);
            if (isLast)
                await SettleAsync(cancellationToken).ConfigureAwait(false);
        }
        catch
        {
            _unread.Clear();
            _read = ([], 0);
            throw;
        }
    }

    /// <summary>The generations of all nodes.</summary>
    /// <exception cref="PurgeWaitsException">A node cannot take part.</exception>
    public async Task<IReadOnlyDictionary<string, long?>> RequireNodesAsync(CancellationToken cancellationToken)
    {
        var nodes = await generations(cancellationToken).ConfigureAwait(false);
        return nodes.Where(node => node.Value is null).Select(node => node.Key).ToList() is [_, ..] missing
            ? throw PurgeWaitsException.For(missing)
            : nodes;
    }

    private async Task DecideListAsync(CancellationToken cancellationToken)
    {
        var next = await EachAsync(TakeFitting(), ReadAsync, cancellationToken).ConfigureAwait(false);
        var erased = from log in next where StateSeal.OriginOf(log.Version!.Record) != StateSeal.NoOrigin select log.Name;
        if (next.Count > 0 && OnErasing is not null)
            await OnErasing([.. erased], cancellationToken).ConfigureAwait(false);
        if (_listedAt is { } at && PurgeList.Interval - time.GetElapsedTime(at) is var left && left > TimeSpan.Zero)
            await Task.Delay(left, time, cancellationToken).ConfigureAwait(false);
        // After the reads: no version of these logs was sent in a later generation than this one.
        var present = await SettleAsync(cancellationToken).ConfigureAwait(false);
        var (due, readIn) = _read;
        if (next.Count + due.Count == 0)
            return;
        // A writer whose version is refused one generation after it was sent relies on finding it, if it has won.
        InvariantException.ThrowUnless(due.Count == 0 || readIn < present, $"Purge {readIn + 1} is decided, and no node has applied it.");
        var closed = await EachAsync(due, log => CloseAsync(log, present + 1), cancellationToken).ConfigureAwait(false);
        var own = closed.Count > 0 && PurgeList.Encode(NamesOf(closed)) is { } list ? new(ProposalId.New(), list) : PurgeList.Empty;
        var winner = await logs.Of(PurgeList.Log).DecideAsync(PurgeList.SlotOf(present + 1).Slot, own).ConfigureAwait(false);
        IReadOnlyList<Candidate> purged = winner == own && own != PurgeList.Empty ? closed : [];
        _size = Math.Clamp(winner == own ? 2 * _size : closed.Count / 2, AtOnceMax / 8, PurgeList.LogsMax);
        (_read, _listedAt, Purged) = ((next, present), time.GetTimestamp(), Purged + purged.Count);
        foreach (var log in due.Except(purged))
            if (log.Attempts < AttemptsMax)
                _unread.Add(log with { Attempts = log.Attempts + 1 });
            else
                GivenUp++;
    }

    /// <summary>Waits until all nodes are in one generation, and trims the lists up to it. A node that lagged by two could take part in
    /// closing a life that is over, and the list would purge the next one.</summary>
    private async Task<long> SettleAsync(CancellationToken cancellationToken)
    {
        var lists = logs.Of(PurgeList.Log);
        for (var looks = 1; ; looks++)
        {
            var nodes = await RequireNodesAsync(cancellationToken).ConfigureAwait(false);
            var lowest = nodes.Values.Min()!.Value;
            // The read also tells the list to the nodes that lack it.
            if (await lists.ReadAsync(PurgeList.SlotOf(lowest + 1).Slot).ConfigureAwait(false) is null)
            {
                await lists.TrimAsync(lowest, cancellationToken).ConfigureAwait(false);
                return lowest;
            }
            if (looks == LooksMax)
                throw PurgeWaitsException.For(nodes.Where(node => node.Value == lowest).Select(node => node.Key));
            await Task.Delay(LookPause, time, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>As many as a list can name.</summary>
    private List<Candidate> TakeFitting()
    {
        var count = Math.Min(_unread.Count, _size);
        while (PurgeList.Encode(NamesOf(_unread[..count])) is null)
            count = count * 3 / 4;
        var taken = _unread[..count];
        _unread.RemoveRange(0, count);
        return taken;
    }

    /// <summary>A log that was written since the last attempt is in use, and is left to a later call: it would end more lists.</summary>
    private async Task<Candidate?> ReadAsync(Candidate log)
    {
        var version = await logs.StateOf(log.Name).FindAsync(0).ConfigureAwait(false);
        var isIdle = log.Version is null || log.Version.Record == version.Record || StateRecord.GenerationOf(version.Record) is not null;
        return isIdle && StateRecord.MayBePurged(version.Record) ? log with { Version = version } : null;
    }

    /// <summary>Proposes in the generation of the read, because the same slot of a later life may follow any version.</summary>
    private static async Task<Candidate?> CloseAsync(Candidate log, long generation)
    {
        try
        {
            var closed = new Proposal(ProposalId.New(), StateRecord.Closed(generation));
            var winner = await log.Version!.Life.DecideAsync(log.Version.End, closed).ConfigureAwait(false);
            return StateRecord.GenerationOf(winner) == generation ? log : null;
        }
        catch (OtherGenerationException)
        {
            return null;
        }
    }

    private static async Task<List<Candidate>> EachAsync(
        IEnumerable<Candidate> candidates,
        Func<Candidate, Task<Candidate?>> step,
        CancellationToken cancellationToken
    )
    {
        var left = new List<Candidate>();
        foreach (var some in candidates.Chunk(AtOnceMax))
        {
            cancellationToken.ThrowIfCancellationRequested();
            left.AddRange((await Task.WhenAll(some.Select(step)).ConfigureAwait(false)).OfType<Candidate>());
        }
        return left;
    }

    private static List<string> NamesOf(List<Candidate> candidates) =>
        [.. candidates.Select(log => log.Name), .. candidates.Select(log => GrainLogNames.NameLogOf(log.Name)).OfType<string>()];

    /// <summary>A log whose state was cleared, with its last version once that is read.</summary>
    private sealed record Candidate(string Name, int Attempts, StateVersion? Version = null);
}
