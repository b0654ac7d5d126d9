using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Operations;

/// <summary>Lists and corrects what an application has stored.</summary>
internal sealed partial class OperatorClient : ILiveData
{
    /// <inheritdoc/>
    public async Task<StatePage> ListStatesAsync(
        StateQuery query,
        string? after,
        int limit,
        bool withBytes,
        CancellationToken cancellationToken
    )
    {
        var path =
            PageOf("states", query.Prefix, after, limit)
            + $"{Parameter("state", query.State)}{Parameter("storage", query.Storage)}&exact={query.IsExact}&bytes={withBytes}";
        return (await AskAsync(HttpMethod.Get, path, null, OperatorJson.Default.StateRows, cancellationToken)).ToPage();
    }

    /// <inheritdoc/>
    public Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken) =>
        AskAsync(HttpMethod.Get, $"usage?recount={recount}", null, OperatorJson.Default.Usage, cancellationToken);

    /// <inheritdoc/>
    public async Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken)
    {
        var path = PageOf("registers", prefix, after, limit);
        return (await AskAsync(HttpMethod.Get, path, null, OperatorJson.Default.RegisterRows, cancellationToken)).ToPage();
    }

    /// <inheritdoc/>
    public Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken cancellationToken) =>
        AskAsync(HttpMethod.Get, PageOf("reminders", prefix, after, limit), null, OperatorJson.Default.ReminderPage, cancellationToken);

    /// <inheritdoc/>
    public Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken cancellationToken) =>
        AskAsync(
            HttpMethod.Post,
            $"reminders/remove?grain={Uri.EscapeDataString(grain)}{Parameter("name", name)}",
            null,
            OperatorJson.Default.Boolean,
            cancellationToken
        );

    /// <inheritdoc/>
    public Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken cancellationToken) =>
        AskAsync(
            HttpMethod.Post,
            $"states/{(change.IsDryRun ? "check" : "change")}?mayHaveMore={change.MayHaveMore}",
            JsonContent.Create(StateRow.Of(change), OperatorJson.Default.StateRow),
            OperatorJson.Default.StateChangeResult,
            cancellationToken
        );

    /// <inheritdoc/>
    public Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun, CancellationToken cancellationToken) =>
        AskAsync(
            HttpMethod.Post,
            isDryRun ? "states/revert/check" : "states/revert",
            JsonContent.Create(new StateRows([.. changes.Select(StateRow.Of)], null, 0), OperatorJson.Default.StateRows),
            OperatorJson.Default.StateChangeResultArray,
            cancellationToken
        );

    /// <inheritdoc/>
    public Task<RenameStep> RenameAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken cancellationToken) =>
        AskAsync(
            isDryRun ? HttpMethod.Get : HttpMethod.Post,
            $"states/rename?overwrite={rename.Overwrites}&ignoreTransactions={rename.IgnoresTransactions}"
                + $"{Parameter("from", rename.From)}{Parameter("to", rename.To)}{Parameter("after", after)}"
                + $"{Parameter("fromState", rename.FromState)}{Parameter("toState", rename.ToState)}",
            null,
            OperatorJson.Default.RenameStep,
            cancellationToken
        );

    private static string PageOf(string list, string prefix, string? after, int limit) =>
        $"{list}?limit={limit}{Parameter("prefix", prefix)}{Parameter("after", after)}";

    private static string Parameter(string name, string? value) => value is null ? "" : $"&{name}={Uri.EscapeDataString(value)}";

    /// <summary>Tells the failures after which another node or a later attempt may help from the others.</summary>
    private async Task<T> AskAsync<T>(
        HttpMethod method,
        string path,
        HttpContent? content,
        JsonTypeInfo<T> type,
        CancellationToken cancellationToken
    )
    {
        using var answer = await SendAsync(method, path, content, cancellationToken);
        if (answer.IsSuccessStatusCode)
            return await ReadAsync(answer, type, cancellationToken);
        var problem = await ProblemOf(answer, cancellationToken);
        throw (answer.StatusCode, (await HttpProblem.OfAsync(answer.Content, cancellationToken)).Type) switch
        {
            (HttpStatusCode.GatewayTimeout, _) => new UnknownOutcomeException(problem),
            (_, "no-quorum") => new NoQuorumException(problem),
            (HttpStatusCode.ServiceUnavailable, _) => new UnreachableException(problem) as Exception,
            _ => new RefusedException(problem),
        };
    }
}
