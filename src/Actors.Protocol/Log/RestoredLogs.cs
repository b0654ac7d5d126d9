using Actors.Protocol.Register;

namespace Actors.Protocol.Log;

/// <summary>
/// Prepares the registers of a backup for a new cluster, page by page in the order of the keys. It leaves out slots that
/// their log has forgotten. It fills the gaps in each log of entries, and adds a <see cref="RestoreMark"/> behind them. All
/// later entries follow that mark. Logs that the backup does not have begin with <see cref="RestoreMark.Key"/>. For the queues of streams,
/// it adds to the <see cref="RestoreHistory"/>. The backup's roster takes over: see <see cref="RosterLogs"/>.
/// </summary>
/// <param name="floorOf">The slot below which the new cluster has forgotten the log of a given slot.</param>
/// <param name="least">See <see cref="RestoreMark.At"/>.</param>
/// <param name="origin">Recorded for the new timeline.</param>
internal sealed class RestoredLogs(Func<SlotKey, long> floorOf, long least, RestoreOrigin? origin = null)
{
    // The id of all proposals that no caller has made.
    private static readonly ProposalId Id = new(new Guid("2f0c9a54-1d0e-4c38-9a2b-5b6f1f7c8e02"));

    private static readonly RegisterKey DrawnRoster = new SlotKey(RosterLogs.Drawn, 0).Key,
        RestoredRoster = new SlotKey(RosterLogs.Restored, 0).Key;

    private readonly LogRuns _runs = new(floorOf);
    private AcceptorState? _roster;
    private IReadOnlyList<long> _earlier = [];

    private long Number => RestoreHistory.Next(_earlier, least);

    /// <summary>The registers of the next page, as the new cluster must have them.</summary>
    /// <param name="page">Decisions, in the order of the keys.</param>
    /// <param name="isLast">Whether no page follows.</param>
    public IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> Take(
        IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> page,
        bool isLast
    )
    {
        var registers = new List<KeyValuePair<RegisterKey, AcceptorState>>(page.Count);
        foreach (var register in page)
        {
            EndRuns(register.Key, registers);
            if (register.Key == RestoreHistory.Key)
                _earlier = RestoreHistory.Decode(register.Value.Chosen);
            // Those of an earlier restore.
            if (register.Key == RestoreMark.Key || register.Key == RestoreHistory.Key)
                continue;
            // The name that counted in the old cluster is the later of the two.
            if (register.Key == DrawnRoster || register.Key == RestoredRoster)
                _roster = register.Value;
            else if (!SlotKey.TryParse(register.Key, out var slot) || IsKept(slot, register.Value, registers))
                registers.Add(register);
        }
        if (isLast)
        {
            EndRuns(null, registers);
            // Without one, what the new cluster's silos have declared so far must not count for the backup's data either.
            registers.Add(_roster is null ? Of(RestoredRoster, RosterLogs.NameOf($"restore-{least}")) : new(RestoredRoster, _roster));
            registers.Add(Of(RestoreMark.Key, RestoreMark.At(0, least)));
            registers.Add(Of(RestoreHistory.Key, RestoreHistory.Encode([.. _earlier, Number])));
            if (origin is not null)
                registers.Add(Of(RestoreOrigin.KeyOf(Number), origin.Encode()));
        }
        return registers;
    }

    /// <summary>Whether <see cref="Take"/> replaces a register of the backup.</summary>
    public static bool Replaces(RegisterKey key) =>
        key == RestoreMark.Key || key == RestoreHistory.Key || key == DrawnRoster || key == RestoredRoster;

    private bool IsKept(SlotKey slot, AcceptorState state, List<KeyValuePair<RegisterKey, AcceptorState>> registers)
    {
        var run = _runs.Of(slot);
        if (slot.Slot < run.Floor)
            return false;
        if (!SlotBatch.IsBatch(state.Chosen!.Value))
            return true;
        run.HasEntries = true;
        // Only a writer that breaks the rules leaves slots farther beyond a gap. They count when their turn comes, behind the mark.
        if (slot.Slot - run.Next >= LogReplica.Reach)
            return true;
        for (; run.Next < slot.Slot; run.Next++)
            registers.Add(Of(new SlotKey(run.Log, run.Next).Key, SlotBatch.Empty));
        run.Next++;
        return true;
    }

    /// <summary>Adds the marks of the logs that have ended: see <see cref="LogRuns.TakeEnded"/>.</summary>
    private void EndRuns(RegisterKey? before, List<KeyValuePair<RegisterKey, AcceptorState>> registers)
    {
        while (_runs.TakeEnded(before) is { } run)
        {
            if (!run.HasEntries)
                continue;
            registers.Add(Of(new SlotKey(run.Log, run.Next).Key, RestoreMark.At(run.Next, least)));
            if (run.Log.StartsWith(RestoreHistory.Queues, StringComparison.Ordinal))
                registers.Add(Of(RestoreHistory.EndKey(run.Log, Number), RestoreHistory.Encode(run.Next)));
        }
    }

    /// <summary>A decision that no caller has proposed.</summary>
    internal static KeyValuePair<RegisterKey, AcceptorState> Of(RegisterKey key, SlotBatch batch) => Of(key, batch.Encode());

    private static KeyValuePair<RegisterKey, AcceptorState> Of(RegisterKey key, RegisterValue value) =>
        new(key, AcceptorState.Initial with { Chosen = new Proposal(Id, value) });
}
