using Actors.Protocol.Reminders;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Reminders;

/// <summary>
/// Silos, their membership and the rows of one class, generated from a seed. Rows and membership are linearizable, as the rest of the
/// product guarantees. Silos join, stop, crash, hang until they are declared dead, and wake; the storage has outages; one handler may kill
/// its silo. No tick is skipped or early, none is sent after its removal, and a confirmed change is final. Memory stays bounded, a deadly
/// tick kills few silos, and graceful stops repeat nothing.
/// </summary>
internal sealed class ReminderWorld
{
    public const string Class = "alarm";
    public const int Keys = 60;

    private const int DeathsMax = 12,
        DeadlyKey = 7;

    private static readonly TimeSpan Start = TimeSpan.FromDays(700_000),
        FaultsEnd = TimeSpan.FromMinutes(4),
        End = TimeSpan.FromMinutes(9),
        Second = TimeSpan.FromSeconds(1);

    private readonly List<TickingSilo> _silos = [];
    private readonly List<IReadOnlyList<TickingSilo>> _memberships = [];

    /// <summary>The silo with the grain of each reminder, while that grain makes a call.</summary>
    private readonly Dictionary<int, TickingSilo> _calling = [];
    private readonly bool _isGentle,
        _hasDeadlyTick;
    private TimeSpan _outageEnd;
    private long _versions;
    private int _deaths;

    public ReminderWorld(long seed, ReminderMistake mistake = ReminderMistake.None, bool traced = false)
    {
        (Seed, Mistake, Trace, Random) = (seed, mistake, traced ? new Trace(0, clients: 0) : null, new(seed, "reminders"));
        _isGentle = Random.Chance(0.2);
        _hasDeadlyTick = !_isGentle && Random.Chance(0.2);
        Ledger = new(this) { ForbidsRepeats = _isGentle };
        var refresh = Random.Spread(10 * Second, 100 * Second);
        Limits = new(refresh, refresh * (1 + Random.Next(2)))
        {
            Crowded = Random.Pick([20, 1000]),
            Backlog = Random.Pick([2, 100]),
            Turns = Random.Pick([1, 8]),
            Unstored = Random.Pick([4, 100]),
        };
        for (var silos = 1 + Random.Next(3); silos > 0; silos--)
            Join();
        Repeat(Second / 20, Second * 2, Change);
        Repeat(Second * 3, Second * 30, Break);
    }

    public long Seed { get; }
    public ReminderMistake Mistake { get; }
    public SeededRandom Random { get; }
    public AgendaLimits Limits { get; }
    public TickLedger Ledger { get; }
    public EventQueue Events { get; } = new();
    public Trace? Trace { get; }

    /// <summary>The latest version of each log, with its slot. A removed reminder has no plan.</summary>
    public Dictionary<int, (long Slot, TickPlan? Plan)> Rows { get; } = [];

    public Dictionary<int, byte[]> Progress { get; } = [];

    /// <summary>The active silos. Each change makes a new list.</summary>
    public IReadOnlyList<TickingSilo> Members { get; private set; } = [];

    /// <summary>How often each kind of event has happened, to show that the worlds cover it.</summary>
    public Dictionary<string, long> Counts { get; } = [];

    /// <summary>The first violation; null if there is none.</summary>
    public Violation? Violation { get; private set; }

    public TimeSpan Now => Start + Events.Now;

    /// <summary>Whether messages may be slow or lost now.</summary>
    public bool IsRough => !_isGentle && Events.Now < FaultsEnd;

    /// <summary>The first world in which a mistake is caught; null if it is not.</summary>
    public static ReminderWorld? Catch(ReminderMistake mistake, int worldsMax) =>
        Enumerable
            .Range(1, worldsMax)
            .Select(seed => new ReminderWorld(seed, mistake).Run())
            .FirstOrDefault(world => world.Violation is not null);

    /// <summary>Some grains have two reminders.</summary>
    public static uint HashOf(int key) => unchecked((uint)(key % 50) * 2654435761u);

    public ReminderWorld Run()
    {
        while (Violation is null && Events.Step(End)) { }
        var living = Rows.Where(row => row.Value.Plan is not null && !(_hasDeadlyTick && row.Key == DeadlyKey));
        // A tick that was under way at several deaths pauses too.
        Ledger.RequireTicks(
            living.Select(row => row.Value.Plan!.Value).Where(plan => plan.Attempts < 2).Select(plan => plan.Version),
            Start + End - (60 * Second)
        );
        return this;
    }

    public TimeSpan Latency() =>
        IsRough && Random.Chance(0.02) ? Random.Spread(Second / 10, 5 * Second) : Random.Spread(Second / 1000, Second / 50);

    /// <summary>Runs an operation on the storage, and brings its result back.</summary>
    /// <param name="silo">The caller.</param>
    /// <param name="operation">Runs at one moment.</param>
    /// <param name="answer">Gets the result.</param>
    /// <param name="fail">Is called instead, whether or not the operation has run.</param>
    public void Call<T>(TickingSilo silo, Func<T> operation, Action<T> answer, Action fail) => Events.After(Latency(), () =>
        {
            var isLost = Events.Now < _outageEnd || (IsRough && Random.Chance(0.01));
            var result = isLost && Random.Chance(0.7) ? default : operation();
            silo.After(isLost ? Second : Latency(), isLost ? fail : () => answer(result!));
        });

    /// <summary>Brings a tick to a grain on some silo, and its outcome back.</summary>
    public void Deliver(TickingSilo sender, TickStep<int> step, Action<TickOutcome> ended)
    {
        Tell(sender, $"sends {step.Tick.Key} v{step.Plan.Version}");
        Ledger.OnSent(step.Plan.Version, step.Sent);
        var home = Random.Chance(0.5) || Members.Count == 0 ? sender : Random.Pick(Members);
        var outcome =
            !home.IsRunning || (IsRough && Random.Chance(0.02)) ? TickOutcome.Lost
            : IsRough && step.Tick.Key % 9 == 0 && Random.Chance(0.7) ? TickOutcome.Refused
            : TickOutcome.Delivered;
        if (outcome is TickOutcome.Delivered && _hasDeadlyTick && step.Tick.Key == DeadlyKey)
        {
            outcome = TickOutcome.Lost;
            Events.After(Latency(), () => Kill(home));
        }
        else if (outcome is TickOutcome.Delivered)
            Ledger.OnHandled(step.Plan.Version, step.Sent);
        Count($"{outcome} ticks".ToLowerInvariant());
        sender.After(
            outcome is TickOutcome.Lost ? 3 * Second
                : IsRough && Random.Chance(0.1) ? 15 * Second
                : Latency(),
            () => ended(outcome)
        );
    }

    /// <summary>A later tick would hide a skipped one. So each stored record of deliveries is checked at once.</summary>
    public void RequireDelivered(RingMap<TimeSpan> marks, IEnumerable<int> keys)
    {
        foreach (var key in keys)
            if (Rows.GetValueOrDefault(key).Plan is { IsNew: false } plan)
                Ledger.RequireTicks([plan.Version], ClassShare.Max(plan.Done, marks[HashOf(key)]));
    }

    public RingMap<TimeSpan> ReadMarks()
    {
        var marks = new RingMap<TimeSpan>();
        foreach (var record in Progress.Values)
            TickProgress.Decode(record, marks);
        return marks;
    }

    public int VersionOf(IReadOnlyList<TickingSilo> members) => _memberships.IndexOf(members);

    public void Leave(TickingSilo silo)
    {
        if (Members.Contains(silo))
            Publish([.. Members.Except([silo])]);
    }

    public void Count(string what) => Counts[what] = Counts.GetValueOrDefault(what) + 1;

    public void Tell(TickingSilo? silo, string text) => Trace?.Add(Events.Now, 0, $"s{silo?.Number} {text}");

    public void Report(string checker, string text)
    {
        Violation ??= new Violation(checker, text, Events.Now);
        Tell(null, $"VIOLATION {checker}: {text}");
    }

    private void Repeat(TimeSpan least, TimeSpan most, Action action) => Events.After(Random.Spread(least, most), () =>
        {
            if (Events.Now >= FaultsEnd)
                return;
            action();
            Repeat(least, most, action);
        });

    private void Publish(List<TickingSilo> members)
    {
        Members = members;
        _memberships.Add(members);
        // Gossip may be lost.
        foreach (var silo in _silos.Where(_ => !IsRough || Random.Chance(0.6)))
            silo.After(Latency(), () => silo.Learn(Members));
    }

    private void Join()
    {
        _silos.Add(new(this, _silos.Count + 1));
        Tell(_silos[^1], "joins");
        Publish([.. Members, _silos[^1]]);
        _silos[^1].Start(Members);
    }

    /// <summary>A grain makes one call at a time, unless its silo was declared dead and the grain lives elsewhere.</summary>
    private void Change()
    {
        var key = Random.Next(Keys);
        if (Members.Count == 0 || (_calling.TryGetValue(key, out var busy) && Members.Contains(busy)))
            return;
        // The deaths of one version are counted.
        if (_hasDeadlyTick && key == DeadlyKey && Ledger.VersionsOf(key).Count > 0)
            return;
        var (silo, earlier) = (_calling[key] = Random.Pick(Members), Ledger.VersionsOf(key));
        var period = Random.Chance(0.6) ? Random.Spread(100 * Second, 400 * Second) : Random.Spread(3 * Second, 60 * Second);
        TickPlan? plan = Random.Chance(0.3)
            ? null
            : new(++_versions, Now + Random.Spread(Second / 100, 400 * Second), period, true, default, 0);
        if (plan is not null)
            Ledger.OnRegistered(key, plan.Value);
        Tell(silo, $"changes {key} to {plan}");
        silo.After(TimeSpan.Zero, () => silo.Change(key, plan, isConfirmed =>
            {
                Count(isConfirmed ? "confirmed changes" : "failed changes");
                Tell(silo, $"has changed {key}: {isConfirmed}");
                if (_calling.GetValueOrDefault(key) != silo)
                    return;
                _calling.Remove(key);
                // Only a silo that lives has a caller.
                if (isConfirmed && Members.Contains(silo))
                    Ledger.OnEnded(earlier);
            }));
    }

    private void Break()
    {
        var running = _silos.FindAll(silo => silo.IsRunning && Members.Contains(silo));
        if (running.Count == 0)
            return;
        var (silo, down) = (Random.Pick(running), Random.Spread(Second, 60 * Second));
        switch (_isGentle ? 0 : Random.Next(7))
        {
            case 0:
                Count("stops");
                silo.Stop(() => Events.After(down, Join));
                break;
            case 1:
                Count("crashes");
                Crash(silo, down);
                break;
            case 2:
                Count("crashes of all");
                running.ForEach(each => Crash(each, down));
                break;
            case 3 or 4:
                Count("hangs");
                Tell(silo, $"hangs for {down}");
                silo.Hang(down);
                if (down > 4 * Second)
                    Events.After(Random.Between(2 * Second, down), () => Replace(silo));
                break;
            case 5:
                Count("outages");
                _outageEnd = Events.Now + (down / 2);
                break;
            case 6 when Members.Count < 5:
                Count("joins");
                Join();
                break;
        }
    }

    private void Replace(TickingSilo silo)
    {
        if (!Members.Contains(silo))
            return;
        Leave(silo);
        Join();
    }

    private void Crash(TickingSilo silo, TimeSpan down)
    {
        Tell(silo, "crashes");
        silo.Crash();
        Events.After(down, () => Replace(silo));
    }

    private void Kill(TickingSilo silo)
    {
        if (!silo.IsRunning)
            return;
        Count("deadly ticks");
        Crash(silo, 3 * Second);
        if (++_deaths > DeathsMax)
            Report("Deadly", $"one tick has killed {_deaths} silos");
    }
}
