using System.Text.Json;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Server.Data;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>The calls of <see cref="ILiveData"/> on the operator port.</summary>
internal static class DataEndpoints
{
    /// <summary>The largest state in base64, and its names.</summary>
    private const int ChangeBytesMax = (StateLog.StateBytesMax / 3 * 4) + (1024 * 1024);

    /// <summary>Answers a request. Returns false if there is no such call.</summary>
    public static async Task<bool> TryAnswerAsync(StoredData data, HttpContext context, string[] path)
    {
        var (request, end) = (context.Request, context.RequestAborted);
        var (prefix, after) = (request.Query["prefix"].ToString(), (string?)request.Query["after"]);
        var limit = request.ReadQuery<int>("limit", "a number") ?? 100;
        try
        {
            object? answer = (request.Method, path) switch
            {
                ("GET", ["states"]) => StateRows.Of(await data.ListStatesAsync(QueryOf(request), after, limit, Is(request, "bytes"), end)),
                ("POST", ["states", "change"]) => await ChangeAsync(data, context, isDryRun: false),
                ("POST", ["states", "check"]) => await ChangeAsync(data, context, isDryRun: true),
                ("POST", ["states", "revert"]) => await RevertAsync(data, context, isDryRun: false),
                ("POST", ["states", "revert", "check"]) => await RevertAsync(data, context, isDryRun: true),
                ("GET", ["states", "rename"]) => await data.RenameAsync(RenameOf(request), after, isDryRun: true, end),
                ("POST", ["states", "rename"]) => await RenameAsync(data, context, after),
                ("GET", ["registers"]) => RegisterRows.Of(await data.ListRegistersAsync(prefix, after, limit, end)),
                ("GET", ["reminders"]) => await data.ListRemindersAsync(prefix, after, limit, end),
                ("POST", ["reminders", "remove"]) => await RemoveReminderAsync(data, context),
                ("GET", ["usage"]) => await data.GetUsageAsync(Is(request, "recount"), end),
                _ => null,
            };
            if (answer is null)
                return false;
            // Not by way of an array: an export has thousands of large pages.
            context.Response.ContentType = "application/json; charset=utf-8";
            await JsonSerializer.SerializeAsync(context.Response.BodyWriter, answer, HttpAnswers.Json, end);
            return true;
        }
        catch (NotSupportedException exception)
        {
            throw ProblemException.NotFound(exception.Message);
        }
        catch (RefusedException exception)
        {
            throw ProblemException.Malformed(exception.Message, StatusCodes.Status409Conflict);
        }
        catch (RegisterException exception)
        {
            throw ProblemException.Of(exception, HttpMethods.IsGet(request.Method) ? "Try again." : "The change may still take effect.")!;
        }
    }

    private static StateQuery QueryOf(HttpRequest request) =>
        new()
        {
            Prefix = request.Query["prefix"].ToString(),
            State = request.Query["state"],
            Storage = request.Query["storage"],
            IsExact = Is(request, "exact"),
        };

    private static async Task<StateChangeResult> ChangeAsync(StoredData data, HttpContext context, bool isDryRun)
    {
        var row = JsonSerializer.Deserialize(await context.ReadBodyAsync(ChangeBytesMax), OperatorJson.Default.StateRow)
            ?? throw ProblemException.Malformed("The body must describe a state.");
        var change = new StateChange(row.ToId(), row.Bytes?.ToArray(), row.ETag, isDryRun)
        {
            MayHaveMore = Is(context.Request, "mayHaveMore"),
        };
        var subject = $"{(change.Bytes is null ? "clear" : "set")} {change.Id}";
        context.Features.Set(new AuditSubject(subject));
        // A change goes on when its caller leaves, and the audit log must have its end.
        var result = await data.ChangeStateAsync(change, CancellationToken.None);
        context.Features.Set(new AuditSubject($"{subject}: {result.Outcome.ToString().ToLowerInvariant()}"));
        return result;
    }

    private static async Task<StateChangeResult[]> RevertAsync(StoredData data, HttpContext context, bool isDryRun)
    {
        var rows = JsonSerializer.Deserialize(await context.ReadBodyAsync(ChangeBytesMax), OperatorJson.Default.StateRows)?.States;
        if (rows is not { Count: > 0 and <= RevertPlan.BatchMax } || rows.Any(row => row is null))
            throw ProblemException.Malformed($"The body must have 1 to {RevertPlan.BatchMax} 'states'.");
        var changes = rows.Select(row => new StateChange(row.ToId(), row.Bytes?.ToArray(), row.ETag)).ToList();
        var subject = $"revert from {changes[0].Id} to {changes[^1].Id}";
        context.Features.Set(new AuditSubject(subject));
        var results = await data.RevertAsync(changes, isDryRun, CancellationToken.None);
        var counts = results.CountBy(result => result.Outcome).Select(count => $"{count.Key} {count.Value}".ToLowerInvariant());
        context.Features.Set(new AuditSubject($"{subject}: {string.Join(", ", counts)}"));
        return results;
    }

    private static TypeRename RenameOf(HttpRequest request) =>
        new(request.Query["from"].ToString(), request.Query["to"].ToString())
        {
            Overwrites = Is(request, "overwrite"),
            IgnoresTransactions = Is(request, "ignoreTransactions"),
            FromState = request.Query["fromState"],
            ToState = request.Query["toState"],
        };

    private static async Task<RenameStep> RenameAsync(StoredData data, HttpContext context, string? after)
    {
        var rename = RenameOf(context.Request);
        var subject = $"rename '{rename.From}' to '{rename.To}'";
        context.Features.Set(new AuditSubject(subject));
        var step = await data.RenameAsync(rename, after, isDryRun: false, CancellationToken.None);
        context.Features.Set(
            new AuditSubject(
                $"{subject}: states {step.States}, overwritten {step.Overwritten}, reminders {step.Reminders}, fences {step.Fences}"
            )
        );
        return step;
    }

    private static Task<bool> RemoveReminderAsync(StoredData data, HttpContext context)
    {
        var (grain, name) = (context.Request.Query["grain"].ToString(), context.Request.Query["name"].ToString());
        context.Features.Set(new AuditSubject($"remove reminder '{name}' of {grain}"));
        return data.RemoveReminderAsync(grain, name, context.RequestAborted);
    }

    private static bool Is(HttpRequest request, string name) => request.ReadQuery<bool>(name, "true or false") ?? false;
}

/// <summary>What a request changes, if its path does not tell: see <see cref="AuditLine.Subject"/>.</summary>
internal sealed record AuditSubject(string Text);
