using Actors.Log.KeyValues;
using Actors.Operations;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>The calls on a map, whose values can change. A change can depend on the version that the caller has seen.</summary>
internal static class MapHandlers
{
    private const int LimitDefault = 100;

    /// <summary>Answers with a page of items or, if the caller accepts events, with each change as it happens.</summary>
    /// <param name="limitMax">The most items of a page that this port allows.</param>
    /// <param name="stopping">Ends a watch, so that the caller goes on at another node.</param>
    public static Task ListAsync(HttpContext context, KeyValueMap map, int limitMax, TimeProvider time, CancellationToken stopping)
    {
        var (request, expected) = (context.Request, $"a number from 1 to {limitMax}");
        var prefix = request.Query["prefix"].ToString();
        if (MapReads.IsWatch(request))
            return MapReads.WatchAsync(context, map, prefix, time, stopping);
        var limit = request.ReadQuery<int>("limit", expected) ?? LimitDefault;
        return limit >= 1 && limit <= limitMax
            ? MapReads.ListAsync(context, map, prefix, request.Query["after"], limit)
            : throw ProblemException.Malformed($"limit must be {expected}; it is {limit}.");
    }

    /// <summary>Answers with the value of a key.</summary>
    public static async Task FindAsync(HttpContext context, KeyValueMap map, string key)
    {
        var conditions = Conditions.Of(context.Request);
        var item = await map.GetAsync(Known(key), context.RequestAborted) ?? throw NotFound(key);
        var etag = MapConditions.ETagOf(item.Version);
        await context.WriteValueAsync(conditions.StatusOfRead(etag), etag, item.ContentType, item.Value);
    }

    /// <summary>Makes the body the value of a key: 201 if it had none.</summary>
    public static async Task SetAsync(HttpContext context, KeyValueMap map, string key)
    {
        var (request, aborted) = (context.Request, context.RequestAborted);
        var conditions = Conditions.Of(request);
        var condition = new MapCondition(MapConditions.VersionOfSet(conditions), MapConditions.IsIfAbsent(conditions));
        var expiresAfter = request.ReadExpiry();
        var (value, contentType) = (await context.ReadBodyAsync(KeyValueMap.ValueBytesMax), request.ReadContentType());
        (key, var id) = (Known(key), request.ReadId().Value);
        if (!condition.CanHold)
            throw Conditions.Failed("If-Match and If-None-Match cannot be combined. Send only one of these headers.");
        var result = await map.SetAsync(key, value, contentType, condition, expiresAfter, await map.NewIdAsync(id, aborted), aborted);
        context.Response.StatusCode = Done(context, result).Existed ? StatusCodes.Status204NoContent : StatusCodes.Status201Created;
    }

    /// <summary>Removes a key and its value.</summary>
    public static async Task RemoveAsync(HttpContext context, KeyValueMap map, string key)
    {
        var (request, aborted) = (context.Request, context.RequestAborted);
        var version = MapConditions.VersionOfRemoval(Conditions.Of(request));
        var result = await map.RemoveAsync(Known(key), version, await map.NewIdAsync(request.ReadId().Value, aborted), aborted);
        context.Response.StatusCode = Done(context, result).Existed ? StatusCodes.Status204NoContent : throw NotFound(key);
    }

    /// <summary>Changes several keys together.</summary>
    /// <param name="requireWritable">Throws if the caller may not change a key.</param>
    public static async Task TransactAsync(HttpContext context, KeyValueMap map, Action<string> requireWritable)
    {
        var (transaction, aborted) = (await context.ReadJsonAsync<TransactionRequest>(), context.RequestAborted);
        // The map refuses a change without a key.
        foreach (var key in transaction.Keys)
            requireWritable(key ?? "");
        try
        {
            var result = await map.TransactAsync(transaction.Build, await map.NewIdAsync(context.Request.ReadId().Value, aborted), aborted);
            await context.WriteJsonAsync(TransactionModel.Of(transaction, result));
        }
        catch (ArgumentException exception)
        {
            throw TransactionRequest.Wrong(
                "The transaction",
                exception.Message.Replace($" (Parameter '{exception.ParamName}')", "", StringComparison.Ordinal)
            );
        }
    }

    /// <summary>Gives the answer the ETag of the present value, also if the condition has failed: the command line shows it.</summary>
    private static KeyValueResult Done(HttpContext context, KeyValueResult result)
    {
        var etag = result.Version is { } version ? MapConditions.ETagOf(version) : null;
        context.Response.Headers.ETag = etag;
        return result.Done ? result : throw Conditions.FailedAt(etag);
    }

    private static string Known(string key) =>
        key.Length is >= 1 and <= KeyValueMap.KeyMax
            ? key
            : throw ProblemException.MalformedKey($"A key must have 1 to {KeyValueMap.KeyMax} characters.");

    private static ProblemException NotFound(string key) =>
        new(StatusCodes.Status404NotFound, ProblemTypes.KeyNotFound, "There is no value", $"'{key}' is not in the map. PUT sets it.");
}
