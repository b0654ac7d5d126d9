using Actors.Server.Feeds;
using Actors.Server.Http;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>Lets operators list and steer the feeds of state.</summary>
internal static class FeedEndpoints
{
    /// <returns>Whether there is such a call.</returns>
    public static async Task<bool> TryAnswerAsync(StateFeeds feeds, HttpContext context, string[] path)
    {
        var end = context.RequestAborted;
        var answer = (context.Request.Method, path) switch
        {
            ("GET", []) => ShowAsync(feeds.ListAsync(end)),
            ("GET", [var name, "progress"]) when uint.TryParse(context.Request.Query["waited"], out var seconds) => ShowAsync(
                feeds.AwaitAsync(name, TimeSpan.FromSeconds(seconds), end)
            ),
            ("POST", [var name, "pause"]) => AcceptAsync(feeds.PauseAsync(name, end)),
            ("POST", [var name, "resume"]) => AcceptAsync(feeds.ResumeAsync(name, end)),
            ("POST", [var name, "rebuild"]) => AcceptAsync(feeds.RebuildAsync(name, end)),
            ("POST", [var name, "remove"]) => AcceptAsync(feeds.RemoveAsync(name, end)),
            _ => null,
        };
        try
        {
            await (answer ?? Task.CompletedTask);
            return answer is not null;
        }
        catch (InvalidOperationException exception)
        {
            throw ProblemException.Malformed(exception.Message, StatusCodes.Status409Conflict);
        }
        catch (ArgumentException exception)
        {
            throw ProblemException.NotFound(exception.Message);
        }

        async Task ShowAsync<T>(Task<T> asked) => await context.WriteJsonAsync(await asked);

        async Task AcceptAsync(Task change)
        {
            await change;
            context.Response.StatusCode = StatusCodes.Status202Accepted;
        }
    }
}
