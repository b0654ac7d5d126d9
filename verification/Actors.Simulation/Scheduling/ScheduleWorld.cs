using Actors.Protocol.Scheduling;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Scheduling;

/// <summary>
/// The nodes of a cluster and one schedule, generated from a seed. The log and the locks are linearizable, as the rest of the product
/// guarantees. One clock at a time is wrong, by seconds or by a year. No occurrence opens early or twice, none runs after its result or
/// gets another one, no two attempts run at a time, and none is lost if all are to run. After the faults, the schedule goes on, even
/// if jobs never end. If guests have the schedule, few of them report each occurrence then, and one that hangs stops none.
/// </summary>
internal sealed class ScheduleWorld
{
    public const string Name = "report";

    /// <summary>The true time of day at the beginning of the world.</summary>
    public static readonly TimeSpan Start = TimeSpan.FromDays(20_000);

    /// <summary>The first guest, and the guest of the latest occurrence.</summary>
    private const int ReportsMax = 2;

    private static readonly TimeSpan HealedFor = TimeSpan.FromMinutes(40);

    private readonly SeededRandom _network,
        _faults,
        _removals;
    private readonly List<SchedulingNode> _nodes = [];
    private readonly SortedSet<TimeSpan> _opened = [];
    private readonly Dictionary<TimeSpan, OccurrenceState> _results = [];
    private readonly Dictionary<string, TimeSpan> _knownSince = [];
    private readonly Dictionary<TimeSpan, int> _reports = [];
    private (SchedulingNode Node, TimeSpan Right, int Told)? _wrong;

    public ScheduleWorld(SchedulePlan plan, ScheduleBoundary? boundary = null, bool traced = false)
    {
        (Plan, Boundary, Trace) = (plan, boundary ?? new ScheduleBoundary(), traced ? new Trace(0, clients: 0) : null);
        (_network, _faults, _removals) = (plan.Stream("network"), plan.Stream("faults"), plan.Stream("removals"));
        Lock = new SimulatedLock(this);
        Names = [.. Enumerable.Range(1, plan.Nodes).Select(node => $"n{node}")];
        foreach (var name in Names)
            _nodes.Add(new SchedulingNode(this, name));
        // A machine without a battery starts in 1970.
        if (_faults.Chance(0.3))
            SetClock();
        PlanFault(Break);
        PlanFault(SetClock);
        if (plan.Removes)
            Events.After(plan.FaultsEnd * _removals.NextDouble(), Remove);
        if (plan.FirstHangs)
            Events.After(plan.FaultsEnd * _faults.NextDouble(), HangFirst);
        if (plan.Hanging > 0)
            new ScheduleOperator(this, _nodes).Watch();
        if (plan.ChangesCalendar)
            Events.After(plan.FaultsEnd * _faults.NextDouble(), ChangeCalendar);
    }

    public SchedulePlan Plan { get; }
    public ScheduleBoundary Boundary { get; }
    public EventQueue Events { get; } = new();
    public Trace? Trace { get; }
    public SimulatedLock Lock { get; }
    public IReadOnlyList<string> Names { get; }

    /// <summary>The nodes that seem to be up.</summary>
    public IReadOnlyList<string> Up => [.. _nodes.Where(node => node.SeemsUp).Select(node => node.Name)];

    /// <summary>The schedules before the first command, and after each.</summary>
    public List<ScheduleTable> Tables { get; } = [ScheduleTable.Empty];

    /// <summary>How often each kind of event has happened, to show that the worlds cover it.</summary>
    public Dictionary<string, long> Counts { get; } = [];

    /// <summary>The first violation; null if there is none.</summary>
    public Violation? Violation { get; private set; }

    public bool Healed => Events.Now >= Plan.FaultsEnd;

    public ScheduleWorld Run()
    {
        while (Violation is null && Events.Step(Plan.FaultsEnd + HealedFor)) { }
        var latest = _opened.Count == 0 ? default : _opened.Max;
        var isDone = _results.GetValueOrDefault(_opened.Reverse().ElementAtOrDefault(1)) == OccurrenceState.Done;
        if (Violation is null && (Start + Events.Now - latest > 2 * Plan.Period || !isDone))
            Report("Stuck", $"the latest occurrence is {Shown(latest)}");
        return this;
    }

    public ICalendar CalendarOf(bool isLater) => isLater ? new Every(Plan.Period, Plan.Period / 2) : new Every(Plan.Period, TimeSpan.Zero);

    /// <summary>Whether a guest reports before all others.</summary>
    public static bool IsFirst(string guest, IReadOnlyList<string> all) => ReportOrder.DelayOf(guest, all, Name, seen: null) == default;

    /// <summary>The nodes that seem to be up, and have the calendar of one.</summary>
    public IReadOnlyList<string> UpLike(SchedulingNode one) =>
        [.. _nodes.Where(node => node.SeemsUp && node.HasLaterCalendar == one.HasLaterCalendar).Select(node => node.Name)];

    public void Count(string what) => Counts[what] = Counts.GetValueOrDefault(what) + 1;

    /// <summary>Brings something from a node to a quorum, or back. It may be lost or take long.</summary>
    public void Travel(SchedulingNode node, Action arrive)
    {
        if (!Healed && (node.CutUntil > Events.Now || _network.Chance(Plan.Loss)))
            return;
        Events.After(_network.Spread(TimeSpan.FromMilliseconds(1), TimeSpan.FromSeconds(Healed ? 0.1 : 2)), arrive);
    }

    /// <summary>Decides a command.</summary>
    /// <returns>The number of commands up to it, and whether it took effect.</returns>
    public (int Applied, bool Done) Apply(ScheduleCommand command)
    {
        var (table, done) = Boundary.Apply(Tables[^1], command);
        var (before, after) = (Tables[^1].Schedules.GetValueOrDefault(Name), table.Schedules.GetValueOrDefault(Name));
        if (after is not null && after.Last != default && after.Last != before?.Last)
            OnDue(after);
        if (command.Due is { Report: { } report, Quorum.Majority: 1 } && Plan.HasGuests)
            OnGuestReport(report.First);
        if (command.Begins is { } begin && done && _results.ContainsKey(begin.Planned))
            Report("Once", $"{command.Node} may begin {Shown(begin.Planned)} again after its result");
        if (command.Ends is { } end && done && (end.Error is null || end.AttemptsMax == 0))
            OnResult(end);
        if (Trace is not null)
            Tell($"{command.Node}: {command}{(done ? "" : " without effect")}");
        Tables.Add(table);
        var applied = Tables.Count - 1;
        foreach (var node in _nodes)
            Travel(node, () => node.Learn(applied));
        return (applied, done);
    }

    /// <summary>A node tells the others that it has a calendar.</summary>
    public void OnKnown(string calendar) => _knownSince.TryAdd(calendar, Start + Events.Now);

    /// <summary>A node begins to work.</summary>
    public void OnAttempt(SchedulingNode node, TimeSpan planned, long token)
    {
        Count("attempts");
        if (Lock.LatestBegun is { } other && other != token && Lock.IsHeld(other) && Lock.IsHeld(token))
            Report("Alone", $"{node.Name} begins {Shown(planned)} while another attempt is under way");
        Lock.LatestBegun = token;
    }

    public void Report(string checker, string text)
    {
        Violation ??= new Violation(checker, text, Events.Now);
        Tell($"VIOLATION {checker}: {text}");
    }

    private void OnDue(Schedule schedule)
    {
        var planned = schedule.Last;
        if (planned > Start + Events.Now + SchedulePlan.Skew)
            Report("Early", $"{Shown(planned)} is due");
        if (planned < _knownSince[schedule.Calendar!] - SchedulePlan.Skew)
            Report("Calendar", $"{Shown(planned)} is due, which was before the calendar");
        if (schedule.Find(planned) is { State: OccurrenceState.Missed })
            Count("left out");
        if (_opened.Count > 0 && planned <= _opened.Max)
            Report("Once", $"{Shown(planned)} is due again");
        else if (
            Plan is { Missed: Missed.RunAll, ChangesCalendar: false, Removes: false }
            && _opened.Count > 0
            && planned != _opened.Max + Plan.Period
        )
            Report("Lost", $"{Shown(planned)} follows {Shown(_opened.Max)}");
        _opened.Add(planned);
    }

    private void OnGuestReport(TimeSpan planned)
    {
        Count("reports of guests");
        if ((_reports[planned] = _reports.GetValueOrDefault(planned) + 1) > ReportsMax && planned > Start + Plan.FaultsEnd + Plan.Period)
            Report("Crowd", $"{Shown(planned)} is reported more than {ReportsMax} times");
    }

    /// <summary>A node was told that its work counts, or the operator that the occurrence is cancelled.</summary>
    private void OnResult(AttemptEnd end)
    {
        if (!_results.TryAdd(end.Planned, end.Error is null ? OccurrenceState.Done : OccurrenceState.Failed))
            Report("Once", $"{Shown(end.Planned)} gets a second result");
    }

    private void Break()
    {
        var (node, time) = (_faults.Pick(_nodes), _faults.Spread(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(2)));
        switch (_faults.Next(3))
        {
            case 0:
                Count("crashes");
                node.Crash(time);
                break;
            case 1:
                Count("pauses");
                node.Freeze(time);
                break;
            default:
                Count("cuts");
                node.CutUntil = Events.Now + time;
                break;
        }
    }

    private void HangFirst()
    {
        Count("hung reporters");
        _nodes.Single(node => IsFirst(node.Name, Names)).Hang();
    }

    private void Remove()
    {
        Count("removals");
        Apply(new(Name, "operator") { Removes = true });
    }

    /// <summary>Sets a clock wrong, or the wrong one right. The next one may be wrong once the node has told the others.</summary>
    private void SetClock()
    {
        if (_wrong is { } wrong && wrong.Node.ClockSkew != wrong.Right)
            (wrong.Node.ClockSkew, _wrong) = (wrong.Right, wrong with { Told = wrong.Node.Told });
        else if (_wrong is null || _wrong.Value.Node.Told > _wrong.Value.Told + 1)
        {
            Count("wrong clocks");
            var node = _faults.Pick(_nodes);
            _wrong = (node, node.ClockSkew, 0);
            node.ClockSkew = _faults.Spread(TimeSpan.FromSeconds(1), TimeSpan.FromDays(400)) * _faults.Pick([-1, 1]);
        }
    }

    private void PlanFault(Action fault) => Events.After(Plan.FaultEvery * (0.2 + (1.6 * _faults.NextDouble())), () =>
        {
            if (!Healed)
            {
                fault();
                PlanFault(fault);
            }
            else if (_wrong is { } wrong)
                wrong.Node.ClockSkew = wrong.Right;
        });

    /// <summary>A rolling upgrade.</summary>
    private void ChangeCalendar()
    {
        if (_nodes.Find(node => !node.HasLaterCalendar) is not { } next)
            return;
        Count("calendars");
        next.Crash(TimeSpan.FromSeconds(5));
        next.HasLaterCalendar = true;
        Events.After(_faults.Spread(TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(8)), ChangeCalendar);
    }

    private void Tell(string text) => Trace?.Add(Events.Now, -1, text);

    private static string Shown(TimeSpan planned) => $"{planned - Start}";

    private sealed class Every(TimeSpan period, TimeSpan shift) : ICalendar
    {
        public string Id => $"{period}+{shift}";

        public TimeSpan? Next(TimeSpan after) => Latest(after) + period;

        public TimeSpan? Latest(TimeSpan until) => TimeSpan.FromTicks((long)Math.Floor((until - shift) / period) * period.Ticks) + shift;
    }
}
