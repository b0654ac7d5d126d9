using static Actors.Protocol.Reminders.ClassShare;

namespace Actors.Protocol.Reminders;

// Which tick goes next, and what follows from its outcome. 'now' is a time of the calendar, and 'elapsed' one of a monotonic clock.
internal sealed partial class Agenda<TKey>
{
    private static readonly Comparer<Tick<TKey>> ByWakeAt = Comparer<Tick<TKey>>.Create(
        static (one, other) => one.WakeAt != other.WakeAt ? one.WakeAt.CompareTo(other.WakeAt) : one.Number.CompareTo(other.Number)
    );

    private readonly SortedSet<Tick<TKey>> _waiting = new(ByWakeAt),
        _paused = new(ByWakeAt),
        _late = new(Comparer<Tick<TKey>>.Create(static (one, other) => one.Number.CompareTo(other.Number)));

    /// <summary>The late ticks under way, and when each began.</summary>
    private readonly List<(TickStep<TKey> Step, TimeSpan Since)> _turns = [];
    private int _departures,
        _lateSinceStored;

    /// <summary>When the next tick is due.</summary>
    public TimeSpan WakeAt => _waiting.Min?.WakeAt ?? TickPlan.Never;

    /// <summary>Whether the backlog waits for <see cref="OnStored"/>.</summary>
    public bool AwaitsStore => _lateSinceStored >= limits.Unstored;

    public bool HasWork(TimeSpan now, TimeSpan elapsed) => WakeAt <= now || _late.Count > 0 || _paused.Min?.WakeAt <= elapsed;

    /// <summary>Whether so many ticks are due until a time.</summary>
    public bool HasDue(int count, TimeSpan until) => _waiting.ElementAtOrDefault(count - 1)?.WakeAt <= until;

    /// <summary>A silo has left. It may have died of a tick, and before it has told of its changes.</summary>
    public void OnDeparture(TimeSpan now)
    {
        _departures++;
        ReadAgain(now);
    }

    /// <summary>Begins the next step; null if none is due. Ticks that are on time come first, and wait for nothing.</summary>
    public TickStep<TKey>? Next(TimeSpan now, TimeSpan elapsed)
    {
        while (_paused.Min is { } rested && rested.WakeAt <= elapsed)
            Queue(rested, now);
        while (_waiting.Min is { } tick && tick.WakeAt <= now)
            if (tick.SeenIn >= 0 && IsLate(tick.Plan, tick.Due, now))
                Queue(tick, now);
            else if (Begin(tick, now, elapsed) is { } step)
                return step;
        // A slow handler does not hold up the others.
        _turns.RemoveAll(turn => elapsed - turn.Since >= AgendaLimits.Beat);
        while (_turns.Count < limits.Turns && !AwaitsStore && _late.Min is { } late)
            if (Begin(late, now, elapsed) is { } step)
            {
                _turns.Add((step, elapsed));
                _lateSinceStored++;
                return step;
            }
        return null;
    }

    /// <summary>Whether the tick of a step may still be sent.</summary>
    public static bool MaySend(TickStep<TKey> step) => step.Tick.State == TickState.Busy && step.Tick.Notices == step.Notices;

    /// <summary>Ends a step with the row that it has read, instead of a tick.</summary>
    /// <param name="step">The step.</param>
    /// <param name="row">Null if the reminder is removed.</param>
    /// <param name="now">The time.</param>
    public void OnRead(TickStep<TKey> step, TickPlan? row, TimeSpan now)
    {
        if (!MaySend(step))
            Resume(step.Tick, now);
        else if (row is { } plan)
            Know(step.Tick, plan, now);
        else
            Drop(step.Tick);
    }

    /// <summary>Ends a step with an attempt.</summary>
    /// <param name="step">The step, with the attempts that the row has now.</param>
    /// <param name="outcome">How the attempt has ended.</param>
    /// <param name="cause">For a failure: what operators are told.</param>
    /// <param name="now">The time.</param>
    /// <param name="elapsed">The monotonic time.</param>
    /// <returns>Whether the row has to be told: see <see cref="OnNoted"/>.</returns>
    public bool OnSent(TickStep<TKey> step, TickOutcome outcome, string? cause, TimeSpan now, TimeSpan elapsed)
    {
        var (tick, plan) = (step.Tick, step.Plan);
        if (tick.State != TickState.Busy || (tick.Plan.Version != 0 && tick.Plan.Version != plan.Version))
        {
            Resume(tick, now);
            // The next owner has yet to begin.
            return outcome is TickOutcome.Delivered && tick.Share.Stretches[tick.Hash] is null;
        }
        if (outcome is TickOutcome.Delivered)
        {
            tick.Delivered = (plan.Version, step.Sent);
            tick.Forgive();
            tick.Record = plan.IsNew || plan.Attempts > 0 || tick.Record is TickRecord.Note ? TickRecord.Note : TickRecord.Mark;
            if (MaySend(step))
                (tick.Plan, tick.Due) = (plan.Delivered(step.Sent), plan.After(step.Sent));
            Queue(tick, now);
            return tick.Record is TickRecord.Note;
        }
        if (MaySend(step))
            tick.Plan = outcome is TickOutcome.Refused ? plan with { Attempts = 0 } : plan;
        if (outcome is not TickOutcome.NotSent)
            tick.LostIn = outcome is TickOutcome.Lost ? step.Departures : null;
        (tick.FirstSent, tick.Cause) = (step.Sent, cause);
        Move(tick, TickState.Paused, elapsed + AgendaLimits.RetryPause(++tick.Failures, plan.Period));
        return false;
    }

    /// <summary>The row has the delivery that was sent at a time, or another version.</summary>
    public static void OnNoted(Tick<TKey> tick, TimeSpan sent)
    {
        if (tick.Delivered.Sent == sent)
            tick.Record = TickRecord.None;
    }

    /// <summary>All work of a step has ended, so the next late tick has its turn.</summary>
    public void OnEnded(TickStep<TKey> step)
    {
        if (_turns.FindIndex(turn => turn.Step.Tick == step.Tick) is >= 0 and var at)
            _turns.RemoveAt(at);
    }

    /// <summary>The ticks whose last delivery is still to be stored in some way.</summary>
    public List<Tick<TKey>> Unrecorded(TickRecord way) => [.. _ticks.Values.Where(tick => tick.Record == way)];

    /// <summary>Moves the marks, and forgets the ticks that are recorded and distant.</summary>
    /// <param name="held">The last time at which the lease was held for the present share.</param>
    /// <param name="now">The time.</param>
    /// <returns>The records to write: see <see cref="OnStored"/>.</returns>
    public List<TickProgress> Advance(TimeSpan held, TimeSpan now)
    {
        var owed = _ticks.Values.Where(tick => tick.Unmarked <= held).ToLookup(tick => tick.Share, tick => (tick.Hash, tick.Unmarked));
        foreach (var share in _shares.Values)
            share.Advance(held, owed[share]);
        foreach (var tick in _ticks.Values)
        {
            if (tick.Record is TickRecord.Mark)
            {
                tick.Share.Unstored.Add(TickProgress.IndexOf(tick.Hash));
                if (tick.Share.Marks[tick.Hash] >= tick.Delivered.Sent)
                    tick.Record = TickRecord.None;
            }
            if (
                tick is { State: TickState.Waiting, Record: TickRecord.None }
                && tick.Due > Max(HorizonOf(tick.Share, now), now + (2 * AgendaLimits.Lead))
            )
            {
                Drop(tick);
                LeaveOut(tick.Share, tick.Hash, tick.Due, now);
            }
        }
        return [.. _shares.Values.SelectMany(share => share.TakeUnstored())];
    }

    /// <summary>The writes after <see cref="Advance"/> have ended.</summary>
    /// <param name="failed">The records that may not be stored.</param>
    public void OnStored(IEnumerable<TickProgress> failed)
    {
        _lateSinceStored = 0;
        foreach (var record in failed)
            _shares[record.Class].Unstored.Add(record.Index);
    }

    /// <summary>What is overdue, for operators.</summary>
    public AgendaSurvey<TKey> Survey(TimeSpan now)
    {
        var (count, oldest, failing) = (0d, now, new List<Tick<TKey>>());
        foreach (var tick in _ticks.Values)
            if (tick.Failures > 0 || tick.PausedFor > 0)
                failing.Add(tick);
            else if (tick.State != TickState.Busy && now - tick.Due > AgendaLimits.LateAfter)
                (count, oldest) = (count + 1, Min(oldest, tick.Due));
        foreach (var (_, part, stretch) in Stretches.Where(each => each.Stretch.Backlog > 0))
            (count, oldest) = (count + (stretch.Backlog * part.Width), Min(oldest, stretch.Until));
        return new((long)Math.Round(count), now - oldest, failing);
    }

    /// <summary>Null if the tick pauses instead.</summary>
    private TickStep<TKey>? Begin(Tick<TKey> tick, TimeSpan now, TimeSpan elapsed)
    {
        // A later page that lacked the row has shown a removal without a notice.
        var (plan, isKnown) = (tick.Plan, tick.SeenIn >= tick.Share.Stretches[tick.Hash]!.Page);
        if (isKnown && plan.Attempts >= AgendaLimits.DeadlyAttempts && tick.PausedFor != plan.Attempts)
        {
            tick.PausedFor = plan.Attempts;
            Move(tick, TickState.Paused, elapsed + AgendaLimits.DeadlyPause(plan.Attempts));
            return null;
        }
        Move(tick, TickState.Busy);
        var kind =
            !isKnown ? StepKind.Read
            : tick.LostIn is { } lost && lost != _departures ? StepKind.AnnounceAndSend
            : StepKind.Send;
        var sent = tick.Failures > 0 && tick.FirstSent >= plan.Latest(now) ? tick.FirstSent : now;
        return new(tick, kind, plan, sent, tick.Notices, _departures);
    }

    private void Resume(Tick<TKey> tick, TimeSpan now)
    {
        if (tick.State == TickState.Busy)
            Queue(tick, now);
    }

    private void Queue(Tick<TKey> tick, TimeSpan now)
    {
        if (tick.SeenIn >= 0 && IsLate(tick.Plan, tick.Due, now))
            Move(tick, TickState.Late, tick.Plan.After(now));
        else
            Move(tick, TickState.Waiting, tick.Due);
    }

    private void Move(Tick<TKey> tick, TickState state, TimeSpan wakeAt = default)
    {
        QueueOf(tick.State)?.Remove(tick);
        if (tick.State is TickState.Late && _late.Remove(tick))
            tick.Share.Backlog--;
        (tick.State, tick.WakeAt) = (state, wakeAt);
        QueueOf(state)?.Add(tick);
        if (state is TickState.Late && _late.Add(tick))
            tick.Share.Backlog++;
    }

    private SortedSet<Tick<TKey>>? QueueOf(TickState state) =>
        state switch
        {
            TickState.Waiting or TickState.Late => _waiting,
            TickState.Paused => _paused,
            _ => null,
        };
}

/// <param name="Backlog">About how many late ticks have not been tried yet.</param>
/// <param name="Age">That of the oldest one.</param>
/// <param name="Failing">The ticks that have failed, or pause.</param>
internal sealed record AgendaSurvey<TKey>(long Backlog, TimeSpan Age, IReadOnlyList<Tick<TKey>> Failing);
