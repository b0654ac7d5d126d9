using Actors.AspNetCore.Calls;
using Actors.Operations;
using Actors.Server.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.OpenApi;

namespace Actors.AspNetCore.Routes;

/// <summary>A map whose values can change. A change can depend on the version that the caller has seen.</summary>
internal static class MapRoutes
{
    private const string Advice =
        "The change may still take effect: retry with the same Idempotency-Key. If you sent none, check with GET before you repeat it.";
    private const string Condition = "\"42\"";
    private const int LimitMax = 1000;

    public static void MapKeyValues(this IEndpointRouteBuilder routes, Api api)
    {
        var group = routes
            .MapGroup("")
            .WithTags("Key-value map")
            .WithKey("1 to 512 characters, percent-encoded; '/' and %2F are the same, and %00 cannot be sent.", "config/limits")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);
        var items = new KeyRoutes(group, "kv", "key", api.Reader);
        items
            .MapAll("GET", api.Reader, context => MapHandlers.ListAsync(context, api.MapOf(context), LimitMax, api.Time, api.Stopping))
            .WithSummary("Lists keys and their values, or streams their changes")
            .WithDescription(
                "Linearizable. All items of a page are of one version of the map, in ordinal order of their keys; next is the address of "
                    + "the next page. With 'Accept: text/event-stream' the answer does not end: it has an event for each item that is "
                    + "present, and then one for each change. An event has an id where a watch can resume, that is, after the last "
                    + "change of a transaction. A comment with the present id follows every 15 s without an event."
            )
            .WithParameter("prefix", JsonSchemaType.String, "The key prefix. Default: all keys.")
            .WithParameter("after", JsonSchemaType.String, "For a list: the last key of the previous page.")
            .WithParameter("limit", JsonSchemaType.Integer, $"For a list: the page size, 1 to {LimitMax}. Default: 100.")
            .WithHeader(MapReads.LastEventId, "For events: resume after this event. If that is no longer possible: too-old (410).", "57")
            .Produces<MapList>()
            .ProducesProblem(StatusCodes.Status410Gone);
        items
            .MapAll("POST", api.Writer, context =>
                MapHandlers.TransactAsync(context, api.MapOf(context), key => api.Writable(context, key))
            )
            .WithJsonBody<TransactionRequest>()
            .WithWriteOnceProblems(
                "The changes may still be made: retry with the same Idempotency-Key. If you sent none, check with GET before you repeat "
                    + "them."
            )
            .WithSummary("Changes several keys together")
            .WithDescription(
                "If all conditions of 'if' hold, the changes of 'then' are made, otherwise those of 'else': all of them or none, and no "
                    + "caller sees a part. At most 128 conditions and changes, and 64 KiB. Linearizable, and done "
                    + "once for an Idempotency-Key."
            )
            .WithIdempotencyKey("Names the changes: a retry with it is the same request.")
            .Produces<TransactionModel>()
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity)
            .ProducesProblem(StatusCodes.Status507InsufficientStorage);
        items
            .Map("GET,HEAD", "", api.Reader, (HttpContext context, string key) => MapHandlers.FindAsync(context, api.MapOf(context), key))
            .WithSummary("Shows the value of a key")
            .WithDescription("Linearizable. The ETag is the version.")
            .WithReadConditions()
            .WithValue(StatusCodes.Status200OK, "The value.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        items
            .Map("PUT", "", api.Writer, (HttpContext context, string key) =>
                MapHandlers.SetAsync(context, api.MapOf(context), api.Writable(context, key))
            )
            .WithSummary("Sets the value of a key")
            .WithDescription("At most 40 KiB. Linearizable, and done once for an Idempotency-Key.")
            .WithWriteOnceProblems(Advice)
            .WithHeader("If-Match", "Only if the value has this ETag: one, and not *.", Condition)
            .WithHeader("If-None-Match", "* sets the value only if the key does not exist.", "*")
            .WithHeader(RequestParts.ExpiresAfter, "Time to live in seconds, unless the key is set again. Default: no expiry.", "30")
            .WithIdempotencyKey("Names the change: a retry with it is the same change.")
            .WithAnyBody()
            .Produces(StatusCodes.Status201Created)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status412PreconditionFailed)
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity)
            .ProducesProblem(StatusCodes.Status507InsufficientStorage);
        items
            .Map("DELETE", "", api.Writer, (HttpContext context, string key) =>
                MapHandlers.RemoveAsync(context, api.MapOf(context), api.Writable(context, key))
            )
            .WithSummary("Removes a key and its value")
            .WithDescription("Linearizable, and done once for an Idempotency-Key.")
            .WithWriteOnceProblems(Advice)
            .WithHeader("If-Match", "Only if the value has this ETag: one, or * for any.", Condition)
            .WithIdempotencyKey("Names the change: a retry with it is the same change.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status412PreconditionFailed)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity);
    }
}
