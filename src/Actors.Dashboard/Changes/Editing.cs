using System.Text;
using Actors.Dashboard.Pages;
using Actors.Dashboard.Values;
using Actors.Dashboard.Visits;
using Actors.Operations;
using Microsoft.AspNetCore.Http;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace Actors.Dashboard.Changes;

/// <summary>Changes the application's data, and answers with the page that has asked.</summary>
internal static class Editing
{
    private const string WasActive = " The grain was active: it was asked to deactivate, and may answer with the old state until then.";

    /// <summary>Sets or clears a state, if it still has the version that was shown.</summary>
    public static async Task<IResult> ChangeStateAsync(Visit visit, IFormCollection form, OperationTarget silo)
    {
        var action = $"{form["action"]}";
        if (visit.StateId() is not { } id || action is not ("set" or "clear"))
            return TypedResults.BadRequest();
        var (text, etag) = (action == "set" ? $"{form["text"]}" : null, $"{form["etag"]}" is { Length: > 0 } shown ? shown : null);
        if (text is not null && JsonText.ProblemOf(Encoding.UTF8.GetBytes(text)) is { } mistake)
            return await ShowAsync<GrainStatePage>(visit, new(Status422UnprocessableEntity, $"Nothing was written. {mistake}", text, etag));
        var change = new StateChange(id, text is null ? null : JsonBytes.Compact(Encoding.UTF8.GetBytes(text)), etag);
        var (result, problem) = await ChangeAsync(visit, ended => silo.ChangeStateAsync(change, ended));
        var edit = result is null ? Unknown(problem) : EditOf(result);
        return await ShowAsync<GrainStatePage>(visit, edit.IsDone ? edit : edit with { Text = text, ETag = etag });
    }

    /// <summary>The names in the form are percent-encoded: a browser would change their line breaks.</summary>
    public static async Task<IResult> RemoveReminderAsync(Visit visit, IFormCollection form, OperationTarget silo)
    {
        var (grain, name) = (Uri.UnescapeDataString($"{form["grain"]}"), Uri.UnescapeDataString($"{form["name"]}"));
        if (!GrainId.TryParse(grain, out _))
            return TypedResults.BadRequest();
        var (isRemoved, problem) = await ChangeAsync(visit, ended => silo.RemoveReminderAsync(grain, name, ended));
        var what = $"reminder '{name}' of {grain}";
        var edit =
            problem is not null ? Unknown(problem)
            : isRemoved ? new(Status200OK, $"The {what} is removed.")
            : new(Status409Conflict, $"Nothing was changed: the {what} was removed before.");
        return await ShowAsync<RemindersPage>(visit, edit);
    }

    /// <summary>A visitor that leaves does not end the change, so the audit log has its outcome.</summary>
    private static Task<(T? Answer, string? Problem)> ChangeAsync<T>(Visit visit, Func<CancellationToken, Task<T>> change) =>
        visit.Sources.AskAsync(change, Sources.LongTimeout, CancellationToken.None);

    private static Edit EditOf(StateChangeResult result)
    {
        var notes = $"{(result.WasActive ? WasActive : "")} {result.Warning}".TrimEnd();
        var check = result.CheckedAs is null ? " No silo knows its class, so it was not checked." : "";
        return result.Outcome switch
        {
            StateChangeOutcome.Unchanged => new(Status200OK, "The state is already as you asked. Nothing was changed."),
            StateChangeOutcome.Created or StateChangeOutcome.Replaced => new(Status200OK, $"The state is written.{check}{notes}"),
            StateChangeOutcome.Cleared => new(Status200OK, $"The state is cleared.{notes}"),
            StateChangeOutcome.Conflict => new(
                Status409Conflict,
                "Nothing was written: the state has changed since it was shown. Check its present version below before you try again."
            ),
            _ => new(Status422UnprocessableEntity, result.Refusal ?? "Nothing was written."),
        };
    }

    private static Edit Unknown(string? problem) =>
        new(Status503ServiceUnavailable, $"{problem} The change may still take effect. It is safe to repeat it.");

    private static Task<IResult> ShowAsync<TPage>(Visit visit, Edit edit)
        where TPage : DashboardPage => visit.ShowAsync<TPage>(edit.Status, new() { [nameof(Edit)] = edit });
}
