using Actors.Protocol.Scheduling;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Scheduling;

/// <summary>A node that tells what is due by its clock and makes attempts, like the product. It may crash, stand still, be cut off, or have
/// a wrong clock.</summary>
internal sealed class SchedulingNode
{
    private const int AttemptsMax = 1000;

    private static readonly TimeSpan LookAgain = TimeSpan.FromSeconds(10),
        Patience = TimeSpan.FromSeconds(5),
        Second = TimeSpan.FromSeconds(1);

    private readonly ScheduleWorld _world;
    private readonly SeededRandom _random;
    private readonly TimeSpan _sharedSkew;
    private ScheduleNode? _rules;
    private TimeSpan? _alarm;
    private Occurrence? _seen;
    private (TimeSpan Planned, long Token)? _running;
    private TimeSpan _seenAt,
        _awakeAt;
    private int _process,
        _applied;
    private bool _isTelling,
        _isWaiting,
        _isWorking,
        _hangs;

    public SchedulingNode(ScheduleWorld world, string name)
    {
        (_world, Name, _random) = (world, name, world.Plan.Stream(name));
        ClockSkew = _sharedSkew = SchedulePlan.Skew * ((2 * _random.NextDouble()) - 1);
        After(TimeSpan.Zero, Tick);
    }

    public string Name { get; }

    /// <summary>How much its clock is ahead of the true time.</summary>
    public TimeSpan ClockSkew { get; set; }

    /// <summary>How often it had nothing to tell the others, ten seconds apart.</summary>
    public int Told { get; private set; }

    public bool HasLaterCalendar { get; set; }

    /// <summary>Until when it reaches no quorum.</summary>
    public TimeSpan CutUntil { get; set; }

    public bool IsUp
    {
        get;
        private set
        {
            field = value;
            _world.Events.After(_world.Plan.SeenAfter, () => SeemsUp = value);
        }
    } = true;

    /// <summary>Whether the others take it to be up.</summary>
    public bool SeemsUp { get; private set; } = true;

    private TimeSpan Now => ScheduleWorld.Start + _world.Events.Now + ClockSkew;

    private Schedule? View => _world.Tables[_applied].Find(ScheduleWorld.Name);

    private ScheduleNode Rules =>
        _rules ??= new(ScheduleWorld.Name, Name, _world.CalendarOf(HasLaterCalendar), _world.Plan.Missed, mayOverlap: false);

    /// <summary>The process stands still.</summary>
    public void Freeze(TimeSpan time) => _awakeAt = _world.Events.Now + time;

    /// <summary>The machine stands still until the world ends.</summary>
    public void Hang() => _hangs = true;

    /// <summary>The process ends, and another one starts later.</summary>
    public void Crash(TimeSpan down)
    {
        if (!IsUp)
            return;
        _process++;
        (IsUp, _isTelling, _isWaiting, _isWorking, _seen, _running) = (false, false, false, false, null, null);
        After(down, () =>
        {
            (IsUp, _rules, _alarm) = (true, null, null);
            Tick();
        });
    }

    /// <summary>Learns what the others have applied.</summary>
    public void Learn(int applied)
    {
        if (IsUp)
            After(TimeSpan.Zero, () =>
            {
                _applied = Math.Max(_applied, applied);
                Look();
            });
    }

    /// <summary>Runs something later in the present process, once it is awake.</summary>
    private void After(TimeSpan delay, Action action)
    {
        var process = _process;
        _world.Events.After(delay, Run);

        void Run()
        {
            if (process != _process || _hangs)
                return;
            if (_awakeAt > _world.Events.Now)
                _world.Events.At(_awakeAt, Run);
            else
                action();
        }
    }

    private void Tick()
    {
        Look();
        if (!_isTelling)
            Told++;
        _world.Travel(this, () => Learn(_world.Tables.Count - 1));
        After(LookAgain, Tick);
    }

    private void Look()
    {
        if (!_isTelling && (_world.Plan.HasGuests ? TellAsGuest() : Rules.Tell(View, Now, _world.Names, _world.Up)) is { } news)
        {
            _isTelling = true;
            if (news.Knows is { } knows)
                _world.OnKnown(knows.Calendar);
            Execute(news, isRepeated: false, _ => Look());
        }
        if (_running is { } running && View?.Ends(running.Planned) == true)
            Abandon(running.Token, "It is cancelled.");
        if (!_isWorking)
            TryAttempt();
    }

    /// <summary>A guest reports by the time of the nodes, whatever its own clock shows.</summary>
    private ScheduleCommand? TellAsGuest()
    {
        var (now, isInForce) = (ScheduleWorld.Start + _world.Events.Now + _sharedSkew, Rules.IsInForce(View));
        var all = isInForce ? _world.Boundary.Reporters(Name, _world.UpLike(this)) : _world.Up;
        var news = Rules.Tell(View, now, all, all, oneSuffices: isInForce);
        if (Rules.NextAfter(View, now) is { } next && next != _alarm)
            After((_alarm = next).Value - now, Look);
        return news;
    }

    private void TryAttempt()
    {
        var open = View?.Occurrences.Find(occurrence => occurrence.IsOpen());
        if (open != _seen)
            (_seen, _seenAt) = (open, _world.Events.Now);
        if (open is null || _isWaiting)
            return;
        var left = open.DelayOf(Name, Patience, _world.Plan.Lease) - (_world.Events.Now - _seenAt);
        if (left <= TimeSpan.Zero && CutUntil <= _world.Events.Now && _world.Lock.TryTake() is { } token)
        {
            _isWorking = true;
            Renew(token);
            Attempt(open.Planned, token);
            return;
        }
        _isWaiting = true;
        After(left > Second ? left : Second, () =>
        {
            _isWaiting = false;
            Look();
        });
    }

    private void Attempt(TimeSpan planned, long token) =>
        Execute(new(ScheduleWorld.Name, Name) { Begins = new(planned, token, Now, AttemptsMax) }, isRepeated: true, begun =>
        {
            if (!begun)
            {
                Release(token);
                return;
            }
            // The answer may have taken longer than the lease.
            if (!_world.Lock.IsHeld(token))
            {
                End(planned, token, "The lock is lost.");
                return;
            }
            Work(planned, token);
        });

    private void Work(TimeSpan planned, long token)
    {
        _world.OnAttempt(this, planned, token);
        _running = (planned, token);
        var fails = !_world.Healed && _random.Chance(_world.Plan.Failing);
        var hangs = !_world.Healed && _world.Plan.Hanging > 0 && _random.Chance(_world.Plan.Hanging);
        After(hangs ? _random.Spread(TimeSpan.FromMinutes(1), TimeSpan.FromHours(9)) : _world.Plan.WorkMost * _random.NextDouble(), () =>
        {
            if (_running?.Token == token)
                End(planned, token, fails ? "It fails." : null);
            else if (!fails)
                Tell(planned, token, error: null, () => _world.Count("late results"));
        });
        if (_world.Plan.TimeLimit is { } limit)
            After(limit, () => Abandon(token, "It takes too long."));
    }

    /// <summary>Ends an attempt, although its job goes on.</summary>
    private void Abandon(long token, string error)
    {
        if (_running is not { } running || running.Token != token)
            return;
        _world.Count("abandoned jobs");
        _running = null;
        Tell(running.Planned, token, error, _world.Boundary.ReleasesAbandoned ? () => Release(token) : () => { });
    }

    private void End(TimeSpan planned, long token, string? error)
    {
        _running = null;
        Tell(planned, token, error, () => Release(token));
    }

    private void Tell(TimeSpan planned, long token, string? error, Action then) =>
        Execute(new(ScheduleWorld.Name, Name) { Ends = new(planned, token, Now, AttemptsMax, error) }, isRepeated: true, _ => then());

    private void Renew(long token) => After(_world.Plan.Lease / 3, () =>
        {
            if (CutUntil > _world.Events.Now || _world.Lock.Renew(token))
                Renew(token);
        });

    private void Release(long token)
    {
        _isWorking = false;
        _world.Lock.Release(token);
        Look();
    }

    /// <summary>Has a command decided. If no answer comes, it is repeated, or the node looks again at what there is to tell.</summary>
    private void Execute(ScheduleCommand command, bool isRepeated, Action<bool> then)
    {
        var isOver = false;
        Send();

        void Send()
        {
            _world.Travel(this, () =>
            {
                var (applied, done) = _world.Apply(command);
                _world.Travel(this, () => After(TimeSpan.Zero, () => End(applied, done)));
            });
            After(3 * Second, () =>
            {
                if (isOver)
                    return;
                if (isRepeated)
                    Send();
                else
                    End(_applied, false);
            });
        }

        void End(int applied, bool done)
        {
            if (isOver)
                return;
            (isOver, _applied) = (true, Math.Max(_applied, applied));
            if (!isRepeated)
                _isTelling = false;
            then(done);
        }
    }
}
