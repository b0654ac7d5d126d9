using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>Stores the decisions that a node has missed, between two batches of its acceptors.</summary>
internal sealed class StoreRepairs(AcceptorEngine acceptors, AcceptorMemory memory)
{
    public VoteJournal Journal => memory.Journal;

    /// <summary>Whether repair brings this node the decision of a register.</summary>
    public Predicate<RegisterKey> Brings { get; set; } = static _ => false;

    /// <summary>Whether a trim would take the last version of a state, because the node has missed the next one. The repair then brings
    /// that version, and the floor after it.</summary>
    public bool MustPrecede(SlotKey below) =>
        Brings(below.Key)
        && memory.ReadLast(below.Log) is { State.Held: not null } last
        && last.Slot < below.Slot
        && last.State != TrimmedSlot.State;

    /// <summary>Refuses a request that was made before a crash, a failed write, a restore or a change of the epoch.</summary>
    /// <param name="epoch">The epoch of the request.</param>
    /// <param name="session">The session of the request; null if the request begins a round.</param>
    /// <exception cref="OtherConfigurationException">The epoch or the session has ended.</exception>
    /// <exception cref="StoreException">The store is behind, unreadable or incomplete.</exception>
    public void Require(long epoch, Guid? session)
    {
        acceptors.Process([], default);
        if (epoch != acceptors.Epoch || (session is not null && session != Journal.Head?.Session))
            throw new OtherConfigurationException("The node has restarted or changed its epoch during the comparison.");
        if (acceptors.NotVotingReason is not null || !acceptors.Inheritance.IsOver)
            throw new StoreException(acceptors.NotVotingReason ?? "The node still inherits registers.");
    }

    /// <summary>Stores decisions, and then raises floors. The write is durable after <see cref="Sync"/>.</summary>
    /// <param name="repairs">Floors and decisions. A decision with an <see cref="AcceptorState.Accepted"/> digest is one whose value the
    /// store has shown.</param>
    /// <returns>False if nothing was stored, because a log was purged or a shown value was replaced.</returns>
    /// <exception cref="InvariantException">The store has another decision, and nothing was stored.</exception>
    /// <exception cref="StoreException">The outcome is unknown.</exception>
    public bool Take(StorePage repairs)
    {
        var (decisions, floors) = (new Dictionary<RegisterKey, AcceptorState>(), new List<SlotKey>());
        foreach (var (key, row) in repairs.Registers)
        {
            if (SlotKey.IsFloor(key))
                floors.Add(new(key.Value[KeySpace.LogFloor.Length..], TrimmedSlot.FloorOf(row)));
            if (!acceptors.Purges.Admits(new RegisterMessage(SlotKey.IsFloor(key) ? floors[^1].Key : key, new Trim(), repairs.Generation)))
                return false;
            if (memory.Read(key) is var own && own == TrimmedSlot.State)
                continue;
            if (row.Chosen is null && !(own.Held is { } held && ValueDigest.Shows(row.Held, held)))
                return false;
            // A decision that only the memory has is written too.
            decisions[key] = Acceptor.Handle(own, new Learn(row.Chosen ?? own.Held!)).Next ?? own;
        }
        memory.Keep(_ => memory.Write(decisions, durable: false, floors, isRepair: true));
        memory.Adopt(decisions);
        return true;
    }

    /// <summary>Makes all repairs and hints durable.</summary>
    /// <exception cref="StoreException">The session has ended.</exception>
    public void Sync() => memory.Sync();

    /// <summary>Saves the journal after the last batch. A failure costs the cluster a scan, as a crash does.</summary>
    public void Stop()
    {
        try
        {
            if (!memory.MustReopen)
                Journal.Save(memory.Store, acceptors.Epoch);
        }
        catch (Exception)
        {
            // The next start finds no session. An application's own store may throw anything, and the node must still stop.
        }
        Journal.End();
    }
}
