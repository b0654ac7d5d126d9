using Actors.AspNetCore.Calls;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Actors.AspNetCore.Routes;

/// <summary>The plain registers: bytes under a key.</summary>
internal static class RegisterRoutes
{
    public static void MapRegisters(this IEndpointRouteBuilder routes, Api api)
    {
        var group = routes
            .MapGroup("")
            .WithTags("Registers")
            .WithKey(
                "1 to 512 bytes of UTF-8, percent-encoded; '/' and %2F are the same, and %00 "
                    + "cannot be sent. A key that ends in /acceptors is written with %2Facceptors.",
                "leader/2025"
            )
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        var registers = new KeyRoutes(group, "registers", "key", api.Reader);
        registers
            .Map("PUT", "", api.Writer, (HttpContext context, string key) =>
                RegisterHandlers.ProposeAsync(context, api.Registers, api.Keys, RegisterHandlers.KeyOf(api.Writable(context, key)))
            )
            .WithSummary("Proposes a value and tells which one won")
            .WithDescription(
                "Exactly one value ever wins; the answer is the winner in either case. Keys of the system "
                    + "(log/, log-floor/, node/, cluster/, config/, format/, bucket/, membership/, system/) and of "
                    + "the application cannot be written here: reserved-key."
            )
            .WithIdempotencyKey("Names the proposal: after an unknown outcome a retry with it is the same proposal.")
            .WithHeader("If-Match", "Only if the register is decided, with one of these ETags, or * for any.", "*")
            .WithHeader("If-None-Match", "* proposes; a value that was there before is 412 instead of 200.", "*")
            .WithWriteOnceProblems(
                "The proposal may still win: retry with the same Idempotency-Key. If you sent none, GET shows what wins."
            )
            .WithAnyBody()
            .WithValue(StatusCodes.Status201Created, "This proposal won.")
            .WithValue(StatusCodes.Status200OK, "Another proposal had won. This is its value.")
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status412PreconditionFailed)
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);
        registers
            .Map("GET,HEAD", "", api.Reader, async (HttpContext context, string key) =>
                await RegisterHandlers.ReadAsync(context, api.Registers, await ReadableAsync(context, api, key), api.Time, api.Stopping)
            )
            .WithSummary("Shows the value")
            .WithDescription("Linearizable: once a caller has learned the value, every later read returns it.")
            .WithHeader(RequestParts.Prefer, "wait=N waits N seconds, at most 60, for the decision.", "wait=10")
            .WithReadConditions()
            .WithValue(StatusCodes.Status200OK, "The value that won.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);
        registers
            .Map("GET", "acceptors", api.Reader, async (HttpContext context, string key) =>
                await RegisterHandlers.InspectAsync(context, Api.OfSilo<IClusterInspector>(context), await ReadableAsync(context, api, key))
            )
            .WithSummary("Shows what each acceptor of the register holds")
            .Produces<AcceptorsStatus>();
    }

    /// <summary>System keys hold the state of grains, maps and locks, which has its own readers.</summary>
    private static async ValueTask<RegisterKey> ReadableAsync(HttpContext context, Api api, string name)
    {
        var key = RegisterHandlers.KeyOf(name);
        return api.Keys.KindOf(key) == KeyKind.Free || await api.Operator.HasAsync(context)
            ? key
            : throw RegisterHandlers.Reserved($"'{key}' belongs to the system or to the application. Only operators read it here.");
    }
}
