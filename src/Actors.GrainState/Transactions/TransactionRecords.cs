using System.Collections;

namespace Actors.GrainState.Transactions;

/// <summary>Reads what Orleans stores for a transactional state: the committed state, those that transactions have prepared, and the commit
/// records of the transactions that it manages. By reflection, because only some applications have the package.</summary>
internal static class TransactionRecords
{
    public const string Class = "Orleans.Transactions.TransactionalStateRecord`1",
        CommittedState = "CommittedState",
        PendingStates = "PendingStates",
        State = "State",
        Metadata = "Metadata",
        CommitRecords = "CommitRecords";

    public static bool Is(Type type) => type.IsGenericType && type.GetGenericTypeDefinition().FullName == Class;

    /// <summary>Whether it has a prepared state or a commit record. True for any other class, in which a wrapper of the storage has hidden
    /// it.</summary>
    public static bool MayBeOpen(object? record) =>
        record is null
        || !Is(record.GetType())
        || Get(record, PendingStates) is not ICollection { Count: 0 }
        || Get(Get(record, Metadata), CommitRecords) is not ICollection { Count: 0 };

    /// <summary>The transactions that have prepared a state.</summary>
    public static IEnumerable<PreparedTransaction> PreparedIn(object? record) =>
        from object state in Get(record, PendingStates) as IEnumerable ?? Array.Empty<object>()
        let manager = Get(state, "TransactionManager")
        select new PreparedTransaction(
            Guid.Parse((string)Get(state, "TransactionId")!),
            (DateTime)Get(state, "TimeStamp")!,
            Get(manager, "Reference") as GrainReference,
            Get(manager, "Name") as string
        );

    /// <summary>The committed value, and then the prepared ones in their order.</summary>
    public static IEnumerable<TransactionValue> ValuesIn(object record) =>
        (
            from object state in Get(record, PendingStates) as IEnumerable ?? Array.Empty<object>()
            select new TransactionValue((long)Get(state, "SequenceId")!, (string?)Get(state, "TransactionId"), Get(state, State))
        ).Prepend(new((long)Get(record, "CommittedSequenceId")!, Transaction: null, Get(record, CommittedState)));

    private static object? Get(object? owner, string property) => owner?.GetType().GetProperty(property)?.GetValue(owner);
}

/// <param name="Sequence">Its number among the values of the state.</param>
/// <param name="Transaction">The transaction that has prepared it; null if it is committed.</param>
/// <param name="State">The value.</param>
internal sealed record TransactionValue(long Sequence, string? Transaction, object? State);

/// <param name="Id">The transaction.</param>
/// <param name="TimeStamp">Its place in the order of transactions.</param>
/// <param name="Manager">The grain that decides it; null if that is the grain of the record.</param>
/// <param name="ManagerState">The state of that grain.</param>
internal sealed record PreparedTransaction(Guid Id, DateTime TimeStamp, GrainReference? Manager, string? ManagerState);
