using Actors.Protocol.Reminders;
using Actors.Runtime;

namespace Actors.Server.Reminders;

// The steps of the agenda.
internal sealed partial class ReminderTicker
{
    /// <summary>After so many steps, notices and answers have their turn.</summary>
    private const int StepsAtOnce = 64;

    /// <summary>Ticks are dense if so many are due within <see cref="Gathering"/>.</summary>
    private const int StepsToGather = 3;

    /// <summary>For how long a tick that may have killed a silo has no other one of its kind beside it.</summary>
    private static readonly TimeSpan AloneMax = TimeSpan.FromSeconds(2);

    /// <summary>Dense ticks are sent together at this interval. Waking the threads for each would cost more than the tick.</summary>
    private static readonly TimeSpan Gathering = TimeSpan.FromMilliseconds(20);

    private ITimer? _alarm;
    private TimeSpan _alarmAt = TickPlan.Never;
    private Task _renewing = Task.CompletedTask,
        _alone = Task.CompletedTask;
    private int _steps;

    private void WakeIfDue()
    {
        if (_agenda.WakeAt < _alarmAt || _agenda.HasWork(table.Now, share.Elapsed))
            _toSend.Set();
    }

    private async Task SendAsync()
    {
        await _toSend.WaitAsync(_stopping.Token);
        if (_agenda.HasWork(table.Now, share.Elapsed))
        {
            if (!drill.IsOpen)
                await drill.PassAsync(_stopping.Token);
            if (share.Lease.IsAging && _renewing.IsCompleted)
                (_renewing = RenewAsync()).Ignore();
            if (!share.Lease.IsHeld)
                await _renewing.WaitAsync(_stopping.Token);
            for (var steps = 1; !_stopping.IsCancellationRequested && Holds() && _agenda.Next(_heldAt, share.Elapsed) is { } step; steps++)
            {
                RunAsync(step).Ignore();
                if (steps % StepsAtOnce == 0)
                {
                    _toSend.Set();
                    await Task.Yield();
                    return;
                }
            }
            if (_agenda.AwaitsStore)
                _toStore.Set();
            if (_agenda.WantsBacklog)
                _toRead.Set();
            if (_agenda.HasDue(StepsToGather, table.Now + Gathering))
            {
                await Task.Delay(Gathering, time, _stopping.Token);
                _toSend.Set();
                return;
            }
        }
        _alarmAt = _agenda.WakeAt;
        var wait = Math.Clamp(Math.Ceiling((_alarmAt - table.Now).TotalMilliseconds), 1, int.MaxValue);
        (_alarm ??= Detached.Timer(calendar, _toSend.Set, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan)).Change(
            TimeSpan.FromMilliseconds(wait),
            Timeout.InfiniteTimeSpan
        );
    }

    private async Task RenewAsync()
    {
        var confirming = share.ConfirmAsync();
        await confirming.ConfigureAwait(Quietly);
        _hindrance.OfLease = confirming.Exception?.InnerException?.GetType().Name;
        await confirming;
    }

    private async Task RunAsync(TickStep<ReminderKey> step)
    {
        _steps++;
        try
        {
            if (step.Kind is StepKind.Send)
                await DeliverAsync(step);
            else if (step.Kind is StepKind.Read)
                _agenda.OnRead(
                    step,
                    (await table.Store.FindAsync(step.Tick.Key.Grain, step.Tick.Key.Name, _stopping.Token))?.Plan,
                    table.Now
                );
            else if (step.Plan.Attempts == 0)
                await AnnounceAsync(step);
            else
                await AnnounceAloneAsync(step);
        }
        catch (Exception exception)
        {
            _agenda.OnSent(step, TickOutcome.NotSent, exception.GetType().Name, table.Now, share.Elapsed);
            if (!_stopping.IsCancellationRequested && _throttle.IsDue(nameof(LogHindered)))
                LogHindered(exception);
        }
        finally
        {
            _steps--;
            _agenda.OnEnded(step);
            WakeIfDue();
        }
    }

    /// <summary>Of the ticks that were under way at a death, only the deadly one gets a second attempt counted.</summary>
    private async Task AnnounceAloneAsync(TickStep<ReminderKey> step)
    {
        var (before, done) = (_alone, new TaskCompletionSource());
        _alone = done.Task;
        await before;
        var attempt = AnnounceAsync(step);
        await attempt.WaitAsync(AloneMax, time).ConfigureAwait(Quietly);
        done.SetResult();
        await attempt;
    }

    private async Task AnnounceAsync(TickStep<ReminderKey> step)
    {
        _stopping.Token.ThrowIfCancellationRequested();
        var (rows, version, attempts) = (await table.Store.RowsAsync(_stopping.Token), step.Plan.Version, step.Plan.Attempts + 1);
        var row = await rows.NoteAsync(step.Tick.Key, version, row => row with { Attempts = attempts }, _stopping.Token);
        if (!share.Lease.IsHeld)
            await share.ConfirmAsync();
        if (Holds() && row?.Version == version && Agenda<ReminderKey>.MaySend(step))
            await DeliverAsync(step with { Plan = step.Plan with { Attempts = attempts } });
        else
            _agenda.OnRead(step, row?.Version == version ? step.Plan : row?.Plan, table.Now);
    }

    private async Task DeliverAsync(TickStep<ReminderKey> step)
    {
        var (tick, plan) = (step.Tick, step.Plan);
        var isLate = tick.Failures > 0 || step.Sent - tick.Due > AgendaLimits.LateAfter;
        var (outcome, cause) = await delivery.SendAsync(step, _stopping.Token);
        if (isLate && outcome is TickOutcome.Delivered)
            late.OnDelivered();
        if (_agenda.OnSent(step, outcome, cause, table.Now, share.Elapsed))
        {
            WakeIfDue();
            await NoteAsync(TryNoteAsync(tick, (plan.Version, step.Sent), _stopped.Token));
        }
        else if (outcome is TickOutcome.Refused && plan.Attempts > 0)
            await NoteAsync(TryWriteAsync(ForgetAttemptsAsync, _stopped.Token));

        Task ForgetAttemptsAsync(ReminderRows rows) =>
            rows.NoteAsync(tick.Key, plan.Version, row => row with { Attempts = 0 }, _stopped.Token);

        // A silo that stops does not wait for a quorum here.
        async Task NoteAsync(Task note) => await note.WaitAsync(_stopping.Token).ConfigureAwait(Quietly);
    }
}
