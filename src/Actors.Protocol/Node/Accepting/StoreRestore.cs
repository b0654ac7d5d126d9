using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>Has the store of a node take a backup. From the first part on its acceptors answer nothing, until all stores have all of
/// it.</summary>
internal sealed class StoreRestore
{
    private readonly AcceptorEngine _acceptors;
    private readonly AcceptorMemory _memory;
    private (Guid Id, int Reopened)? _attempt;

    internal StoreRestore(AcceptorEngine acceptors, AcceptorMemory memory)
    {
        (_acceptors, _memory) = (acceptors, memory);
        Silence(RestoreRecord.Of(memory.Store.Read) is { Stage: not RestoreStage.Open });
    }

    /// <summary>Why the acceptors answer nothing: some store may lack a part of the backup. Null if they answer.</summary>
    public string? NotVotingReason { get; private set; }

    /// <summary>What the store has of a backup; null if the store is new.</summary>
    /// <exception cref="InvalidOperationException">Something else was decided or restored here before.</exception>
    public RestoreRecord? Find(Guid backup)
    {
        _acceptors.Process([], default);
        if (RestoreRecord.Of(_memory.Store.Read) is { } record)
            return record.Backup == backup
                ? record
                : throw new InvalidOperationException(
                    record.Stage is not RestoreStage.Open && RestoreRecord.MomentOf(record.Backup) is var moment
                        ? $"{RestoreRecord.Unfinished(moment)} Finish it with --at {moment}{(record.IsDrill ? " --drill" : "")}, "
                            + "or start a new cluster for another backup."
                        : "The node was restored from another backup. Restore into a new cluster."
                );
        return RestoreRecord.FirstUse(_memory.Store) is { } used
            ? throw new InvalidOperationException(
                $"The node is in use: it has register '{used}'. Start a new cluster, with empty data directories and the option Restore."
            )
            : null;
    }

    /// <summary>Prepares the store for a backup. From now on it answers nothing, until <see cref="Open"/>.</summary>
    /// <param name="backup">The id of the backup. If the store has a part of it, the store takes all of it again.</param>
    /// <param name="attempt">The id of this attempt. Parts of earlier ones, which may still be on their way, are refused from now
    /// on.</param>
    /// <exception cref="StoreException">It is unknown whether the store is prepared.</exception>
    /// <exception cref="InvalidOperationException">Something was decided or restored here before, and nothing has changed.</exception>
    public void Begin(Guid backup, Guid attempt, bool isDrill = false)
    {
        var found = Find(backup);
        if (found is { Stage: RestoreStage.Open })
            throw new InvalidOperationException("This backup was restored here before.");
        if (found is { IsDrill: true } && !isDrill)
            throw new InvalidOperationException(
                "The unfinished restore is a drill. Finish it with --drill. After that, 'actors promote' starts the background work."
            );
        Note(new RestoreRecord(backup, attempt, RestoreStage.Begun, isDrill));
        Silence(true);
        _memory.Journal.End();
        _attempt = (attempt, _memory.Reopened);
    }

    /// <summary>Stores a part of a backup. It is durable with <see cref="End"/>.</summary>
    /// <param name="attempt">See <see cref="Begin"/>.</param>
    /// <param name="registers">Decisions, and floors of logs. Slots below the floors of earlier parts are left out.</param>
    /// <exception cref="StoreException">It is unknown what was stored.</exception>
    /// <exception cref="InvalidOperationException">The attempt is over, or the node was restarted since.</exception>
    public void Take(Guid attempt, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> registers)
    {
        RequireAttempt(attempt);
        _memory.Fill(registers, []);
    }

    /// <summary>Reads a part of the backup back from the store, and changes nothing.</summary>
    /// <inheritdoc cref="Take" path="/param"/>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    /// <exception cref="InvalidOperationException">The store differs from the part, or the attempt is over.</exception>
    public void Verify(Guid attempt, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> registers)
    {
        RequireAttempt(attempt);
        foreach (var (key, state) in registers)
            if (!Has(key, state))
                throw new InvalidOperationException(
                    $"Register '{key}' does not read back as it was written. Check the node's disk, and run the same command again."
                );
    }

    /// <summary>The store has all of a backup. It goes on to answer nothing, because other stores may not have it.</summary>
    /// <inheritdoc cref="Take" path="/exception"/>
    public void End(Guid attempt)
    {
        RequireAttempt(attempt);
        _memory.Clear();
        _memory.Keep(store => store.EndFill());
        Note(RestoreRecord.Of(_memory.Store.Read)! with { Stage = RestoreStage.Whole });
        _attempt = null;
    }

    /// <summary>All stores have all of a backup. From now on this one answers. A repeated call changes nothing.</summary>
    /// <exception cref="StoreException">It is unknown whether the node will answer after a restart.</exception>
    /// <exception cref="InvalidOperationException">This store does not have all of it, or has it from another attempt.</exception>
    public void Open(Guid attempt)
    {
        _acceptors.Process([], default);
        if (RestoreRecord.Of(_memory.Store.Read) is not { Stage: not RestoreStage.Begun } record || record.Attempt != attempt)
            throw new InvalidOperationException("The node does not have the whole backup.");
        Note(record with { Stage = RestoreStage.Open });
        Silence(false);
    }

    /// <summary>After a restart or a failed write the store may lack parts that it had taken, which are not synced before the end: only a
    /// new attempt makes it whole.</summary>
    private void RequireAttempt(Guid attempt)
    {
        _acceptors.Process([], default);
        if (_attempt != (attempt, _memory.Reopened))
            throw new InvalidOperationException(
                "The node was restarted, its disk failed, or another attempt was begun. Run the same command again."
            );
    }

    private bool Has(RegisterKey key, AcceptorState state) =>
        SlotKey.IsFloor(key)
            ? FloorAt(key) == TrimmedSlot.FloorOf(state)
            : _memory.Store.Read(key).Chosen == state.Chosen || (SlotKey.TryParse(key, out var slot) && slot.Slot < FloorAt(slot.FloorKey));

    private long FloorAt(RegisterKey key) => TrimmedSlot.FloorOf(_memory.Store.Read(key));

    private void Silence(bool isUnderWay) => NotVotingReason = isUnderWay ? RestoreRecord.UnderWay : null;

    private void Note(RestoreRecord record) => _memory.Keep(store => store.Note(NodeKeys.OwnRestore, record.ToState()));
}
