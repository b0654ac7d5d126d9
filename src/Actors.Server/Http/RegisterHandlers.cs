using Actors.Operations;
using Actors.Protocol.Register;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>The calls on registers: bytes under a key.</summary>
internal static class RegisterHandlers
{
    /// <exception cref="ProblemException">The key is empty or too long.</exception>
    public static RegisterKey KeyOf(string key)
    {
        try
        {
            return new RegisterKey(key);
        }
        catch (ArgumentException exception)
        {
            throw ProblemException.MalformedKey(exception.Message);
        }
    }

    /// <summary>The problem of a key that the caller may not use.</summary>
    public static ProblemException Reserved(string detail) =>
        new(StatusCodes.Status403Forbidden, ProblemTypes.ReservedKey, "The key is reserved", detail);

    /// <summary>Proposes the body, and answers with the winner: 201 if that is this proposal.</summary>
    public static async Task ProposeAsync(HttpContext context, IRegisters registers, KeySpace keys, RegisterKey key)
    {
        var (request, aborted) = (context.Request, context.RequestAborted);
        var conditions = Conditions.Of(request);
        if (keys.ProblemOf(key) is { } reserved)
            throw Reserved(reserved);
        var (id, contentType) = (request.ReadId(), request.ReadContentType());
        var own = new Proposal(id, new RegisterValue(await context.ReadBodyAsync(RegisterValue.MaxBytes), contentType));
        // If-Match demands an earlier value, so this request must not propose one.
        if (conditions.Match is not null)
            conditions.Require((await registers.ReadAsync(key, aborted)).Winner(key) is { } earlier ? ETagOf(earlier) : null);
        var winner = (await registers.ProposeAsync(key, own, aborted)).Winner(key)!;
        if (winner.Id != own.Id)
            conditions.Require(ETagOf(winner));
        // If an id comes back with another value, two callers used the same id. Neither may believe that it won.
        else if (winner != own)
            throw ProblemException.IdReused(
                $"The register is decided under the same id {own.Id}, but with another body "
                    + "or Content-Type. GET shows it. Use a new id for each proposal."
            );
        await WriteAsync(context, winner.Id == own.Id ? StatusCodes.Status201Created : StatusCodes.Status200OK, winner);
    }

    /// <summary>Answers with the winner, and waits for one as long as the caller prefers.</summary>
    /// <param name="registers">Where the register is.</param>
    /// <param name="stopping">Ends the wait, so that the caller asks another node.</param>
    public static async Task ReadAsync(
        HttpContext context,
        IRegisters registers,
        RegisterKey key,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        var (conditions, aborted) = (Conditions.Of(context.Request), context.RequestAborted);
        Proposal? winner = null;
        if (context.Request.ReadWait() is { } preferred)
        {
            var seconds = Math.Min(preferred, RequestParts.WaitSecondsMax);
            context.Response.Headers["Preference-Applied"] = $"wait={seconds}";
            winner = seconds == 0 ? null : await WaitAsync(registers, key, TimeSpan.FromSeconds(seconds), time, stopping, aborted);
        }
        winner ??= (await registers.ReadAsync(key, aborted)).Winner(key);
        // Not thrown: callers poll undecided registers.
        await (winner is null ? Undecided(key).WriteAsync(context) : WriteAsync(context, conditions.StatusOfRead(ETagOf(winner)), winner));
    }

    /// <summary>Answers with what each acceptor holds.</summary>
    public static async Task InspectAsync(HttpContext context, IClusterInspector inspector, RegisterKey key)
    {
        var views = await inspector.GetAcceptorsAsync(key, context.RequestAborted);
        await context.WriteJsonAsync(new AcceptorsStatus(key.Value, [.. views.Select(AcceptorStatus.Of)]));
    }

    /// <summary>The winner; null if there is none in time.</summary>
    private static async Task<Proposal?> WaitAsync(
        IRegisters registers,
        RegisterKey key,
        TimeSpan wait,
        TimeProvider time,
        CancellationToken stopping,
        CancellationToken aborted
    )
    {
        using var late = new CancellationTokenSource(wait, time);
        using var any = CancellationTokenSource.CreateLinkedTokenSource(late.Token, stopping, aborted);
        try
        {
            return await registers.WaitAsync(key, any.Token);
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return stopping.IsCancellationRequested
                ? throw new ProblemException(
                    StatusCodes.Status503ServiceUnavailable,
                    ProblemTypes.Stopping,
                    "The server is stopping",
                    "Retry, or ask another node."
                )
                : null;
        }
    }

    private static string ETagOf(Proposal proposal) => $"\"{proposal.Id}\"";

    private static Task WriteAsync(HttpContext context, int status, Proposal winner) =>
        context.WriteValueAsync(status, ETagOf(winner), winner.Value.ContentType, winner.Value.Bytes);

    private static ProblemException Undecided(RegisterKey key) =>
        new(
            StatusCodes.Status404NotFound,
            ProblemTypes.Undecided,
            "The register is undecided",
            $"Register '{key}' has no value yet. PUT proposes one; GET with the header 'Prefer: wait=10' waits for one."
        );
}
