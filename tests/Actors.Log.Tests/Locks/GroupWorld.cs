using Actors.Log.Locks;
using Actors.Simulation.Worlds;

namespace Actors.Log.Tests;

/// <summary>
/// Nodes that want several locks with two leases, and renew them together once the rules have changed. Their clocks drift. Commands are
/// decided late, out of order, twice, or after their sender has given up. Nodes are paused, go on with a snapshot, and learn late of what
/// is decided; the log is restored. The state, the watch and the renewal are those of the product.
/// </summary>
internal sealed class GroupWorld
{
    private const double Drift = LockOptions.DriftDefault;
    private const int Steps = 3_000;

    private static readonly TimeSpan[] Leases = [LockOptions.LeaseMin, 2.5 * LockOptions.LeaseMin];
    private static readonly string[] Names = ["a", "b", "c", "d", "e", "f", "g", "h"];

    private readonly Random _random;
    private readonly GroupSabotage _sabotage;
    private readonly List<Entry> _log = [];
    private readonly List<Request> _underWay = [];
    private readonly Node[] _nodes;
    private readonly int _rulesFrom;
    private TimeSpan _now;
    private string? _problem;

    public GroupWorld(int seed, GroupSabotage sabotage)
    {
        (_random, _sabotage) = (new Random(seed), sabotage);
        _nodes =
        [
            .. Enumerable.Range(0, 3).Select(_ => new Node(new SkewedTime(() => _now, 1 + (Drift * _random.Next(2)), _random.Next()))),
        ];
        _rulesFrom = _random.Next(100);
    }

    /// <summary>How often a lock was taken from a group that has other locks.</summary>
    public int Takeovers { get; private set; }

    /// <summary>How often a holder has relied on a joint renewal.</summary>
    public int Renewals { get; private set; }

    private LockState State => _log.Count == 0 ? LockState.Empty : _log[^1].After;

    /// <summary>What two holders believed at the same time; null if nothing was wrong.</summary>
    public string? Run()
    {
        for (var step = 0; step < Steps && _problem is null; step++)
        {
            _now += TimeSpan.FromMilliseconds(0.1 + (1.3 * _random.NextDouble()));
            if (_nodes[_random.Next(_nodes.Length)] is var node && node.PausedUntil <= _now)
                Act(node);
        }
        return _problem;
    }

    private void Act(Node node)
    {
        node.Holds.RemoveAll(hold => hold.Until <= _now);
        switch (_random.Next(1000))
        {
            case < 100 when node.CutUntil <= _now:
                Acquire(node, Any(Names), Any(Leases));
                break;
            case >= 100 and < 180 when node.Holds is not []:
                Renew(node, Any(node.Holds));
                break;
            case >= 180 and < 185 when node.Holds is not []:
                Release(node, Any(node.Holds));
                break;
            case >= 200 and < 550 when _underWay.FindAll(request => request.Sender.CutUntil <= _now) is [_, ..] arrived:
                Decide(Any(arrived));
                break;
            case >= 550 and < 985:
                Learn(node);
                break;
            case >= 985 and < 988:
                node.PausedUntil = _now + (2 * Leases[^1] * _random.NextDouble());
                break;
            case >= 988 and < 992:
                node.CutUntil = _now + (2 * Leases[^1] * _random.NextDouble());
                break;
            case >= 992 and < 999 when node.Applied < _log.Count:
                node.Applied = _random.Next(node.Applied, _log.Count) + 1;
                (node.State, node.Restores) = (_log[node.Applied - 1].After, _log.Take(node.Applied).Count(entry => entry.Request is null));
                break;
            case 999 when _random.Next(3) == 0:
                _log.Add(new(null, _sabotage == GroupSabotage.RepeatsTokensAfterARestore ? LockState.Empty : State.Restored(0)));
                break;
        }
    }

    private T Any<T>(IReadOnlyList<T> items) => items[_random.Next(items.Count)];

    private void Acquire(Node node, string name, TimeSpan lease)
    {
        var askedAt = node.Time.GetTimestamp();
        Send(node, new(LockAction.Acquire, name, $"{_random.Next()}", Lease: lease, Over: node.Watch.Over(name, 1)), change =>
        {
            if (!change.Done)
                return;
            node.Holds.Add(new Hold(new LockToken(name, change.Grant!.Token), lease));
            Rely(node, node.Holds[^1], askedAt);
        });
    }

    private void Release(Node node, Hold hold)
    {
        node.Holds.Remove(hold);
        if (_random.Next(2) == 0)
            Send(node, new(LockAction.Release, hold.Lock.Name, Token: hold.Lock.Token), _ => { });
    }

    private void Renew(Node node, Hold hold)
    {
        var askedAt = node.Time.GetTimestamp();
        if (node.Applied > _rulesFrom || _sabotage == GroupSabotage.DoesNotWaitForTheRules)
            RenewGroup(node, hold, askedAt);
        else
            Send(node, new(LockAction.Renew, hold.Lock.Name, Token: hold.Lock.Token, Lease: hold.Lease), change =>
            {
                if (change.Done)
                    Rely(node, hold, askedAt);
            });
    }

    private void RenewGroup(Node node, Hold first, long askedAt)
    {
        var holds = node.Holds.FindAll(hold => hold.Lease == first.Lease || _sabotage == GroupSabotage.MixesLeases);
        var group = holds.Max(hold => hold.Group) is > 0 and var id ? id : first.Lock.Token;
        holds.ForEach(hold => hold.Group = group);
        var renewal = new GroupRenewal(group, holds.Min(hold => hold.Lease), holds.ConvertAll(hold => hold.Lock));
        foreach (var command in renewal.Commands(node.State))
            Send(node, command, _ => Answer());
        if (_sabotage == GroupSabotage.BelievesAnUnknownOutcome)
            Answer();

        void Answer()
        {
            var isBlind = _sabotage is GroupSabotage.BelievesInTheWholeGroup or GroupSabotage.DoesNotWaitForTheRules;
            foreach (var hold in holds.Where(hold => isBlind || renewal.IsRenewed(hold.Lock, node.State)))
            {
                Renewals++;
                Rely(node, hold, _sabotage == GroupSabotage.CountsFromTheAnswer ? node.Time.GetTimestamp() : askedAt);
            }
        }
    }

    /// <summary>Some senders never learn the outcome.</summary>
    private void Send(Node node, LockCommand command, Action<LockChange> answer) =>
        _underWay.Add(new Request(node, command, _random.Next(10) == 0 ? null : answer));

    private void Decide(Request request)
    {
        _underWay.Remove(request);
        if (_random.Next(20) == 0)
            _underWay.Add(request with { Answer = null });
        if (request.Command.Over is { } over)
        {
            if (_sabotage == GroupSabotage.EndsWhatItsGroupRenewed)
                over = over.ToDictionary(each => each.Key, each => Overlooked(each.Value, State.GrantOf(each.Key)));
            request = request with { Command = request.Command with { Over = over } };
            Takeovers += over.Count(each =>
                State.GrantOf(each.Key) == each.Value && State.Groups?.GetValueOrDefault(each.Value.Group)?.Locks > 1
            );
        }
        _log.Add(new(request, Apply(State, request.Command, hasGroups: _log.Count >= _rulesFrom).State));

        static LockHold Overlooked(LockHold seen, LockHold? present) =>
            seen.Group != 0 && (seen.Token, seen.Group) == (present?.Token, present?.Group) ? present! : seen;
    }

    private static (LockState State, LockChange Result) Apply(LockState state, LockCommand command, bool hasGroups) =>
        hasGroups ? state.ApplyWithGroups(command)
        : command.Action == LockAction.RenewGroup ? (state, new LockChange(false, null))
        : state.Apply(command);

    private void Learn(Node node)
    {
        for (var count = _random.Next(1, 6); count > 0 && node.Applied < _log.Count; count--)
        {
            var (request, decided) = _log[node.Applied++];
            if (request is null)
            {
                (node.State, node.Restores) = (decided, node.Restores + 1);
                continue;
            }
            var isEarlier = _sabotage == GroupSabotage.KeepsTheFirstRules && node == _nodes[0];
            var (after, change) = Apply(node.State, request.Command, hasGroups: node.Applied > _rulesFrom && !isEarlier);
            node.Watch.OnApplied(node.State, request.Command, after);
            node.State = after;
            if (request.Sender == node)
                request.Answer?.Invoke(change);
        }
    }

    /// <summary>A restore frees all locks, so only holders that have learned of as many restores exclude each other.</summary>
    private void Rely(Node node, Hold hold, long askedAt)
    {
        (hold.Until, hold.Restores) = (_now + ((hold.Lease - node.Time.GetElapsedTime(askedAt)) / node.Time.Rate), node.Restores);
        var holders = _nodes.SelectMany(each => each.Holds).Where(each => each.Lock.Name == hold.Lock.Name);
        if (holders.Where(each => each.Until > _now && each.Restores == hold.Restores).ToList() is [var one, var other, ..])
            _problem = $"At {_now}, holders rely on {one.Lock} until {one.Until}, and on {other.Lock} until {other.Until}.";
    }

    private sealed record Request(Node Sender, LockCommand Command, Action<LockChange>? Answer);

    /// <summary>A command, or a restore if there is none.</summary>
    private sealed record Entry(Request? Request, LockState After);

    private sealed class Hold(LockToken token, TimeSpan lease)
    {
        public LockToken Lock => token;
        public TimeSpan Lease => lease;
        public TimeSpan Until { get; set; }
        public long Group { get; set; }
        public int Restores { get; set; }
    }

    private sealed class Node(SkewedTime time)
    {
        public SkewedTime Time => time;
        public LeaseWatch Watch { get; } = new(time, Drift);
        public List<Hold> Holds { get; } = [];
        public LockState State { get; set; } = LockState.Empty;
        public int Applied { get; set; }
        public int Restores { get; set; }
        public TimeSpan PausedUntil { get; set; }

        /// <summary>Until then, none of its commands is decided.</summary>
        public TimeSpan CutUntil { get; set; }
    }
}
