using Actors.Protocol.Reminders;

namespace Actors.Simulation.Reminders;

/// <summary>A silo with the product's <see cref="Agenda{TKey}"/> and <see cref="ShareLease"/>, driven as the server drives them.</summary>
internal sealed partial class TickingSilo(ReminderWorld world, int number)
{
    private const string Class = ReminderWorld.Class;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly Agenda<int> _agenda = new(world.Limits);
    private readonly ShareLease _lease = new();
    private readonly Queue<List<TickProgress>> _unstored = [];
    private IReadOnlyList<TickingSilo> _members = [];
    private IReadOnlyList<TickingSilo>? _taken;
    private TimeSpan _hangsUntil,
        _heldAt,
        _alarmAt = TickPlan.Never;
    private bool _hasEnded,
        _isStopping,
        _isReading,
        _isStoring,
        _isRenewing;
    private int _steps;

    public int Number => number;

    public bool IsRunning => !_hasEnded && !_isStopping && _hangsUntil <= Elapsed;

    private TimeSpan Elapsed => world.Events.Now;

    private bool IsExclusive => _lease.IsExclusive(Elapsed) || Makes(ReminderMistake.NoWait);

    /// <summary>A process that hangs does later what waits for it.</summary>
    public void After(TimeSpan delay, Action action) => world.Events.After(delay, () =>
        {
            if (_hangsUntil > Elapsed)
                After(_hangsUntil - Elapsed, action);
            else if (!_hasEnded)
            {
                action();
                Work();
            }
        });

    public void Start(IReadOnlyList<TickingSilo> members)
    {
        Learn(members);
        Beat(1);
    }

    public void Hang(TimeSpan time) => _hangsUntil = Elapsed + time;

    public void Crash() => _hasEnded = true;

    public void Stop(Action stopped)
    {
        _isStopping = true;
        if (_steps > 0 || _isStoring)
            After(Second / 100, () => Stop(stopped));
        else if (Makes(ReminderMistake.NoLastStore))
            End();
        else
            Store(TickRecord.Note, () => Store(TickRecord.Mark, End));

        void End()
        {
            world.Tell(this, "stops");
            Crash();
            world.Leave(this);
            stopped();
        }
    }

    public void Learn(IReadOnlyList<TickingSilo> members)
    {
        if (world.VersionOf(members) <= world.VersionOf(_members))
            return;
        _unstored.Enqueue(_agenda.Advance(_heldAt, world.Now));
        if (_members.Except(members).Any())
            _agenda.OnDeparture(world.Now);
        _members = members;
        _lease.OnOwnersChanged(Elapsed, isAlone: false);
        _agenda.Keep(_ => Share());
        if (!_isStoring && !_isStopping)
            Store(TickRecord.Note, () => { });
    }

    private bool Makes(ReminderMistake mistake) => world.Mistake == mistake;

    /// <summary>The ring has 12 arcs, which do not end where the records of progress do. A change moves only some of them.</summary>
    private TickingSilo? OwnerOf(uint hash) =>
        _members.MaxBy(silo => unchecked((uint)(((hash / ((uint.MaxValue / 12) + 1)) + 1) * (silo.Number + 5) * 2246822519u)));

    private List<RingPart> Share() =>
        [
            .. from arc in Enumerable.Range(0, 12)
            let first = (uint)arc * ((uint.MaxValue / 12) + 1)
            where OwnerOf(first) == this
            select new RingPart(first, arc == 11 ? uint.MaxValue : first + (uint.MaxValue / 12)),
        ];

    private bool Holds()
    {
        var isHeld = _lease.IsHeld(Elapsed) || Makes(ReminderMistake.NoLease);
        if (isHeld)
            _heldAt = world.Now;
        return isHeld;
    }

    private void Confirm(Action confirmed, Action failed)
    {
        var asked = Elapsed;
        world.Call(this, () => world.Members, Answer, failed);

        void Answer(IReadOnlyList<TickingSilo> members)
        {
            if (!members.Contains(this))
            {
                world.Count("woken dead silos");
                failed();
                After(Second, Crash);
                return;
            }
            Learn(members);
            _lease.OnConfirmed(asked);
            confirmed();
        }
    }

    private void Beat(int beat) => After(Second, () =>
        {
            if (beat % 5 == 0 && !_isStoring && !_isStopping)
                Store(TickRecord.Note, () => { });
            // Orleans reads the membership now and then.
            if (beat % 30 == 0)
                Confirm(() => { }, () => { });
            Beat(beat + 1);
        });

    private void Work()
    {
        if (_isStopping || _hasEnded)
            return;
        Read();
        Send();
        if (_agenda.AwaitsStore && !_isStoring)
            Store(TickRecord.Note, () => { });
        if (_agenda.Count > (world.Limits.Crowded * 1.5) + PageRows + 1)
            world.Report("Memory", $"silo {number} has {_agenda.Count} ticks");
        if (_agenda.WakeAt > world.Now && _agenda.WakeAt - world.Now < Second && _agenda.WakeAt != _alarmAt)
            After((_alarmAt = _agenda.WakeAt) - world.Now, () => { });
    }

    private void Send()
    {
        if (!_agenda.HasWork(world.Now, Elapsed))
            return;
        if (_lease.IsAging(Elapsed) && !_isRenewing)
        {
            _isRenewing = true;
            Confirm(() => _isRenewing = false, () => _isRenewing = false);
        }
        while (Holds() && _agenda.Next(world.Now, Elapsed) is { } step)
        {
            _steps++;
            if (step.Kind is StepKind.Read)
                world.Call(this, () => world.Rows.GetValueOrDefault(step.Tick.Key).Plan, row => OnRead(step, row), () => OnNotSent(step));
            else if (step.Kind is StepKind.Send || Makes(ReminderMistake.NoAnnouncement))
                Deliver(step);
            else
                Announce(step);
        }
    }

    private void Announce(TickStep<int> step)
    {
        world.Count("announcements");
        var announced = step.Plan with { Attempts = step.Plan.Attempts + 1 };
        Note(step.Tick.Key, announced.Version, row => row with { Attempts = announced.Attempts }, Then, () => OnNotSent(step));

        void Then(TickPlan? row)
        {
            if (Holds() && row?.Version == announced.Version && Agenda<int>.MaySend(step))
                Deliver(step with { Plan = announced });
            else
                OnRead(step, row?.Version == announced.Version ? step.Plan : row);
        }
    }

    private void Deliver(TickStep<int> step) => world.Deliver(this, step, outcome =>
        {
            if (outcome is TickOutcome.Lost && Makes(ReminderMistake.TrustLost))
                outcome = TickOutcome.Delivered;
            if (_agenda.OnSent(step, outcome, null, world.Now, Elapsed))
                NoteDelivery(step.Tick, (step.Plan.Version, step.Sent), () => OnEnded(step));
            else if (outcome is TickOutcome.Refused && step.Plan.Attempts > 0)
                Note(step.Tick.Key, step.Plan.Version, row => row with { Attempts = 0 }, _ => OnEnded(step), () => OnEnded(step));
            else
                OnEnded(step);
        });

    private void OnRead(TickStep<int> step, TickPlan? row)
    {
        _agenda.OnRead(step, row, world.Now);
        OnEnded(step);
    }

    private void OnNotSent(TickStep<int> step)
    {
        _agenda.OnSent(step, TickOutcome.NotSent, null, world.Now, Elapsed);
        OnEnded(step);
    }

    private void OnEnded(TickStep<int> step)
    {
        _steps--;
        _agenda.OnEnded(step);
    }
}
