using Actors.Protocol.Log;

namespace Actors.Simulation.Logs;

/// <summary>A replica of a log, like the product's: beside appending, it follows other writers, fills gaps that remain, takes snapshots,
/// trims the log, and begins with the newest snapshot after a crash.</summary>
internal sealed class LogNode(LogWorld world, int number) : LogWriter(world, $"n{number}")
{
    private static readonly TimeSpan Follows = TimeSpan.FromMilliseconds(5);

    private SnapshotSchedule _schedule = null!;
    private List<int> _state = null!;
    private long _turn;
    private int _idle;

    public IReadOnlyList<int> State => _state;

    protected override void OnStarted() => Follow();

    protected override LogReplica Load()
    {
        var snapshot = World.Registers.Snapshot;
        _state = [.. snapshot?.State ?? []];
        _turn = snapshot?.Next ?? 0;
        _schedule = new SnapshotSchedule(World.Plan.SnapshotDistance, World.Plan.SnapshotBytes, _turn, SizeOf(snapshot));
        return new LogReplica(_turn, World.Boundary.Restore(snapshot?.Remembered ?? [], World.Plan.WindowSlots), World.Plan.BatchMax);
    }

    protected override void OnAppended(SlotBatch batch, AppendedSlots slots)
    {
        foreach (var (slot, winner) in slots.Winners)
            OnAnswer(slot, new LogAnswer(IsTrimmed: false, winner));
    }

    private long SizeOf(LogSnapshot? snapshot) => World.Plan.StateBytes * (snapshot?.State.Count ?? 0);

    private void Follow()
    {
        if (World.Ended)
            return;
        Look(Replica.Next);
        // If there has been no progress for a while, check whether a later slot is decided.
        if (++_idle % 3 == 0)
            for (var slot = Replica.Next + 1; slot < Replica.Next + LogReplica.Reach; slot++)
                Look(slot);
        After(Follows * (0.5 + Random.NextDouble()), Follow);
    }

    private void Look(long slot) => World.Ask(this, () => World.Registers.Read(slot), answer => OnAnswer(slot, answer));

    protected override void OnAnswer(long slot, LogAnswer answer)
    {
        if (answer.IsTrimmed)
            OnTrimmed(slot);
        else if (answer.Batch is { } winner)
        {
            if (slot >= Replica.Next)
                _idle = 0;
            World.Boundary.OnDecided(Replica, slot, winner);
            while (Replica.TakeApplied() is { } applied)
                Apply(applied);
            Pump();
        }
        if (_idle <= 3 || Replica.FillGap() is not { } filler)
            return;
        World.Count("gaps filled");
        Propose(filler);
    }

    private void OnTrimmed(long slot)
    {
        if (slot < Replica.Next)
            return;
        if (World.Registers.Snapshot is not { } snapshot || snapshot.Next <= slot)
        {
            World.Report("Trim", $"{Name} needs slot {slot}, and it was trimmed although no snapshot contains it");
            return;
        }
        World.Count("left behind by trimming");
        Restart();
    }

    private void Apply(AppliedSlot applied)
    {
        var counted = applied.Entries.Where(World.Boundary.Counts).Select(entry => AppendOf(entry.Entry)).ToArray();
        World.Checker.OnApplied(Name, _turn, applied.Slot, counted);
        _turn = applied.Slot + 1;
        _state.AddRange(counted);
        World.Count("slots");
        foreach (var entry in applied.Entries)
            World.Count($"{entry.Admission}".ToLowerInvariant());
        foreach (var entry in applied.Entries)
            Tell(entry);
        _schedule.OnApplied(applied);
        World.Checker.OnPlace(Name, _turn, _schedule.IsPlace);
        if (IsSnapshotDue())
            Keep();
    }

    private bool IsSnapshotDue()
    {
        if (!World.Boundary.IsDue(_schedule))
            return false;
        _schedule.Begin();
        var latest = World.Registers.Snapshot;
        if (!_schedule.GoesOn(latest?.Next ?? 0, SizeOf(latest)))
            return false;
        if (_turn % World.Plan.SnapshotDistance != 0)
            World.Count("early snapshots");
        return true;
    }

    private void Keep()
    {
        var snapshot = new LogSnapshot(Replica.Next, [.. _state], Replica.Window.Remembered);
        World.Checker.OnState(Name, snapshot);
        // Written in parts, of which the last one completes it. The log is trimmed later.
        After(Patience * Random.NextDouble(), () => World.Ask(
                this,
                () =>
                {
                    World.Registers.Keep(snapshot);
                    World.Count("snapshots");
                    return new LogAnswer(IsTrimmed: false, null);
                },
                _ =>
                    World.Ask(
                        this,
                        () =>
                        {
                            World.Registers.Trim(World.Boundary.TrimBelow(snapshot.Next));
                            return new LogAnswer(IsTrimmed: false, null);
                        },
                        _ => { }
                    )
            ));
    }
}
