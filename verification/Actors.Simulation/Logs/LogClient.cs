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
            Try(writer, tried, withdrawn: null);
        else
            _world.Events.After(Patience * _random.NextDouble(), () => Try(tried));
    }

    /// <param name="withdrawn">The append that the caller has just given up in the same process.</param>
    private void Try(LogWriter writer, EntryId? tried, int? withdrawn)
    {
        var id = tried is { } before ? _world.Boundary.OnRepeat(before, writer.Next) : new EntryId(_random.NextGuid(), writer.Next);
        var (append, over, here) = ((_number * 1000) + _done, false, writer.Here());
        writer.Append(id, append, applied =>
        {
            // The answer may be lost, too. Then the same append comes again, although it is in the log already.
            if (over || _random.Chance(_world.Healed ? 0 : _world.Plan.Loss))
                return;
            over = true;
            if (applied.Admission != Admission.Expired)
                OnTold(writer, append, applied, withdrawn);
            _done++;
            Rest();
        });
        if (tried is null && _random.Chance(_world.Plan.GiveUpShare))
            _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(0.1), TimeSpan.FromMilliseconds(5)), GiveUp);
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
            writer.Withdraw(id);
            if (!IsDone)
                Try(writer, null, append);
        }
    }

    private void OnTold(LogWriter writer, int append, AppliedEntry applied, int? withdrawn)
    {
        if (writer is LogNode)
            _world.Checker.OnTold(append, applied);
        else
            _world.Checker.OnToldByProducer(append, applied.FirstSlot, _world.Registers.FirstOpen);
        if (withdrawn is not null && _world.Plan.BatchMax == SlotBatch.CountMax)
            _world.Checker.OnFollowed(withdrawn.Value, append);
    }
}
