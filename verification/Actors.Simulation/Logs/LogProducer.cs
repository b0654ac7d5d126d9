using Actors.Protocol.Log;

namespace Actors.Simulation.Logs;

/// <summary>A writer that neither reads nor follows the log, like the producer of a stream. It skips the slots of others.</summary>
internal class LogProducer(LogWorld world, string name) : LogWriter(world, name)
{
    protected override LogReplica Load() => new(0, new EntryWindow(World.Plan.WindowSlots), World.Plan.BatchMax);

    protected override void OnStarted() => Search(() => { });

    protected override void OnAppended(SlotBatch batch, AppendedSlots slots) => Skip(slots.End, batch);

    protected override void OnOverdue(SlotBatch batch)
    {
        if (World.Boundary.TakesSilenceForAppended)
            Skip(Next, batch);
        Search(() => { });
    }

    protected override void OnAnswer(long slot, LogAnswer answer)
    {
        if (answer.IsTrimmed && slot >= Next)
        {
            // The search may be lost. Then the next trimmed slot brings another.
            Restart();
            Search(() => { });
        }
        if (answer.Batch is not { } winner)
            return;
        Replica.OnDecided(slot, winner);
        Advance();
        Pump();
    }

    /// <summary>Moves to the end of the log.</summary>
    protected void Search(Action then) =>
        World.Ask(
            this,
            () => World.Boundary.EndOf(World.Registers),
            end =>
            {
                Skip(end, SlotBatch.Empty);
                then();
                Pump();
            }
        );

    private void Skip(long end, SlotBatch appended)
    {
        foreach (var entry in Replica.Skip(end, appended))
            Tell(World.Boundary.OnSkipped(entry));
        Advance();
    }

    private void Advance()
    {
        while (Replica.TakeApplied() is { } applied)
            foreach (var entry in applied.Entries)
                Tell(entry);
    }
}
