namespace Orleans.Transactions;

/// <summary>The storage knows Orleans' record by its name, so these tests need no package of transactions.</summary>
internal sealed record TransactionalStateRecord<T>(long CommittedSequenceId, T CommittedState, List<PendingState<T>> PendingStates);

internal sealed record PendingState<T>(long SequenceId, string TransactionId, T State);
