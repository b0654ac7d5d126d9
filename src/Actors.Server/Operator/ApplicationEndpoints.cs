using System.Globalization;
using System.Text.Json;
using Actors.Log;
using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Actors.Server.Singletons;
using Actors.Server.Streaming;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Operator;

/// <summary>Shows operators what the application keeps: registers, logs, maps, locks, leaders, schedules and failures of streams. Registers
/// have the paths, headers and statuses of the demo server's HTTP.</summary>
/// <param name="services">Those of the silo.</param>
/// <param name="map">Answers calls about the map.</param>
/// <param name="time">The clock.</param>
internal sealed class ApplicationEndpoints(IServiceProvider services, MapEndpoints map, TimeProvider time)
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(60);

    private readonly BodyBudget _bodies = new(Wire.BodiesBytesMax);

    /// <summary>Answers a request.</summary>
    /// <param name="context">The request.</param>
    /// <param name="path">The parts of its path.</param>
    /// <exception cref="OperatorException">There is no such call, or not what it asks for.</exception>
    public Task AnswerAsync(HttpContext context, string[] path) =>
        (context.Request.Method, path) switch
        {
            ("GET", ["registers", .. { Length: > 0 } key, "acceptors"]) => context.WriteAsync(InspectAsync(KeyOf(key), context)),
            ("GET", ["registers", .. { Length: > 0 } key]) => ReadAsync(context, KeyOf(key)),
            ("PUT", ["registers", .. { Length: > 0 } key]) => ProposeAsync(context, KeyOf(key)),
            ("GET", ["logs", .. { Length: > 0 } name]) => TailAsync(context, string.Join('/', name)),
            ("GET", ["locks", .. { Length: > 0 } name]) => context.WriteAsync(FindLockAsync(string.Join('/', name), context)),
            ("GET", ["leaders", .. { Length: > 0 } name]) => context.WriteAsync(FindLeaderAsync(string.Join('/', name), context)),
            (_, ["kv", .. var key]) => map.AnswerAsync(context, string.Join('/', key)),
            ("GET", ["schedules"]) => context.WriteAsync(Schedules.ListAsync(context.RequestAborted)),
            ("POST", ["schedules", .. { Length: > 0 } name, var action]) => SteerAsync(string.Join('/', name), action, context),
            ("GET", ["streams", "failures"]) => context.WriteAsync(FindFailuresAsync(context)),
            ("POST", ["streams", { Length: > 0 } provider, "failures", var id, var action]) => SteerAsync(provider, id, action, context),
            _ => throw NoSuchCall(),
        };

    public static OperatorException NoSuchCall() =>
        NotThere(OperatorProblems.NotFound, "Not found", "There is no such call, or a part of it is missing. A later version may have it.");

    private SiloRegisters Registers =>
        services.GetService<SiloRegisters>()
        ?? throw NotThere(OperatorProblems.NotFound, "Not found", "This silo has no registers: it was started without AddWriteOnce.");

    private ISchedules Schedules =>
        services.GetService<ISchedules>()
        ?? throw NotThere(OperatorProblems.NotFound, "Not found", "This application has no schedules: it does not call AddSchedule.");

    private static RegisterKey KeyOf(string[] parts) => new(string.Join('/', parts));

    private async Task<AcceptorsStatus> InspectAsync(RegisterKey key, HttpContext context) =>
        new(key.Value, [.. (await Registers.Inspector.GetAcceptorsAsync(key, context.RequestAborted)).Select(AcceptorStatus.Of)]);

    private async Task ReadAsync(HttpContext context, RegisterKey key)
    {
        var winner =
            context.Request.Headers["Prefer"] is [{ } prefer] && prefer.StartsWith("wait=", StringComparison.Ordinal)
                ? await WaitAsync(key, prefer["wait=".Length..], context.RequestAborted)
                : null;
        winner ??= (await Registers.Registers.ReadAsync(key, context.RequestAborted)).Winner(key);
        await WriteAsync(
            context,
            winner
                ?? throw NotThere(
                    OperatorProblems.Undecided,
                    "The register is undecided",
                    $"Register '{key}' has no value yet. PUT proposes one."
                )
        );
    }

    private async Task<Proposal?> WaitAsync(RegisterKey key, string seconds, CancellationToken aborted)
    {
        if (!int.TryParse(seconds, NumberStyles.None, CultureInfo.InvariantCulture, out var wait) || wait > WaitMax.TotalSeconds)
            throw new InvalidDataException($"The preference wait is a number of seconds from 0 to {WaitMax.TotalSeconds}.");
        using var late = new CancellationTokenSource(TimeSpan.FromSeconds(wait), time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, aborted);
        try
        {
            return await Registers.Registers.WaitAsync(key, either.Token);
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return null;
        }
    }

    private async Task ProposeAsync(HttpContext context, RegisterKey key)
    {
        if (KeySpace.KindOfAny(key) != KeyKind.Free)
            throw new OperatorException(
                StatusCodes.Status403Forbidden,
                OperatorProblems.ReservedKey,
                "The key is reserved",
                $"'{key}' belongs to the system, which alone writes it."
            );
        var id = context.Request.Headers["Idempotency-Key"] is [{ } given]
            ? Guid.TryParseExact(given.Trim('"'), "D", out var known) && known != Guid.Empty
                ? new ProposalId(known)
                : throw new InvalidDataException("The header Idempotency-Key is a uuid, and not the empty one.")
            : ProposalId.New();
        using var share = _bodies.Open();
        var body = await NodeEndpoints.ReadBodyAsync(context, RegisterValue.MaxBytes, share);
        var own = new Proposal(id, new RegisterValue(body, context.Request.ContentType ?? ""));
        var winner = (await Registers.Registers.ProposeAsync(key, own, context.RequestAborted)).Winner(key)!;
        if (winner == own)
            context.Response.StatusCode = StatusCodes.Status201Created;
        await WriteAsync(context, winner);
    }

    private static Task WriteAsync(HttpContext context, Proposal winner)
    {
        context.Response.Headers.ETag = $"\"{winner.Id}\"";
        return context.WriteAsync(winner.Value.Bytes, winner.Value.ContentType);
    }

    /// <summary>Writes a line of JSON for each slot, from <c>from</c> on, or so many before the end if that is below 0; with
    /// <c>follow=true</c> without end.</summary>
    private async Task TailAsync(HttpContext context, string name)
    {
        var (query, end) = (context.Request.Query, context.RequestAborted);
        await using var log = Registers.Registers.Log<JsonElement>(name, time: time);
        var from = long.TryParse(query["from"], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var slot) ? slot : 0;
        if (from < 0)
            from = Math.Max(0, await log.LengthAsync(end) + from);
        context.Response.ContentType = "application/x-ndjson";
        await foreach (var each in query["follow"] == "true" ? log.TailAsync(from, end) : log.ReadAsync(from, cancellationToken: end))
        {
            await context.Response.Body.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(each, JsonSerializerOptions.Web), end);
            await context.Response.Body.WriteAsync("\n"u8.ToArray(), end);
            await context.Response.Body.FlushAsync(end);
        }
    }

    /// <summary>A lock of the service that the query names; without one, of that with the default name.</summary>
    private async Task<LockStatus> FindLockAsync(string name, HttpContext context) =>
        await FindAsync(context.Request.Query["service"] is [{ Length: > 0 } given] ? given : "locks", name, context) is { } grant
            ? new LockStatus(name, grant.Owner, grant.Token, grant.ExpiresAt)
            : throw NotThere(OperatorProblems.LockFree, "The lock is free", $"Lock '{name}' has no holder.");

    private async Task<LeaderStatus> FindLeaderAsync(string name, HttpContext context) =>
        await FindAsync(LeaderElection.LocksNameOf(name), name, context) is { } grant
            ? new LeaderStatus(LockService.OwnerOf(grant.Owner), grant.Token)
            : throw NotThere(OperatorProblems.LockFree, "No node leads", $"No node leads '{name}' at present.");

    private async Task SteerAsync(string name, string action, HttpContext context)
    {
        var end = context.RequestAborted;
        var done = action switch
        {
            "run" => await Schedules.RunAsync(name, end),
            "cancel" => await Schedules.CancelAsync(name, PlannedOf(context), end),
            "pause" => await Schedules.PauseAsync(name, end),
            "resume" => await Schedules.ResumeAsync(name, end),
            "remove" => await Schedules.RemoveAsync(name, end),
            _ => throw NoSuchCall(),
        };
        if (!done)
            throw NotThere(
                OperatorProblems.NotFound,
                "Nothing was changed",
                action switch
                {
                    "remove" => $"The application of this node has schedule '{name}', or the cluster does not know it",
                    "cancel" => $"Schedule '{name}' has no such occurrence, or it has its result already",
                    "run" => $"The cluster knows no schedule '{name}', or too many of its occurrences wait",
                    _ => $"The cluster knows no schedule '{name}'",
                } + ": see the list of schedules."
            );
        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

    private static DateTimeOffset? PlannedOf(HttpContext context) =>
        context.Request.Query["planned"] is not [{ } given, ..] ? null
        : DateTimeOffset.TryParse(given, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var planned) ? planned
        : throw new InvalidDataException("The parameter planned is a time such as 2027-01-31T02:00:00Z.");

    /// <summary>Those of the provider that the query names; without one, of all providers.</summary>
    private async Task<IReadOnlyList<StreamFailureStatus>> FindFailuresAsync(HttpContext context)
    {
        var asked = context.Request.Query["provider"] is [{ } provider]
            ? [FailuresOf(provider)]
            : services.GetServices<IFailedDeliveries>();
        return [.. (await Task.WhenAll(asked.Select(failures => failures.ListAsync(context.RequestAborted)))).SelectMany(list => list)];
    }

    private IFailedDeliveries FailuresOf(string provider)
    {
        var all = services.GetServices<IFailedDeliveries>().ToList();
        if (all.Of(provider) is { } failures)
            return failures;
        var advice = all is []
            ? "It does not call AddWriteOnceStreams."
            : $"It has: {string.Join(", ", all.Select(each => each.Provider))}.";
        throw NotThere(
            OperatorProblems.NotFound,
            "Not found",
            $"This silo has no stream provider '{provider}' that keeps its events. {advice}"
        );
    }

    private async Task SteerAsync(string provider, string id, string action, HttpContext context)
    {
        var steer = FailuresOf(provider).Find(id, action) ?? throw NoSuchCall();
        if (!await steer(context.RequestAborted))
            throw NotThere(OperatorProblems.NotFound, "Nothing was changed", $"Stream provider '{provider}' has no failure {id} any more.");
        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

    private async Task<LockGrant?> FindAsync(string service, string name, HttpContext context)
    {
        await using var locks = new LockService(Registers.Registers, service, LockOptions.OnlyShown, time);
        return await locks.Leases.FindAsync(name, context.RequestAborted);
    }

    private static OperatorException NotThere(string type, string title, string detail) =>
        new(StatusCodes.Status404NotFound, type, title, detail);
}
