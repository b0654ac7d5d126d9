using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>The calls on locks with leases and fencing tokens.</summary>
internal static class LockHandlers
{
    private const double LeaseSecondsDefault = 30;

    /// <summary>Answers with the holder of a lock.</summary>
    public static async Task FindAsync(HttpContext context, LockService locks, string name)
    {
        var grant = await locks.Leases.FindAsync(Known(name), context.RequestAborted)
            ?? throw new ProblemException(
                StatusCodes.Status404NotFound,
                ProblemTypes.LockFree,
                "The lock is free",
                $"Lock '{name}' has no holder."
            );
        await context.WriteJsonAsync(LockModel.Of(name, grant));
    }

    /// <summary>Takes a lock if it is free.</summary>
    public static async Task AcquireAsync(HttpContext context, LockService locks, string name)
    {
        var request = await context.ReadJsonAsync<AcquireRequest>();
        if (request.Owner is not { Length: >= 1 and <= LockService.NameMax })
            throw Invalid($"owner must have 1 to {LockService.NameMax} characters, and be unique to the process that acquires the lock.");
        var result = await locks.Leases.AcquireAsync(Known(name), request.Owner, LeaseOf(request.LeaseSeconds), context.RequestAborted);
        if (!result.Done)
            throw result is { Outcome: LockOutcome.HeldByAnother, Grant: { } other } ? Held(other) : TooLate();
        await context.WriteJsonAsync(LockModel.Of(name, result));
    }

    /// <summary>Holds a lock for longer, from now on.</summary>
    public static async Task RenewAsync(HttpContext context, LockService locks, string name)
    {
        var request = await context.ReadJsonAsync<RenewRequest>();
        var token = Known(request.Token);
        var result = await locks.Leases.RenewAsync(Known(name), token, LeaseOf(request.LeaseSeconds), context.RequestAborted);
        if (!result.Done)
            throw result.Outcome == LockOutcome.TooLate ? TooLate() : Lost(token);
        await context.WriteJsonAsync(LockModel.Of(name, result));
    }

    /// <summary>Gives a lock back.</summary>
    public static async Task ReleaseAsync(HttpContext context, LockService locks, string name)
    {
        var token = Known((await context.ReadJsonAsync<ReleaseRequest>()).Token);
        var result = await locks.Leases.ReleaseAsync(Known(name), token, context.RequestAborted);
        context.Response.StatusCode = result.Done ? StatusCodes.Status204NoContent : throw Lost(token);
    }

    private static TimeSpan LeaseOf(double? seconds) =>
        seconds is null or >= 0.1 and <= 86_400
            ? TimeSpan.FromSeconds(seconds ?? LeaseSecondsDefault)
            : throw Invalid("leaseSeconds must be between 0.1 and 86400.");

    private static string Known(string name) =>
        name.Length <= LockService.NameMax ? name : throw Invalid($"A lock has a name of at most {LockService.NameMax} characters.");

    private static long Known(long? token) => token ?? throw Invalid("token must be the fencing token that acquire has returned.");

    private static ProblemException Invalid(string detail) =>
        new(StatusCodes.Status400BadRequest, ProblemTypes.InvalidLock, "The request is invalid", detail);

    private static ProblemException Held(LockGrant other) =>
        new(
            StatusCodes.Status409Conflict,
            ProblemTypes.LockHeld,
            "The lock is held",
            $"'{other.Owner}' holds the lock until {other.ExpiresAt:O}, unless it renews or releases it."
        );

    private static ProblemException TooLate() =>
        new(
            StatusCodes.Status409Conflict,
            ProblemTypes.LockLost,
            "The lease ended before the answer",
            "The lock was granted too late and has been released. Acquire it again. If this happens often, ask for a longer lease."
        );

    private static ProblemException Lost(long token) =>
        new(
            StatusCodes.Status409Conflict,
            ProblemTypes.LockLost,
            "The lock is not held under this token",
            $"The lease of token {token} is over, or the lock was released. Stop using what the lock protects, and acquire the lock again."
        );
}
