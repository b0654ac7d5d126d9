using Actors.Simulation.Worlds;

namespace Actors.Simulation.Purges;

/// <summary>The clock of the product's asynchronous code on a machine. Its timers are events of the world.</summary>
/// <param name="now">Reads the machine's own clock.</param>
/// <param name="after">Plans an event.</param>
/// <param name="rate">How many times faster it runs than the machine's own clock.</param>
internal sealed class MachineTime(Func<TimeSpan> now, Action<TimeSpan, Action> after, double rate) : TimeProvider
{
    /// <summary>A clock whose timers end with the crash of a machine.</summary>
    public MachineTime(Machine machine, double rate)
        : this(() => machine.Now, machine.After, rate) { }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => (now() * rate).Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Once((delay, fire) => after(delay / rate, fire), () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    private sealed class Once(Action<TimeSpan, Action> plan, Action callback) : ITimer
    {
        // Only the event of the last change fires.
        private int _changes;
        private bool _isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var change = ++_changes;
            if (dueTime != Timeout.InfiniteTimeSpan)
                plan(dueTime, () =>
                {
                    if (!_isDisposed && change == _changes)
                        callback();
                });
            return !_isDisposed;
        }

        public void Dispose() => _isDisposed = true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
