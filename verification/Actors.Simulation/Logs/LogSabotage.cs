using Actors.Protocol.Log;

namespace Actors.Simulation.Logs;

/// <summary>A named mistake that the checker of logs must catch.</summary>
internal sealed record LogSabotage(string Name, string Mistake, Func<LogBoundary> Make)
{
    public static readonly IReadOnlyList<LogSabotage> All =
    [
        new("apply-before-gap", "apply a slot before the gap below it is closed", () => new ApplyBeforeGap()),
        new("count-retry-twice", "count a retry twice", () => new CountRetryTwice()),
        new("trim-above-snapshot", "trim above the snapshot", () => new TrimAboveSnapshot()),
        new("forget-window", "begin with a snapshot without the ids that its slots held", () => new ForgetWindow()),
        new("renew-since", "repeat an append as if it had never been tried before", () => new RenewSince()),
        new("snapshot-anywhere", "take a snapshot where other nodes do not look", () => new SnapshotAnywhere()),
        new("answer-before-gap", "answer forwarded entries before the slots below theirs are decided", () => new AnswerBeforeGap()),
        new("skip-gap", "skip to the highest decided slot", () => new SkipGap()),
        new("confirm-silence", "confirm entries that an appender has not answered", () => new ConfirmSilence()),
        new("confirm-expired", "confirm a forwarded entry that has landed after its window", () => new ConfirmExpired()),
        new("overtake-withdrawn", "propose later entries while an appender has a withdrawn one", () => new OvertakeWithdrawn()),
        new("forget-forwarded", "begin a new replica without the failed entries that an appender has", () => new ForgetForwarded()),
        new("forget-floor", "begin a new replica below the slot that a failed entry may win", () => new ForgetFloor()),
    ];

    /// <summary>The first world in which the mistake is caught; null if it is not. Its seed is the number of worlds needed.</summary>
    public LogWorld? Catch(int worldsMax)
    {
        for (var seed = 1L; seed <= worldsMax; seed++)
            if (new LogWorld(new LogPlan(seed), Make()).Run() is { Violation: not null } world)
                return world;
        return null;
    }

    private sealed class ApplyBeforeGap : LogBoundary
    {
        public override void OnDecided(LogReplica replica, long slot, SlotBatch winner)
        {
            for (var gap = replica.Next; gap < slot; gap++)
                replica.OnDecided(gap, SlotBatch.Empty);
            replica.OnDecided(slot, winner);
        }
    }

    private sealed class AnswerBeforeGap : LogBoundary
    {
        public override bool AnswersAtDecision => true;
    }

    private sealed class SkipGap : LogBoundary
    {
        public override long EndOf(LogRegisters registers) => registers.End;
    }

    private sealed class ConfirmSilence : LogBoundary
    {
        public override bool TakesSilenceForAppended => true;
    }

    private sealed class ConfirmExpired : LogBoundary
    {
        public override AppliedEntry OnSkipped(AppliedEntry entry) => entry with { Admission = Admission.Fresh };
    }

    private sealed class OvertakeWithdrawn : LogBoundary
    {
        // Skipping no slot only takes the entry from the replica.
        public override void OnWithdrawn(LogReplica replica, EntryId id) => replica.Skip(0, new([new LogEntry(id, default)]));

        public override FailedEntries? Remember(FailedEntries failed) => failed with { Forwarded = [] };
    }

    private sealed class ForgetForwarded : LogBoundary
    {
        public override FailedEntries? Remember(FailedEntries failed) => failed with { Forwarded = [] };
    }

    private sealed class ForgetFloor : LogBoundary
    {
        public override FailedEntries? Remember(FailedEntries failed) => failed with { Floor = 0 };
    }

    private sealed class CountRetryTwice : LogBoundary
    {
        public override bool Counts(AppliedEntry applied) => applied.Admission != Admission.Expired;
    }

    private sealed class TrimAboveSnapshot : LogBoundary
    {
        public override long TrimBelow(long snapshot) => snapshot + 1;
    }

    private sealed class ForgetWindow : LogBoundary
    {
        public override EntryWindow Restore(IReadOnlyList<RememberedEntry> remembered, int slots) => new(slots);
    }

    private sealed class RenewSince : LogBoundary
    {
        public override EntryId OnRepeat(EntryId id, long next) => id with { Since = next };
    }

    private sealed class SnapshotAnywhere : LogBoundary
    {
        public override bool IsDue(SnapshotSchedule schedule) => true;
    }
}
