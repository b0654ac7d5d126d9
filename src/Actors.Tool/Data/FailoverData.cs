using Actors.Operations;

namespace Actors.Tool;

/// <summary>The data of a cluster through any of its nodes. Calls stay with one node until it fails, and then go on at the next.</summary>
/// <param name="nodes">Finds the nodes.</param>
/// <param name="timeout">How long a call is repeated after its first failure.</param>
internal sealed class FailoverData(Lazy<Task<IReadOnlyList<ILiveData>>> nodes, TimeSpan timeout, TimeProvider time) : ILiveData
{
    private static readonly TimeSpan RoundDelay = TimeSpan.FromMilliseconds(200);

    private int _turn;

    public Task<StatePage> ListStatesAsync(StateQuery query, string? after, int limit, bool withBytes, CancellationToken token) =>
        AskAsync((node, _) => node.ListStatesAsync(query, after, limit, withBytes, token), token);

    public Task<Usage> GetUsageAsync(bool recount, CancellationToken token) =>
        AskAsync((node, _) => node.GetUsageAsync(recount, token), token);

    public Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken token) =>
        AskAsync((node, _) => node.ListRegistersAsync(prefix, after, limit, token), token);

    public Task<GrainClass[]> ListClassesAsync(CancellationToken token) => AskAsync((node, _) => node.ListClassesAsync(token), token);

    public Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken token) =>
        AskAsync((node, _) => node.ListRemindersAsync(prefix, after, limit, token), token);

    /// <summary>If the reminder is gone after an attempt without an answer, that attempt may have removed it.</summary>
    public Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken token) =>
        ChangeAsync(async (node, isRepeated) => await node.RemoveReminderAsync(grain, name, token) || isRepeated, token);

    public async Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken token)
    {
        if (change.IsDryRun)
            return await AskAsync((node, _) => node.ChangeStateAsync(change, token), token);
        var (result, isRepeated) = await ChangeAsync(async (node, again) => (await node.ChangeStateAsync(change, token), again), token);
        return isRepeated ? AfterRetry(change, result) : result;
    }

    public async Task<StateChangeResult[]> ImportAsync(IReadOnlyList<StateChange> changes, CancellationToken token)
    {
        if (changes[0].IsDryRun)
            return await AskAsync((node, _) => node.ImportAsync(changes, token), token);
        var (results, isRepeated) = await ChangeAsync(async (node, again) => (await node.ImportAsync(changes, token), again), token);
        return isRepeated ? [.. changes.Zip(results, AfterRetry)] : results;
    }

    /// <summary>If a state has its new value after an attempt without an answer, that attempt may have written it.</summary>
    public async Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun, CancellationToken token)
    {
        var (results, isRepeated) = await AskAsync(async (node, again) => (await node.RevertAsync(changes, isDryRun, token), again), token);
        for (var at = 0; isRepeated && at < results.Length; at++)
            if (results[at].Outcome is StateChangeOutcome.Unchanged)
                results[at] = results[at] with { Outcome = changes[at].Effect };
        return results;
    }

    public Task<RenameStep> RenameAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken token) =>
        AskAsync((node, _) => node.RenameAsync(rename, after, isDryRun, token), token);

    private static StateChangeResult AfterRetry(StateChange change, StateChangeResult result) =>
        result.Outcome switch
        {
            StateChangeOutcome.Conflict or StateChangeOutcome.Refused => throw new UnknownOutcomeException(
                $"A change of the {change.Id} got no answer, and may have been made. The retry was refused: {result.Refusal}"
            ),
            StateChangeOutcome.Unchanged when result.ETag != change.ETag => result with { Outcome = change.Effect },
            _ => result,
        };

    private async Task<T> ChangeAsync<T>(Func<ILiveData, bool, Task<T>> call, CancellationToken cancellationToken)
    {
        // If no node is found, nothing was sent.
        await nodes.Value;
        try
        {
            return await AskAsync(call, cancellationToken);
        }
        catch (UnreachableException exception)
        {
            throw new UnknownOutcomeException(exception.Message, "The change may have been made.", exception);
        }
    }

    /// <param name="call">Gets a node, and whether an earlier attempt has failed.</param>
    private async Task<T> AskAsync<T>(Func<ILiveData, bool, Task<T>> call, CancellationToken cancellationToken)
    {
        var all = await nodes.Value;
        var (turn, firstFailure, told) = (Volatile.Read(ref _turn), (long?)null, (RegisterException?)null);
        for (var asked = 1; ; asked++, turn = (turn + 1) % all.Count)
        {
            try
            {
                var answer = await call(all[turn], asked > 1);
                if (asked > 1)
                    Volatile.Write(ref _turn, turn);
                return answer;
            }
            catch (Exception exception) when (exception is UnreachableException or RegisterException)
            {
                // A node that misses its quorum tells more than one that is down.
                told = exception as RegisterException ?? told;
                firstFailure ??= time.GetTimestamp();
                if (asked >= all.Count && time.GetElapsedTime(firstFailure.Value) >= timeout)
                    throw told ?? exception;
            }
            if (asked % all.Count == 0)
                await Task.Delay(RoundDelay, time, cancellationToken);
        }
    }
}
