using Actors.Protocol.Feeds;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Feeds;

/// <summary>
/// A feed and its target, while nodes go down, lose power and drop notes, logs are purged, leaders change, and backups are restored. The
/// target gets only chosen values, has all earlier decisions after each complete round, and equals the states when the faults end.
/// </summary>
internal sealed class FeedWorld
{
    private const int FaultySteps = 150,
        HealedSteps = 60;

    private readonly FeedSabotage _rules;
    private readonly Dictionary<string, (long Value, long Version)> _rows = [];
    private IEnumerator<string> _steps = null!;
    private IEnumerator<string>? _former;
    private (Dictionary<string, FeedVersion> States, FeedPlace Place)? _backup;
    private long _fence,
        _terms;
    private int _step,
        _passedAt;

    public FeedWorld(long seed, FeedSabotage? sabotage = null, bool traced = false)
    {
        (Seed, _rules, Random) = (seed, sabotage ?? FeedSabotage.None, new SeededRandom(seed, "feed"));
        (Stores, Trace) = (new(Random), traced ? new(0, 0) : null);
        Elect();
    }

    public long Seed { get; }

    public Random Random { get; }

    public FeedStores Stores { get; }

    public FeedPlace Stored { get; set; } = FeedPlace.Of(new("d", null, ""), version: 1);

    public SimulatedFeed? Leader { get; private set; }

    public Violation? Violation { get; private set; }

    public Dictionary<string, long> Counts { get; } = [];

    public Trace? Trace { get; }

    private TimeSpan Now => TimeSpan.FromMilliseconds(_step);

    public FeedWorld Run()
    {
        var calm = Random.Next(100, 400);
        for (; _step < FaultySteps + HealedSteps && Violation is null; _step++)
        {
            if (_step >= FaultySteps)
                Stores.Down = null;
            else
                // Now and then the feed stalls, and much happens between two of its steps.
                for (var events = _step % 25 == 0 ? 30 : Random.Next(1, 4); events > 0; events--)
                    Disturb(Random.Next(calm));
            _steps.MoveNext();
            Tell(_steps.Current, "");
        }
        foreach (var (log, latest) in Stores.Latest())
            Require(_rows.GetValueOrDefault(log).Value == latest.Value, "equality", $"In the end, the target lacks {latest} of {log}.");
        Require(_passedAt > FaultySteps, "progress", "No round is complete after the faults.");
        return this;
    }

    /// <summary>The target keeps one number as its fence, and no row of a deleted state.</summary>
    public void Deliver(long version, Dictionary<string, FeedVersion> batch)
    {
        if (version <= _fence && _rules.Fences)
        {
            Tell("batches refused", $"{version}");
            _former = null;
            return;
        }
        _fence = version;
        foreach (var (log, state) in batch)
        {
            Require(Stores.History[log].Contains(state), "validity", $"The target gets {state} of {log}, which is not chosen.");
            if (_rows.GetValueOrDefault(log).Version > version)
                continue;
            _rows[log] = (state.Value, version);
            if (state.Value == 0)
                _rows.Remove(log);
        }
    }

    public void RemoveOlder(long version)
    {
        foreach (var (log, _) in _rows.Where(row => row.Value.Version < version).ToList())
        {
            _rows.Remove(log);
            Tell("rows removed by a list", log);
        }
    }

    /// <param name="feed">Has ended a complete round.</param>
    /// <param name="decided">How many versions each log had when that began.</param>
    public void RequirePassed(SimulatedFeed feed, Dictionary<string, int> decided)
    {
        if (feed != Leader)
            return;
        _passedAt = _step;
        foreach (var (log, count) in decided)
            Require(
                Stores.History[log].Skip(count - 1).Any(version => version.Value == _rows.GetValueOrDefault(log).Value),
                "own writes",
                $"After a complete round, the target lacks {Stores.History[log][count - 1]} of {log}."
            );
    }

    private void Disturb(int dice)
    {
        var (log, node) = (
            FeedStores.Logs[Random.Next(FeedStores.Logs.Length)],
            Stores.Layout.Nodes[Random.Next(Stores.Layout.Nodes.Count)]
        );
        var what = dice switch
        {
            < 45 => Stores.Vote(log, node) ? "decisions" : "votes",
            < 65 => Do("nodes down", () => Stores.Down = node),
            < 70 => Do("all nodes up", () => Stores.Down = null),
            < 74 => Do("trims", () => Stores.Trim(log, node)),
            < 84 => Stores.Purge(log) ? "purges" : null,
            < 86 => Do("power losses", () => Stores.LosePower(node)),
            < 90 => Do("leaders", Elect),
            < 96 => _former?.MoveNext() == true ? "steps of former leaders" : null,
            96 => Do("overflows", () => Stores.DropNotes(node)),
            97 when Stores.Layout.Nodes.Count > 3 => Do("nodes removed", () => Shrink(log, node)),
            98 => _backup is null ? Do("backups", () => _backup = (Stores.Latest(), Stored)) : Do("restores", Restore),
            _ => null,
        };
        if (what is not null)
            Tell(what, $"{node} {log}");

        static string Do(string name, Action fault)
        {
            fault();
            return name;
        }
    }

    /// <summary>At the worst moment: the last decision may have its notes only on the removed node and on one that goes down.</summary>
    private void Shrink(string log, string node)
    {
        Stores.Vote(log, Stores.Layout.Nodes[^1]);
        Stores.Vote(log, node);
        Stores.Shrink();
        Stores.Down = node;
    }

    private void Restore()
    {
        Stores.Restore(_backup!.Value.States);
        (Stored, _backup) = (_backup.Value.Place, null);
        Elect();
    }

    private void Elect()
    {
        Leader = new(this, _rules, version: ++_terms * 1_000_000);
        (_former, _steps) = (_steps, Leader.Run().GetEnumerator());
    }

    private void Require(bool holds, string checker, string text) => Violation ??= holds ? null : new(checker, text, Now);

    private void Tell(string what, string detail)
    {
        Counts[what] = Counts.GetValueOrDefault(what) + 1;
        Trace?.Add(Now, -1, $"{what} {detail}");
    }
}
