using System.Collections;

namespace Actors.GrainState.Transactions;

/// <summary>Reads what Orleans stores for a transactional state: the committed state, those that transactions have prepared, and the commit
/// records of the transactions that it manages. By reflection, because only some applications have the package.</summary>
internal static class TransactionRecords
{
    public const string Class = "Orleans.Transactions.TransactionalStateRecord`1",
        CommittedState = "CommittedState",
        PendingStates = "PendingStates",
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

    private static object? Get(object? owner, string property) => owner?.GetType().GetProperty(property)?.GetValue(owner);
}

/// <param name="Id">The transaction.</param>
/// <param name="TimeStamp">Its place in the order of transactions.</param>
/// <param name="Manager">The grain that decides it; null if that is the grain of the record.</param>
/// <param name="ManagerState">The state of that grain.</param>
internal sealed record PreparedTransaction(Guid Id, DateTime TimeStamp, GrainReference? Manager, string? ManagerState);
