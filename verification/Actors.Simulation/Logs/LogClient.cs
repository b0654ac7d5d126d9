using Actors.Protocol.Log;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Logs;

/// <summary>A caller that makes one append after the other, and repeats each one that was not answered, under the same id, at any
/// process that is up. It gives some appends up.</summary>
internal sealed class LogClient
{
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(50);

    private readonly LogWorld _world;
    private readonly int _number;
    private readonly SeededRandom _random;
    private int _done;

    public LogClient(LogWorld world, int number)
    {
        (_world, _number, _random) = (world, number, world.Plan.Stream($"client {number}"));
        Rest();
    }

    /// <summary>Whether all its appends are done.</summary>
    public bool IsDone => _done == _world.Plan.CallsEach;

    private void Rest() => _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(0.1), TimeSpan.FromMilliseconds(30)), () =>
        {
            if (!IsDone)
                Try(null);
        });

    private void Try(EntryId? tried)
    {
        var writer = _random.Pick(_world.Writers);
        if (writer.Up)
            Try(writer, tried);
        else
            _world.Events.After(Patience * _random.NextDouble(), () => Try(tried));
    }

    private void Try(LogWriter writer, EntryId? tried)
    {
        var id = tried is { } before ? _world.Boundary.OnRepeat(before, writer.Next) : new EntryId(_random.NextGuid(), writer.Next);
        var (append, over, here) = ((_number * 1000) + _done, false, writer.Here());
        _world.Checker.OnCalled(writer.Process, append);
        writer.Append(id, append, applied =>
        {
            // The answer may be lost, too. Then the same append comes again, although it is in the log already.
            if (over || _random.Chance(_world.Healed ? 0 : _world.Plan.Loss))
                return;
            over = true;
            if (applied.Admission != Admission.Expired)
                OnTold(writer, append, applied);
            _done++;
            Rest();
        });
        if (tried is null && _random.Chance(_world.Plan.GiveUpShare))
            _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(0.1), Patience), GiveUp);
        _world.Events.After(Patience * (0.5 + _random.NextDouble()), () =>
        {
            if (over)
                return;
            over = true;
            Try(id);
        });

        void GiveUp()
        {
            if (over || !here())
                return;
            (over, _done) = (true, _done + 1);
            _world.Count("withdrawn");
            _world.Checker.OnFailed(writer.Process, append);
            writer.Withdraw(id);
            // The next call goes through another object, or the driver has ended.
            if (_random.Chance(_world.Healed ? 0 : 0.2))
                writer.Restart();
            if (!IsDone)
                Try(writer, null);
        }
    }

    private void OnTold(LogWriter writer, int append, AppliedEntry applied)
    {
        if (writer is LogNode)
            _world.Checker.OnTold(append, applied);
        else
            _world.Checker.OnToldByProducer(append, applied.FirstSlot, _world.Registers.FirstOpen);
    }
}
