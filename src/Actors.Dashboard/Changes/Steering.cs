using Actors.Dashboard.Visits;
using Actors.Operations;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Http;

namespace Actors.Dashboard.Changes;

/// <summary>The buttons of pages that refresh themselves. Each leads back to its page.</summary>
internal static class Steering
{
    /// <summary>Carries out the change that the form names: the route begins with the page, and ends with the action.</summary>
    public static async Task<IResult> SteerAsync(Visit visit, IFormCollection form, OperationTarget silo)
    {
        var operation = SiloTarget.Operations.FirstOrDefault(each =>
            each.IsAudited
            && $"{each.Path}".Split('/') is [var page, .., var action]
            && page == visit.Part.Trim('/')
            && action == form["action"]
        );
        if (operation is null || !operation.Fields.All(field => field.Accepts(form[field.Name])))
            return TypedResults.BadRequest();
        var request = await RequestBinding.ReadAsync(visit.Context, operation, field => form[field.Name]);
        return Back(visit, await visit.AskAsync(ended => silo.InvokeAsync(new(operation, request, ended))));
    }

    /// <summary>Begins a count of all rows.</summary>
    public static async Task<IResult> CountAsync(Visit visit, IFormCollection form, OperationTarget silo) =>
        Back(visit, await visit.ReadAsync(ended => silo.GetUsageAsync(recount: true, ended)));

    private static IResult Back(Visit visit, (object? Result, string? Problem) answer) =>
        answer switch
        {
            (_, { } problem) => TypedResults.Text(
                $"{problem} The action may still take effect: check the page before you retry.",
                statusCode: StatusCodes.Status503ServiceUnavailable
            ),
            (Refusal refusal, _) => TypedResults.Text($"Nothing was changed. {refusal.Reason}", statusCode: StatusCodes.Status409Conflict),
            _ => TypedResults.LocalRedirect($"~{visit.Context.Request.Path}"),
        };
}
