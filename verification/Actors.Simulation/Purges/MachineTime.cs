using Actors.Simulation.Worlds;

namespace Actors.Simulation.Purges;

/// <summary>The clock of the product's asynchronous code on a machine. Its timers are events of the world, and end with the machine's
/// crash.</summary>
/// <param name="machine">The machine.</param>
/// <param name="rate">How many times faster it runs than the machine's own clock.</param>
internal sealed class MachineTime(Machine machine, double rate) : TimeProvider
{
    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => (machine.Now * rate).Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Once();
        machine.After(dueTime / rate, () =>
        {
            if (!timer.IsDisposed)
                callback(state);
        });
        return timer;
    }

    private sealed class Once : ITimer
    {
        public bool IsDisposed { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period) => throw new NotSupportedException();

        public void Dispose() => IsDisposed = true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
