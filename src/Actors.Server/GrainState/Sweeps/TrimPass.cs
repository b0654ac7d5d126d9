using System.Collections.Concurrent;
using Actors.GrainState.Versions;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Actors.Server.Repairs;

namespace Actors.Server.Sweeps;

/// <summary>Takes the next logs of cleared states. The pass waits for it, and two nodes may sweep at the same time.</summary>
/// <param name="logs">As the stores showed them some time ago: each may have been written since.</param>
/// <param name="isLast">Whether the pass has no more. It makes this call also without logs.</param>
/// <returns>Why names stay; null if none does, or only those that are meant to.</returns>
internal delegate Task<string?> Collector(IReadOnlyList<ClearedLog> logs, bool isLast, CancellationToken cancellationToken);

/// <summary>One pass over the stores of all nodes. It makes up for trims that a node has missed, or that a writer has never sent.</summary>
/// <param name="host">The node that runs it.</param>
/// <param name="logs">Reads and trims the logs of states.</param>
/// <param name="collector">Gets the logs of cleared states.</param>
/// <param name="pass">Bounds the rate.</param>
/// <param name="grace">For how long a writer may ask whether it has won a slot.</param>
/// <param name="onLogs">Is told how many logs of states it has passed.</param>
internal sealed class TrimPass(RegisterHost host, GrainLogs logs, Collector? collector, Pass pass, TimeSpan grace, Action<long>? onLogs)
{
    private const string States = KeySpace.Log + GrainLogNames.States,
        OfSystem = KeySpace.Log + "system/",
        FloorsOfStates = KeySpace.LogFloor + GrainLogNames.States;

    private const int ClearedMax = 4096,
        RepairedMax = 1024;

    /// <summary>Repairing, reading and trimming a state costs more than passing so many others.</summary>
    private const int PassedForEachMax = 16;

    private readonly SortedSet<string> _missed = new(StringComparer.Ordinal);

    // States whose old versions wait until the tombstones are trimmed; when the last of them was seen, and after how many logs.
    private readonly List<(string Log, long Needed)> _overwritten = [];
    private TimeSpan _seenAt;
    private long _passed,
        _logs,
        _trimmed,
        _liveBytes;
    private string? _namesStayBecause;
    private Exception? _repairFailure;

    /// <summary>The most states that wait in memory. If there are more, their part of the stores is read again.</summary>
    public int WaitingMax { get; init; } = 100_000;

    /// <summary>How long writers get to trim by themselves, if many states have old versions; null for no time.</summary>
    public TimeSpan? LeftToWriters { get; init; }

    /// <summary>How many states are many.</summary>
    public int ManyMin { get; init; } = 256;

    /// <summary>The time for <see cref="UndoMark.Keeps"/>; null for an erasure, which keeps no tombstone.</summary>
    public DateTimeOffset? KeepsForUndoAt { get; init; }

    /// <summary>Null without our membership.</summary>
    public ClusterRepair? Repair { get; init; }

    /// <exception cref="RegisterException">Too few nodes answer.</exception>
    public async Task<SweepResult> RunAsync()
    {
        // A node that has just returned is still suspected, and no page would wait for it.
        await Task.WhenAll(host.Nodes.Select(host.Node.VotesAsync)).WaitAsync(pass.Token);
        await TrimClearedAsync();
        await TrimSystemAsync();
        await LevelFloorsAsync();
        await TrimOverwrittenAsync();
        return new(_logs, _trimmed, pass.Failed, [.. _missed], _liveBytes, _namesStayBecause);
    }

    private async Task TrimClearedAsync()
    {
        var (cleared, undecided) = (new List<HeldLog>(), new List<ClearedLog>());
        await foreach (var log in ReadStatesAsync(after: null))
        {
            _logs++;
            onLogs?.Invoke(_logs);
            if (log.Cleared is null || (KeepsForUndoAt is { } now && UndoMark.Keeps(log.Cleared.Record, now)))
            {
                if (pass.IsUrgent && _missed.Count == 0 && log.Undecided is { } vote)
                    undecided.Add(vote);
                if (undecided.Count == ClearedMax)
                    await HandOverAsync(isLast: false);
                _liveBytes += log.Bytes;
                Remember(log, _logs);
                continue;
            }
            cleared.Add(log);
            if (cleared.Count == ClearedMax)
                await HandOverAsync(isLast: false);
        }
        await HandOverAsync(isLast: true);

        async Task HandOverAsync(bool isLast)
        {
            await TrimStatesAsync(from log in cleared where log.HasOldSlots select (log.Name, log.Needed));
            try
            {
                var failed = isLast || undecided.Count == ClearedMax ? await FindFailedAsync(TakeUndecided()) : [];
                if (collector is not null)
                    _namesStayBecause = await collector([.. cleared.Select(log => log.Cleared!), .. failed], isLast, pass.Token)
                        ?? _namesStayBecause;
            }
            catch (Exception exception) when (!pass.Token.IsCancellationRequested)
            {
                // Values go even if names cannot.
                pass.Fail(exception.Message, exception);
            }
            cleared.Clear();
        }

        ClearedLog[] TakeUndecided()
        {
            ClearedLog[] taken = [.. undecided];
            undecided.Clear();
            return taken;
        }
    }

    /// <summary>The first writes that stay undecided for longer than a writer waits. No list shows their values, so no operator can clear
    /// them.</summary>
    private async Task<IReadOnlyCollection<ClearedLog>> FindFailedAsync(IReadOnlyCollection<ClearedLog> votes)
    {
        foreach (var at in (TimeSpan[])[pass.Elapsed, pass.Elapsed + grace])
        {
            if (votes.Count > 0)
                await pass.WaitUntilAsync(at);
            var open = new ConcurrentQueue<ClearedLog>();
            await pass.ForEachAsync(votes, async vote =>
            {
                if (await IsOpenAsync(vote))
                    open.Enqueue(vote);
            });
            votes = open;
        }
        return votes;
    }

    private async Task<bool> IsOpenAsync(ClearedLog vote)
    {
        // While a node is slow, a read would complete the vote of a minority, and the failed write would pass for a successful one.
        var key = new SlotKey(vote.Log, vote.Slot).Key;
        var rows = await Task.WhenAll(host.AcceptorsOf(key).Select(node => host.Node.Inquiries.InspectAsync(node, key, pass.Token)));
        if (rows.All(row => row?.Chosen is null) && rows.Count(row => row?.Accepted is not null) < host.Node.Layout.Quorums.Classic)
            return true;
        // A writer that still adds parts has not failed.
        var latest = await logs.StateOf(vote.Log).FindAsync(0);
        return Purger.IsVacant(latest) && latest.End <= vote.Slot + 1;
    }

    private void Remember(HeldLog log, long passed)
    {
        if (!log.HasOldSlots || _overwritten.Count == WaitingMax)
            return;
        _overwritten.Add((log.Name, log.Needed));
        (_seenAt, _passed) = (pass.Elapsed, passed);
    }

    private async Task TrimOverwrittenAsync()
    {
        for (RegisterKey? after = null; _overwritten is [.., var (last, _)]; )
        {
            var end = new SlotKey(last, SlotKey.SlotMax).Key;
            // A writer whose version is trimmed while it asks cannot learn that it has won.
            await pass.WaitUntilAsync(_seenAt + grace);
            await TrimStatesAsync(await FindLeftAsync(after, end));
            if (_overwritten.Count < WaitingMax)
                return;
            _overwritten.Clear();
            var passed = 0;
            await foreach (var log in ReadStatesAsync(after = end))
            {
                Remember(log, ++passed);
                if (_overwritten.Count == WaitingMax)
                    break;
            }
        }
    }

    /// <summary>The waiting states of a range that still need their trim. Under load, most states have two versions at any moment, and
    /// their writers soon trim the older one.</summary>
    private async Task<List<(string Log, long Needed)>> FindLeftAsync(RegisterKey? after, RegisterKey end)
    {
        if (LeftToWriters is not { } time || _overwritten.Count < ManyMin || _passed > PassedForEachMax * _overwritten.Count)
            return _overwritten;
        await pass.WaitUntilAsync(_seenAt + time);
        var (needed, liveBytes) = (_overwritten.DistinctBy(each => each.Log).ToDictionary(), _liveBytes);
        var left = new List<(string, long)>();
        await foreach (var log in ReadStatesAsync(after))
        {
            if (new SlotKey(log.Name, log.First).Key.CompareTo(end) > 0)
                break;
            if (needed.GetValueOrDefault(log.Name) is var below && log.First < below)
                left.Add((log.Name, below));
        }
        _liveBytes = liveBytes;
        return left;
    }

    /// <summary>A node that has missed the last version gets it first, because that node would refuse the trim.</summary>
    private async Task TrimStatesAsync(IEnumerable<(string Log, long Needed)> states)
    {
        foreach (var some in states.Chunk(RepairedMax))
        {
            try
            {
                if (Repair is not null)
                    await Repair.RepairAsync(some.Select(each => each.Log), pass.Token);
            }
            catch (Exception exception) when (!pass.Token.IsCancellationRequested)
            {
                // It matters only if a node then refuses its trim.
                _repairFailure = exception;
            }
            await pass.ForEachAsync(some, each => TrimStateAsync(each.Log, each.Needed));
        }
    }

    /// <summary>Trims below a slot, but only what a read proves to be overwritten.</summary>
    private async Task TrimStateAsync(string name, long below)
    {
        var latest = await logs.StateOf(name).FindAsync(below);
        if (StateRecord.IsRecord(latest.Record) && StateRecord.FirstSlotOf(latest.Record.Value, latest.Slot) is > 0 and var needed)
            await TrimAsync(() => latest.Life.TrimAsync(Math.Min(below, needed), pass.Token));
    }

    /// <summary>The roster, the records of feeds and the filters of purges are kept like states, and may never be written again. The slot
    /// before the last version stays for a writer that may still ask, so the pass need not wait.</summary>
    private async Task TrimSystemAsync()
    {
        var (liveBytes, piled) = (_liveBytes, new List<HeldLog>());
        await foreach (var log in ReadStatesAsync(after: null, OfSystem))
            if (log.First < log.Needed - 1)
                piled.Add(log);
        _liveBytes = liveBytes;
        await pass.ForEachAsync(piled, log => TrimStateAsync(log.Name, log.Needed - 1));
    }

    /// <summary>Only the owner of any other log knows what it needs. So each node gets the highest floor that a node has.</summary>
    private async Task LevelFloorsAsync()
    {
        RegisterKey? after = null;
        do
        {
            var (_, answers) = await ReadAsync(RangeKind.Rows, KeySpace.LogFloor, after);
            StorePage[] pages = [.. answers.Values.Where(answer => !answer.Inherits).Select(answer => answer.Page)];
            var uneven =
                from row in StorePage.ByKey(pages)
                where !IsOfState(row.Key)
                let floors = Array.ConvertAll(row.States, floor => TrimmedSlot.FloorOf(floor ?? AcceptorState.Initial))
                where floors.Min() < floors.Max()
                select new SlotKey(row.Key.Value[KeySpace.LogFloor.Length..], floors.Max());
            await pass.ForEachAsync(uneven, below => TrimAsync(() => host.TrimAsync(below, pass.Token)));
            after = StorePage.EndOf(pages);
            if (after is { } upto && IsOfState(upto))
                after = RangeRequest.Past(FloorsOfStates);
        } while (after is not null);

        static bool IsOfState(RegisterKey floor) => floor.Value.StartsWith(FloorsOfStates, StringComparison.Ordinal);
    }

    /// <summary>Repeats a trim that a node answers late. After a failure, that node is probably down, and each trim would wait for
    /// it.</summary>
    /// <param name="trim">Returns how many nodes have trimmed.</param>
    private async Task TrimAsync(Func<Task<int>> trim)
    {
        var needed = host.Nodes.Count - _missed.Count;
        var nodes = await LateAnswers.AskAsync(trim, trimmed => trimmed >= needed || pass.Failed > 0);
        if (nodes < needed)
            pass.Fail(
                $"Only {nodes} of {host.Nodes.Count} nodes have answered a trim."
                    + (_repairFailure is { } failure ? $" The repair before it has failed: {failure.Message}" : ""),
                _repairFailure
            );
        else
            Interlocked.Increment(ref _trimmed);
    }

    private async IAsyncEnumerable<HeldLog> ReadStatesAsync(RegisterKey? after, string prefix = States)
    {
        HeldLog? log = null;
        do
        {
            var (layout, answers) = await ReadAsync(RangeKind.Outlines, prefix, after);
            // A node that lags by a purge has missed trims, too.
            var page = RangeMerge.MergeAllLives(layout, RangeKind.Rows, answers);
            foreach (var (key, row) in page.Registers)
            {
                if (!SlotKey.TryParse(key, out var slot))
                    continue;
                if (log is not null && log.Name != slot.Log)
                    yield return log;
                if (log?.Name != slot.Log)
                    log = new(slot);
                log.Add(slot, row);
            }
            after = page.Upto;
        } while (after is not null);
        if (log is not null)
            yield return log;
    }

    private async Task<(ClusterLayout Layout, Dictionary<string, NodeRange> Answers)> ReadAsync(
        RangeKind kind,
        string prefix,
        RegisterKey? after
    )
    {
        var request = new RangeRequest(kind, prefix, after, int.MaxValue);
        var (layout, answers) = await pass.AskAsync(() => host.Ranges.AskAllAsync(host.Node, request, pass.Token));
        // A list does without a slow node. The pass needs each one, and would have to begin again.
        foreach (var late in layout.Nodes.Except(answers.Keys).Except(_missed).ToList())
            if (await host.Ranges.AskAgainAsync(host.Node, late, request, layout, pass.Token) is { } answer)
                answers[late] = answer;
        _missed.UnionWith(layout.Nodes.Where(node => answers.GetValueOrDefault(node) is not { Inherits: false }));
        var largest = answers.Values.Select(answer => answer.Page).MaxBy(page => page.Registers.Count)!;
        var omitted = kind is RangeKind.Outlines ? Math.Max(0, largest.Total - largest.Registers.Sum(PageCodec.SizeOf)) : 0;
        _liveBytes += omitted;
        await pass.PayAsync(largest, omitted);
        return (layout, answers);
    }
}

/// <summary>What a pass of the sweep did.</summary>
/// <param name="Logs">How many logs of states it has seen.</param>
/// <param name="Trimmed">How many logs it has trimmed.</param>
/// <param name="Failed">How many it has left to the next pass.</param>
/// <param name="Missed">The nodes that have not shown it all of their stores. They may still hold old slots.</param>
/// <param name="LiveBytes">The bytes of the states that exist. Each pass reads them, however little it has to do.</param>
/// <param name="NamesStayBecause">Why it has not purged all that may be purged; null if it has.</param>
internal sealed record SweepResult(
    long Logs,
    long Trimmed,
    long Failed,
    IReadOnlyList<string> Missed,
    long LiveBytes,
    string? NamesStayBecause
);
