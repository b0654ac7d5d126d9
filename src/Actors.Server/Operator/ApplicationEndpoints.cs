using System.Globalization;
using System.Text.Json;
using Actors.Log;
using Actors.Log.Locks;
using Actors.Operations;
using Actors.Protocol.Register;
using Actors.Server.Data;
using Actors.Server.Features;
using Actors.Server.Feeds;
using Actors.Server.Http;
using Actors.Server.Maps;
using Actors.Server.Node;
using Actors.Server.Singletons;
using Actors.Server.Streaming;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Operator;

/// <summary>Shows operators what the application keeps: registers, logs, maps, locks, leaders, schedules and failures of streams.</summary>
/// <param name="services">Those of the silo.</param>
/// <param name="maps">Has the map.</param>
/// <param name="time">The clock.</param>
internal sealed class ApplicationEndpoints(IServiceProvider services, ApplicationMap maps, [OwnClock] TimeProvider time)
{
    /// <summary>Operators also write the keys that the application owns.</summary>
    private static readonly KeySpace Keys = new();

    /// <summary>Answers a request.</summary>
    /// <param name="context">The request.</param>
    /// <param name="path">The parts of its path.</param>
    /// <exception cref="ProblemException">There is no such call, or not what it asks for.</exception>
    public Task AnswerAsync(HttpContext context, string[] path) =>
        (context.Request.Method, path) switch
        {
            ("GET", ["registers", .. { Length: > 0 } key, "acceptors"]) => RegisterHandlers.InspectAsync(
                context,
                Registers.Inspector,
                KeyOf(key)
            ),
            ("GET", ["registers", .. { Length: > 0 } key]) => RegisterHandlers.ReadAsync(
                context,
                Registers.Registers,
                KeyOf(key),
                time,
                stopping: default
            ),
            ("PUT", ["registers", .. { Length: > 0 } key]) => RegisterHandlers.ProposeAsync(context, Registers.Registers, Keys, KeyOf(key)),
            // The command line asks for all items at once.
            ("GET", ["kv"] or ["kv", ""]) => maps.UseAsync(map =>
                MapHandlers.ListAsync(context, map, int.MaxValue, time, stopping: default)
            ),
            (_, ["kv"] or ["kv", ""]) => throw NoSuchCall(),
            ("PUT", ["kv", .. var key]) => maps.UseAsync(map => MapHandlers.SetAsync(context, map, string.Join('/', key))),
            ("DELETE", ["kv", .. var key]) => maps.UseAsync(map => MapHandlers.RemoveAsync(context, map, string.Join('/', key))),
            ("GET", ["locks", .. { Length: > 0 } name]) => FindLockAsync(context, string.Join('/', name)),
            ("GET", ["leaders", .. { Length: > 0 } name]) => FindLeaderAsync(context, string.Join('/', name)),
            ("GET", ["logs", .. { Length: > 0 } name]) => TailAsync(context, string.Join('/', name)),
            ("GET", ["schedules"]) => ListSchedulesAsync(context),
            ("POST", ["schedules", .. { Length: > 0 } name, var action]) => SteerAsync(string.Join('/', name), action, context),
            ("GET", ["streams", "failures"]) => ListFailuresAsync(context),
            ("POST", ["streams", { Length: > 0 } provider, "failures", var id, var action]) => SteerAsync(provider, id, action, context),
            (_, ["feeds", .. var rest]) => AnswerFeedsAsync(context, rest),
            (_, ["states" or "reminders" or "usage", ..] or ["registers"]) => AnswerDataAsync(context, path),
            _ => throw NoSuchCall(),
        };

    private async Task AnswerDataAsync(HttpContext context, string[] path)
    {
        if (!await DataEndpoints.TryAnswerAsync(services.GetService<StoredData>() ?? throw NoRegisters(), context, path))
            throw NoSuchCall();
    }

    private async Task AnswerFeedsAsync(HttpContext context, string[] path)
    {
        if (!await FeedEndpoints.TryAnswerAsync(services.GetService<StateFeeds>() ?? throw NoRegisters(), context, path))
            throw NoSuchCall();
    }

    private static ProblemException NoRegisters() =>
        ProblemException.NotFound("This silo has no registers: it was started without AddWriteOnce.");

    private static ProblemException NoSuchCall() =>
        ProblemException.NotFound("There is no such call, or a part of it is missing. A later version may have it.");

    private SiloRegisters Registers => services.GetService<SiloRegisters>() ?? throw NoRegisters();

    private IClusterSchedules Schedules => services.GetService<IClusterSchedules>() ?? throw NoRegisters();

    private IClusterFailures Failures => services.GetService<IClusterFailures>() ?? throw NoRegisters();

    private static RegisterKey KeyOf(string[] parts) => RegisterHandlers.KeyOf(string.Join('/', parts));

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
            await context.Response.Body.WriteAsync(JsonSerializer.SerializeToUtf8Bytes(each, ReflectedJson.Web), end);
            await context.Response.Body.WriteAsync("\n"u8.ToArray(), end);
            await context.Response.Body.FlushAsync(end);
        }
    }

    /// <summary>A lock of the service that the query names; without one, of that with the default name.</summary>
    private async Task FindLockAsync(HttpContext context, string name)
    {
        await using var locks = Show(context.Request.Query["service"] is [{ Length: > 0 } given] ? given : "locks");
        await LockHandlers.FindAsync(context, locks, name);
    }

    private async Task FindLeaderAsync(HttpContext context, string name)
    {
        await using var locks = Show(LeaderElection.LocksNameOf(name));
        if (await locks.Leases.FindAsync(name, context.RequestAborted) is not { } grant || HasDied(LockService.OwnerOf(grant.Owner)))
            throw NotThere(ProblemTypes.LockFree, "No node leads", $"No node leads '{name}' at present.");
        await context.WriteJsonAsync(new LeaderStatus(LockService.OwnerOf(grant.Owner), grant.Token));
    }

    /// <summary>The grant of a leader that was killed stays until another silo asks for it. An Orleans client has no row.</summary>
    private bool HasDied(string owner) =>
        services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot.Members.Values.Where(silo => silo.Name == owner).ToList()
            is [_, ..] starts
        && starts.TrueForAll(silo => silo.Status == SiloStatus.Dead);

    private async Task ListSchedulesAsync(HttpContext context) =>
        await context.WriteJsonAsync(
            await Schedules.ListAsync(context.RequestAborted) is [_, ..] schedules
                ? schedules
                : throw ProblemException.NotFound(
                    $"The cluster has no schedules: no silo has called AddSchedule. {FeatureSilos.NotOfEarlier}"
                )
        );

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
                ProblemTypes.NotFound,
                "Nothing was changed",
                action switch
                {
                    "remove" => $"A running silo has schedule '{name}', or the cluster does not know it",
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
    private async Task ListFailuresAsync(HttpContext context)
    {
        var provider = context.Request.Query["provider"] is [{ } given] ? given : null;
        var (failures, _, gap) = await Failures.ListAsync(provider, context.RequestAborted);
        if (gap is not null)
            context.Response.Headers[OperatorClient.GapHeader] = Uri.EscapeDataString(gap);
        await context.WriteJsonAsync(failures);
    }

    private async Task SteerAsync(string provider, string id, string action, HttpContext context)
    {
        var steer = Failures.Find(provider, id, action) ?? throw NoSuchCall();
        if (!await steer(context.RequestAborted))
            throw NotThere(ProblemTypes.NotFound, "Nothing was changed", $"Stream provider '{provider}' has no failure {id} any more.");
        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

    private LockService Show(string service) => new(Registers.Registers, service, LockOptions.OnlyShown, time);

    private static ProblemException NotThere(string type, string title, string detail) =>
        new(StatusCodes.Status404NotFound, type, title, detail);
}
