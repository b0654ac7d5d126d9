using Actors.Protocol.Log;

namespace Actors.Simulation.Logs;

/// <summary>The boundary between the product's rules of a log and the world. This class changes nothing; each sabotage overrides
/// one method wrongly.</summary>
internal class LogBoundary
{
    /// <summary>A replica learns a decided slot.</summary>
    public virtual void OnDecided(LogReplica replica, long slot, SlotBatch winner) => replica.OnDecided(slot, winner);

    /// <summary>Whether the state machine applies an entry.</summary>
    public virtual bool Counts(AppliedEntry applied) => applied.Admission == Admission.Fresh;

    /// <summary>The entries that a node recognises after it has begun with a snapshot.</summary>
    public virtual EntryWindow Restore(IReadOnlyList<RememberedEntry> remembered, int slots) => new(remembered, slots);

    /// <summary>The id under which a caller repeats an append, at a node that knows all slots below
    /// <paramref name="next"/> to be decided.</summary>
    public virtual EntryId OnRepeat(EntryId id, long next) => id;

    /// <summary>Whether an appender answers as soon as the slots of the entries are decided.</summary>
    public virtual bool AnswersAtDecision => false;

    /// <summary>Whether a producer confirms the entries that an appender has not answered.</summary>
    public virtual bool TakesSilenceForAppended => false;

    /// <summary>A replica has withdrawn an entry.</summary>
    public virtual void OnWithdrawn(LogReplica replica, EntryId id) { }

    /// <summary>What a process remembers of a failed call, for its next replica.</summary>
    public virtual FailedEntries? Remember(FailedEntries failed) => failed;

    /// <summary>The slot to which a writer skips.</summary>
    public virtual long EndOf(LogRegisters registers) => registers.FirstOpen;

    /// <summary>What a producer tells the caller of a forwarded entry.</summary>
    public virtual AppliedEntry OnSkipped(AppliedEntry entry) => entry;

    /// <summary>Whether a node takes a snapshot now.</summary>
    public virtual bool IsDue(SnapshotSchedule schedule) => schedule.IsDue;

    /// <summary>The slot below which to trim the log, if a quorum holds a snapshot of all slots below
    /// <paramref name="snapshot"/>.</summary>
    public virtual long TrimBelow(long snapshot) => snapshot;
}
