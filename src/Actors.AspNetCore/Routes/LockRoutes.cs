using Actors.AspNetCore.Calls;
using Actors.Server.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Actors.AspNetCore.Routes;

/// <summary>Locks with leases and fencing tokens.</summary>
internal static class LockRoutes
{
    public static void MapLocks(this IEndpointRouteBuilder routes, Api api)
    {
        var group = routes
            .MapGroup("")
            .WithTags("Locks")
            .WithKey(
                "1 to 256 characters, percent-encoded; '/' and %2F are the same, and %00 cannot "
                    + "be sent. A name that ends in an action is written with %2F before it.",
                "jobs/nightly"
            )
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable)
            .ProducesProblem(StatusCodes.Status504GatewayTimeout);
        var locks = new KeyRoutes(group, "locks", "name", api.Reader);
        locks
            .Map("GET", "", api.Reader, (HttpContext context, string name) => LockHandlers.FindAsync(context, api.LocksOf(context), name))
            .WithSummary("Shows the holder of a lock")
            .Produces<LockModel>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        locks
            .Map("POST", "acquire", api.Writer, (HttpContext context, string name) =>
                LockHandlers.AcquireAsync(context, api.LocksOf(context), api.Writable(context, name))
            )
            .WithJsonBody<AcquireRequest>()
            .WithSummary("Takes a lock if it is free")
            .WithWriteOnceProblems(
                "The lock may still be granted: acquire again as the same owner to get "
                    + "the same grant. Another owner must wait for the end of the lease."
            )
            .WithDescription(
                "A lease ends by itself, even if its holder does not notice. So the resource that the lock "
                    + "protects must refuse tokens smaller than the greatest it has seen. An owner must be unique to a process: "
                    + "if it has the lock already, the call renews the lease and says so (renewed)."
            )
            .Produces<LockModel>()
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status507InsufficientStorage);
        locks
            .Map("POST", "renew", api.Writer, (HttpContext context, string name) =>
                LockHandlers.RenewAsync(context, api.LocksOf(context), api.Writable(context, name))
            )
            .WithJsonBody<RenewRequest>()
            .WithWriteOnceProblems(
                "The lease may or may not be longer now: renew again with the same token. Until "
                    + "that succeeds, count only on the earlier lease."
            )
            .WithSummary("Renews the lease of a lock")
            .Produces<LockModel>()
            .ProducesProblem(StatusCodes.Status409Conflict);
        locks
            .Map("POST", "release", api.Writer, (HttpContext context, string name) =>
                LockHandlers.ReleaseAsync(context, api.LocksOf(context), api.Writable(context, name))
            )
            .WithJsonBody<ReleaseRequest>()
            .WithWriteOnceProblems(
                "The lock may still be released: release again with the same token. "
                    + "If the answer is lock-lost (409), the lock is no longer held under this token."
            )
            .WithSummary("Releases a lock")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
    }
}
