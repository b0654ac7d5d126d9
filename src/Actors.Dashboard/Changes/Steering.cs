using System.Globalization;
using Actors.Dashboard.Visits;
using Actors.Server.Features;
using Actors.Server.Streaming;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Dashboard.Changes;

/// <summary>The buttons of pages that refresh themselves. Each leads back to its page.</summary>
internal static class Steering
{
    private const string Advice = "The action may still take effect: check the page before you retry.";

    /// <summary>Runs, pauses, resumes or removes a schedule, or cancels an occurrence.</summary>
    public static Task<IResult> SteerScheduleAsync(Visit visit, IFormCollection form)
    {
        var (name, action) = ($"{form["name"]}", $"{form["action"]}");
        return SteerAsync(
            visit,
            visit.Services.GetService<IClusterSchedules>() is not { } schedules
                ? null
                : action switch
                {
                    "run" => ended => schedules.RunAsync(name, ended),
                    "cancel" when DateTimeOffset.TryParse(form["planned"], CultureInfo.InvariantCulture, out var planned) => ended =>
                        schedules.CancelAsync(name, planned, ended),
                    "pause" => ended => schedules.PauseAsync(name, ended),
                    "resume" => ended => schedules.ResumeAsync(name, ended),
                    "remove" => ended => schedules.RemoveAsync(name, ended),
                    _ => null,
                },
            action switch
            {
                "remove" => $"a running silo has schedule '{name}', or it was removed before.",
                "cancel" => "the occurrence has its result already.",
                _ => $"the cluster does not know schedule '{name}' yet, or too many of its occurrences wait.",
            }
        );
    }

    /// <summary>Sends events again that a subscription did not take, or removes them.</summary>
    public static Task<IResult> SteerFailureAsync(Visit visit, IFormCollection form) =>
        SteerAsync(
            visit,
            visit.Services.GetService<IClusterFailures>()?.Find($"{form["provider"]}", $"{form["id"]}", $"{form["action"]}"),
            "these events were already resent or removed."
        );

    /// <summary>Begins a count of all rows.</summary>
    public static async Task<IResult> CountAsync(Visit visit, IFormCollection form) =>
        await visit.ReadAsync(ended => visit.Data.GetUsageAsync(recount: true, ended)) is (_, { } problem) ? Unknown(problem) : Back(visit);

    /// <param name="visit">The request.</param>
    /// <param name="steer">Does what the form asks; null if the form makes no sense.</param>
    /// <param name="why">Why nothing was changed, if so.</param>
    private static async Task<IResult> SteerAsync(Visit visit, Func<CancellationToken, Task<bool>>? steer, string why)
    {
        if (steer is null)
            return TypedResults.BadRequest();
        var (done, problem) = await visit.AskAsync(steer);
        return problem is not null ? Unknown(problem)
            : done ? Back(visit)
            : TypedResults.Text($"Nothing was changed: {why}", statusCode: StatusCodes.Status409Conflict);
    }

    private static IResult Back(Visit visit) => TypedResults.LocalRedirect($"~{visit.Context.Request.Path}");

    private static IResult Unknown(string problem) =>
        TypedResults.Text($"{problem} {Advice}", statusCode: StatusCodes.Status503ServiceUnavailable);
}
