using Actors.Dashboard.Values;
using Microsoft.AspNetCore.Http;

namespace Actors.Dashboard.Visits;

/// <summary>The state that the query of a request names.</summary>
internal static class ShownState
{
    public const string NoId = "This address names no state. It needs grain, such as cart/42, state and storage.";

    /// <summary>Null if the query names none.</summary>
    public static GrainStateId? StateId(this Visit visit) =>
        GrainId.TryParse(visit["grain"], out var grain) && visit["state"] is { } state
            ? new GrainStateId(grain, state, visit["storage"] ?? "Default")
            : null;

    /// <summary>Reads the state; neither an answer nor a problem if it does not exist.</summary>
    public static Task<(StoredState? Answer, string? Problem)> ReadStateAsync(this Visit visit)
    {
        return visit.ReadAsync(async ended =>
        {
            var query = StateQuery.Of(visit.StateId() ?? throw new InvalidDataException(NoId));
            var page = new StatePage([], null);
            do page = await visit.Data.ListStatesAsync(query, page.Next, 1, withBytes: true, ended);
            while (page is { States.Count: 0, Next: not null });
            return page.States is [var state] ? state : null;
        });
    }

    /// <summary>Answers with the stored bytes, as a file that no browser shows.</summary>
    public static async Task<IResult> DownloadAsync(Visit visit)
    {
        var (state, problem) = await visit.ReadStateAsync();
        if (state?.Bytes is not { } bytes)
            return TypedResults.Text(
                problem ?? "The state does not exist, or is damaged.",
                statusCode: visit.StateId() is null || problem is null
                    ? StatusCodes.Status404NotFound
                    : StatusCodes.Status503ServiceUnavailable
            );
        var name = string.Concat($"{state.Id.Grain}-{state.Id.State}".Take(100).Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-'));
        return TypedResults.Bytes(bytes, "application/octet-stream", $"{name}.{(JsonText.ProblemOf(bytes.Span) is null ? "json" : "bin")}");
    }
}
