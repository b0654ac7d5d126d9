namespace Actors.GrainState.Transactions;

/// <summary>
/// Aborts the transactions whose prepared state the storage refuses, and gives their callers the cause. Orleans takes every failed write
/// for one that may have happened, and so tells no other grain: the transaction would end after 20 s, with a timeout. So the storage votes
/// against it at its manager, and this filter there adds the cause to the outcome.
/// </summary>
internal sealed class RefusedPrepares : IIncomingGrainCallFilter
{
    private const string Manager = "Orleans.Transactions.Abstractions.ITransactionManagerExtension",
        Vote = "Prepared",
        Commit = "PrepareAndCommit",
        Against = "CommitFailure",
        CauseKey = "Actors.RefusedPrepare";

    /// <summary>Null if the application lacks the package of transactions.</summary>
    public static readonly Type? ManagerType = Type.GetType($"{Manager}, Orleans.Transactions");

    /// <param name="refused">The record that was not written.</param>
    /// <param name="stored">The record that is stored. Its transactions may have a vote for them, which must not be taken back.</param>
    /// <param name="cause">Why it was not written.</param>
    public static async Task VoteAgainstAsync(object? refused, object? stored, string cause)
    {
        RequestContext.Set(CauseKey, cause);
        var voted = TransactionRecords.PreparedIn(stored).Select(each => each.Id);
        foreach (var (id, timeStamp, manager, state) in TransactionRecords.PreparedIn(refused).ExceptBy(voted, each => each.Id))
            if (manager is not null)
            {
                var vote = ManagerType!.GetMethods().Where(each => each.Name == Vote).MinBy(each => each.GetParameters().Length)!;
                var status = Enum.Parse(vote.GetParameters()[^1].ParameterType, Against);
                // The manager needs the voter only for its diagnostics.
                await ((Task)vote.Invoke(manager.AsReference(ManagerType), [state, id, timeStamp, null, status])!).ConfigureAwait(false);
            }
    }

    /// <inheritdoc/>
    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (context.InterfaceMethod is not { Name: var name } method || method.DeclaringType != ManagerType)
            return context.Invoke();
        if (name == Vote && RequestContext.Get(CauseKey) is string cause)
        {
            // The grain's further calls would carry it.
            RequestContext.Remove(CauseKey);
            if (context.TargetContext.GetComponent<Causes>() is not { } causes)
                context.TargetContext.SetComponent(causes = []);
            causes[TransactionOf(context)] = cause;
        }
        return name == Commit ? CommitAsync(context) : context.Invoke();
    }

    private static async Task CommitAsync(IIncomingGrainCallContext context)
    {
        await context.Invoke().ConfigureAwait(true);
        var causes = context.TargetContext.GetComponent<Causes>();
        if (causes is not null && causes.Remove(TransactionOf(context), out var cause) && $"{context.Result}" == Against)
            throw new ArgumentException($"The transaction was aborted, and has changed nothing. {cause}");
    }

    private static Guid TransactionOf(IIncomingGrainCallContext context) => (Guid)context.Request.GetArgument(1)!;

    private sealed class Causes : Dictionary<Guid, string>;
}
