using System.Globalization;
using System.Text;
using System.Text.Json;
using Actors.Log.KeyValues;
using Actors.Log.Machines;
using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>Shows the items of a map over HTTP: a page of them or, to a caller that accepts events, each change as it happens.</summary>
internal static class MapReads
{
    /// <summary>The media type of server-sent events, as browsers read them with <c>EventSource</c>.</summary>
    public const string Events = "text/event-stream";

    /// <summary>With this header, a caller goes on behind the last event that it has got.</summary>
    public const string LastEventId = "Last-Event-ID";

    private static readonly OperatorJson Json = new(new JsonSerializerOptions(HttpAnswers.Json));

    /// <summary>Whether the caller wants events.</summary>
    public static bool IsWatch(HttpRequest request) => request.GetTypedHeaders().Accept.Any(type => type.MediaType == Events);

    /// <summary>Whether the caller is the <c>EventSource</c> of a browser, which ends permanently at any status but 200. Unlike
    /// <c>fetch</c>, it always forbids caches.</summary>
    public static bool IsEventSource(HttpRequest request) =>
        IsWatch(request)
        && request.GetTypedHeaders().CacheControl is { NoCache: true }
        && request.Headers.UserAgent.ToString().StartsWith("Mozilla/", StringComparison.Ordinal);

    /// <summary>Answers a watch without events, so that a browser asks again in a second.</summary>
    /// <param name="reason">One line, for a person who looks at the answer.</param>
    public static async Task PutOffAsync(HttpContext context, string reason)
    {
        context.Response.StatusCode = StatusCodes.Status200OK;
        BeginEvents(context.Response);
        await context.Response.Body.WriteAsync(Sign(LastOf(context.Request), $" {reason}"));
    }

    /// <summary>Answers with a page of items.</summary>
    /// <param name="prefix">What the keys begin with.</param>
    /// <param name="after">The last key of the page before; null for the first page.</param>
    /// <param name="limit">The most items.</param>
    public static async Task ListAsync(HttpContext context, KeyValueMap map, string prefix, string? after, int limit)
    {
        var page = await map.ListPageAsync(prefix, after, limit, context.RequestAborted);
        var next = page.HasMore
            ? $"{context.Request.PathBase}{context.Request.Path}?prefix={Uri.EscapeDataString(prefix)}"
                + $"&after={Uri.EscapeDataString(page.Items[^1].Key)}&limit={limit}"
            : null;
        context.Response.ContentType = "application/json";
        context.Response.Headers.CacheControl = "no-store";
        // Written as it is made: a page can have many values of 40 KiB.
        await JsonSerializer.SerializeAsync(context.Response.Body, MapList.Of(page, next), Json.MapList, context.RequestAborted);
    }

    /// <summary>Answers with each change as it happens.</summary>
    /// <param name="context">The request. It may name the last event that the caller has got.</param>
    /// <param name="prefix">What the keys begin with.</param>
    /// <param name="stopping">Ends the answer, so that the caller goes on at another node.</param>
    /// <exception cref="ProblemException">The header is malformed.</exception>
    public static async Task WatchAsync(HttpContext context, KeyValueMap map, string prefix, TimeProvider time, CancellationToken stopping)
    {
        var (last, after) = (context.Request.Headers[LastEventId].ToString(), LastOf(context.Request));
        if (last.Length > 0 && after is null)
            throw ProblemException.Malformed($"The header {LastEventId} must be the id of an event, a number; it is '{last}'.");
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, stopping);
        BeginEvents(context.Response);
        KeyValueWatch? watch = null;
        var transaction = new List<byte>();
        try
        {
            await context.WriteAsync(BeginAsync, Together, () => Sign(watch!.Reached), time, end.Token);
        }
        catch (Exception exception)
            when (context.Response.HasStarted && exception is KeyValueHistoryException or VersionPendingException or RegisterException)
        {
            // The caller asks again behind its last event, and that answer can say what is wrong.
        }

        async Task<IAsyncEnumerable<KeyValueChange>> BeginAsync(CancellationToken over) =>
            watch = await map.BeginWatchAsync(prefix, after, over);

        // A caller that has got half of a transaction gets that half again.
        byte[] Together(KeyValueChange change)
        {
            transaction.AddRange(Format(change));
            if (change.HasMore && change.Kind != KeyValueChangeKind.Present)
                return [];
            var all = transaction.ToArray();
            transaction = [];
            return all;
        }
    }

    private static long? LastOf(HttpRequest request) =>
        long.TryParse(request.Headers[LastEventId].ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : null;

    private static void BeginEvents(HttpResponse response)
    {
        response.ContentType = Events;
        response.Headers.CacheControl = "no-store";
        // Otherwise nginx keeps events back until it has some kilobytes of them.
        response.Headers["X-Accel-Buffering"] = "no";
    }

    /// <summary>A comment, which callers ignore; after how many milliseconds a browser asks again if the answer ends; and where it goes on
    /// then. Without that id, a watch of keys that rarely change would fall behind the log.</summary>
    private static byte[] Sign(long? id, string comment = "") => Encoding.UTF8.GetBytes($":{comment}\nretry: 1000\n{IdOf(id)}\n");

    private static string IdOf(long? version) => version is null ? "" : string.Create(CultureInfo.InvariantCulture, $"id: {version}\n");

    /// <summary>Only where a watch can go on has an event an id: behind a whole transaction, and behind all present items.</summary>
    private static byte[] Format(KeyValueChange change) =>
        [
            .. Encoding.ASCII.GetBytes($"{IdOf(change.HasMore ? null : change.Version)}data: "),
            .. JsonSerializer.SerializeToUtf8Bytes(MapChange.Of(change), Json.MapChange),
            .. "\n\n"u8,
        ];
}
