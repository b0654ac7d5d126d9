using System.ComponentModel;
using Actors.Log.KeyValues;
using Actors.Operations;
using Actors.Protocol.Log;
using Actors.Server.Operator;
using Actors.Silo.Http.Headers;
using Actors.Silo.Http.Login;
using Actors.Silo.Http.Problems;
using Actors.Silo.Http.Registers;
using Actors.Silo.Http.Values;

namespace Actors.Silo.Http.KeyValues;

/// <summary>A map whose values can change. A change can depend on the version that the caller has seen.</summary>
internal static class KeyValueEndpoints
{
    private const string Advice =
        "The change may still take effect: ask again with the same Idempotency-Key. If you sent none, look with GET before you repeat it.";
    private const string Condition = "\"42\"",
        ChangeId = "6f1b1f0e-4f3a-4c55-9f0e-3a1d2c4b5a69";
    private const int LimitMax = 1000;

    public static void MapKeyValues(this IEndpointRouteBuilder routes)
    {
        var items = routes
            .MapGroup("/kv")
            .WithTags("Key-value map")
            .WithKey("1 to 512 characters, percent-encoded; '/' and %2F are the same, and %00 cannot be sent.", "config/limits")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);
        items
            .MapGet("", ListAsync)
            .For(CallerRole.Reader)
            .WithSummary("Lists keys and their values, or tells each change of them")
            .WithDescription(
                "Linearizable. All items of a page are of one version of the map, in ordinal order of their keys; next is the address of "
                    + "the next page. With 'Accept: text/event-stream' the answer does not end: it has an event for each item that is "
                    + "present, and then one for each change. An event has an id where a watch can go on, that is, behind the last change "
                    + "of a transaction. A comment with the present id follows every 15 s without an event."
            )
            .WithHeader(MapReads.LastEventId, "For events: go on behind this one. If that is no longer possible: too-old (410).", "57")
            .Produces<MapList>()
            .ProducesProblem(StatusCodes.Status410Gone);
        items.MapTransactions();
        items
            .MapGet("/{key}", FindAsync)
            .For(CallerRole.Reader)
            .WithSummary("Shows the value of a key")
            .WithDescription("Linearizable. The ETag is the version.")
            .WithReadConditions()
            .WithValue(StatusCodes.Status200OK, "The value.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        items
            .MapPut("/{key}", SetAsync)
            .For(CallerRole.Writer)
            .WithSummary("Sets the value of a key")
            .WithDescription("At most 40 KiB. Linearizable, and done once for an Idempotency-Key.")
            .WithRetryAdvice(Advice)
            .WithHeader("If-Match", "Only if the value has this ETag: one, and not *.", Condition)
            .WithHeader("If-None-Match", "* sets it only if there is none.", "*")
            .WithHeader(MapEndpoints.ExpiresAfter, "Removes it after so many seconds, unless it is set again. Default: never.", "30")
            .WithHeader("Idempotency-Key", "Names the change: a retry with it is the same change. Default: a new one.", ChangeId, "uuid")
            .WithAnyBody()
            .Produces(StatusCodes.Status201Created)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status412PreconditionFailed)
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity)
            .ProducesProblem(StatusCodes.Status507InsufficientStorage);
        items
            .MapDelete("/{key}", RemoveAsync)
            .For(CallerRole.Writer)
            .WithSummary("Removes a key and its value")
            .WithDescription("Linearizable, and done once for an Idempotency-Key.")
            .WithRetryAdvice(Advice)
            .WithHeader("If-Match", "Only if the value has this ETag: one, or * for any.", Condition)
            .WithHeader("Idempotency-Key", "Names the change: a retry with it is the same change. Default: a new one.", ChangeId, "uuid")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status412PreconditionFailed)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity);
    }

    private static Task ListAsync(
        HttpContext context,
        KeyValueMap map,
        TimeProvider time,
        IHostApplicationLifetime lifetime,
        [Description("What the keys begin with. Default: all keys.")] string prefix = "",
        [Description("For a list: the last key of the page before.")] string? after = null,
        [Description("For a list: the most items, 1 to 1000.")] int limit = 100
    ) =>
        MapReads.IsWatch(context.Request) ? MapReads.WatchAsync(context, map, prefix, time, lifetime.ApplicationStopping)
        : limit is >= 1 and <= LimitMax ? MapReads.ListAsync(context, map, prefix, after, limit)
        : throw OperatorException.Malformed($"limit is a number from 1 to {LimitMax}; it is {limit}.");

    private static async Task<IResult> FindAsync(string key, KeyValueMap map, HttpRequest request, CancellationToken cancellationToken)
    {
        var conditions = Conditions.Of(request);
        return await map.GetAsync(Known(key), cancellationToken) is { } item
            ? ValueResult.Of(conditions, KeyValueConditions.ETagOf(item.Version), item.ContentType, item.Value)
            : throw NotFound(key);
    }

    private static async Task<IResult> SetAsync(string key, KeyValueMap map, HttpRequest request, CancellationToken cancellationToken)
    {
        var conditions = Conditions.Of(request);
        var (ifVersion, ifAbsent) = (KeyValueConditions.VersionOfSet(conditions), KeyValueConditions.IsIfAbsent(conditions));
        var expiresAfter = MapEndpoints.ExpiryOf(request);
        var (value, contentType) = await KeyValueRequest.ReadValueAsync(request);
        key = Known(key);
        var id = await IdOfAsync(map, request, cancellationToken);
        var condition = new MapCondition(ifVersion, ifAbsent);
        if (!condition.CanHold)
            throw Conditions.Failed("No value has an ETag and is absent at the same time: send one of the two conditions.");
        var result = Done(await map.SetAsync(key, value, contentType, condition, expiresAfter, id, cancellationToken));
        request.HttpContext.Response.Headers.ETag = KeyValueConditions.ETagOf(result.Version!.Value);
        return result.Existed ? TypedResults.NoContent() : TypedResults.Created((string?)null);
    }

    private static async Task<IResult> RemoveAsync(string key, KeyValueMap map, HttpRequest request, CancellationToken cancellationToken)
    {
        var ifVersion = KeyValueConditions.VersionOfRemoval(Conditions.Of(request));
        key = Known(key);
        var id = await IdOfAsync(map, request, cancellationToken);
        return Done(await map.RemoveAsync(key, ifVersion, id, cancellationToken)).Existed ? TypedResults.NoContent() : throw NotFound(key);
    }

    private static Task<EntryId> IdOfAsync(KeyValueMap map, HttpRequest request, CancellationToken cancellationToken) =>
        map.NewIdAsync(RegisterRequest.IdempotencyKey(request.Headers["Idempotency-Key"]).Value, cancellationToken);

    private static KeyValueResult Done(KeyValueResult result) =>
        result.Done
            ? result
            : throw Conditions.Failed(
                result.Version is { } version
                    ? $"The value has the ETag {KeyValueConditions.ETagOf(version)} now. GET shows it."
                    : "There is no value."
            );

    private static string Known(string? key) =>
        key is { Length: >= 1 and <= KeyValueMap.KeyMax }
            ? key
            : throw new ProblemException(
                StatusCodes.Status400BadRequest,
                ProblemTypes.MalformedKey,
                "The key is malformed",
                $"A key has 1 to {KeyValueMap.KeyMax} characters."
            );

    private static ProblemException NotFound(string key) =>
        new(StatusCodes.Status404NotFound, ProblemTypes.KeyNotFound, "There is no value", $"'{key}' is not in the map. PUT sets it.");
}
