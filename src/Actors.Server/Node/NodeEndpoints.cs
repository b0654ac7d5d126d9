using System.Globalization;
using System.Text.Json;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Server.Background;
using Actors.Server.Backups;
using Actors.Server.Changes;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>The HTTP/2 endpoints of a node's cluster transport. A request for another node or another cluster does not reach the
/// acceptors.</summary>
internal sealed class NodeEndpoints(MembershipHost node, CallerPlaces places)
{
    private readonly BodyBudget _bodies = new(Wire.BodiesBytesMax);
    private readonly GuestEndpoint _guests = new(node);
    private readonly string _identity = node.Store.Opened.StoreId.ToString();
    private readonly HeirThrottle _heirs = new(node.Settings.Scheduler);

    private BugLog Bugs => field ??= new(node.Settings.Loggers.CreateLogger<NodeEndpoints>(), node.Settings.Time);

    private bool HasTls => node.Settings.Certificates is not null;

    private DateTimeOffset Now => node.Settings.Time.GetUtcNow();

    public async Task HandleAsync(HttpContext context)
    {
        context.Response.Headers[NodeIdentity.Header] = _identity;
        try
        {
            await RouteAsync(context);
        }
        catch (Exception exception) when (exception is InvalidDataException or JsonException or ArgumentException)
        {
            await RefuseAsync(context, StatusCodes.Status400BadRequest, exception.Message);
        }
        catch (OtherConfigurationException exception)
        {
            node.Cluster.Reconfiguration.Refresh();
            await RefuseAsync(context, StatusCodes.Status409Conflict, exception.Message);
        }
        catch (BadHttpRequestException exception)
        {
            await RefuseAsync(context, exception.StatusCode, exception.Message);
        }
        catch (Exception exception) when (!context.RequestAborted.IsCancellationRequested)
        {
            Bugs.Note("a request to the cluster transport", exception);
            await RefuseAsync(context, StatusCodes.Status503ServiceUnavailable, exception.Message);
        }
        catch (Exception) when (context.RequestAborted.IsCancellationRequested)
        {
            // The caller does not wait for the answer any more.
        }
    }

    private Task RouteAsync(HttpContext context)
    {
        var request = context.Request;
        if (request.Headers[Wire.NodeHeader] is [{ } meant] && meant != node.Name)
            return RefuseAndCloseAsync(
                context,
                StatusCodes.Status421MisdirectedRequest,
                $"This is node '{node.Name}', not '{meant}'. Check the addresses of the nodes."
            );
        var endpoint = request.Path.Value?.TrimStart('/');
        if (HasTls && ProblemOf(CallerOf(context), endpoint) is { } problem)
            return RefuseAsync(context, StatusCodes.Status403Forbidden, $"The certificate does not allow this: {problem}");
        if (!HasPlace(context, endpoint))
            return RefuseAndCloseAsync(context, StatusCodes.Status503ServiceUnavailable, places.Refusal);
        return (request.Method, endpoint) switch
        {
            ("POST", Wire.Acceptors) => IfOfOneClusterOrGuestAsync(context, AnswerAcceptorsAsync),
            ("POST", Wire.Alive) => IfOfOneClusterOrGuestAsync(context, AnswerAliveAsync),
            ("POST", Wire.Configuration) => IfOfOneClusterAsync(context, AnswerConfigurationAsync),
            ("POST", Wire.LastBackup) => IfOfOneClusterAsync(context, AnswerLastBackupAsync),
            ("POST", Wire.Page) => IfOfOneClusterAsync(context, AnswerPageAsync),
            ("POST", Wire.Repair) => IfOfOneClusterAsync(context, AnswerRepairAsync),
            ("POST", Wire.Compact) => IfOfOneClusterAsync(context, AnswerCompactAsync),
            ("POST", { } path) when BackupNode.Answers(path) => IfOfOneClusterAsync(context, request => AnswerBackupAsync(request, path)),
            (_, { } path) when path.StartsWith(Wire.Operator, StringComparison.Ordinal) && node.Settings.Operators is { } answer => answer(
                context
            ),
            ("GET", Wire.Describe) => AnswerDescribeAsync(context),
            ("GET", Wire.Greet) => IfClusterIsMeantAsync(context, AnswerGreetAsync),
            ("GET", Wire.FindGateways) => IfClusterIsMeantAsync(context, AnswerGatewaysAsync),
            _ => RefuseAsync(context, StatusCodes.Status404NotFound, "Not found."),
        };
    }

    /// <summary>The requests of nodes need none.</summary>
    private bool HasPlace(HttpContext context, string? endpoint)
    {
        var isOperator = endpoint?.StartsWith(Wire.Operator, StringComparison.Ordinal) == true;
        return !(isOperator || endpoint is Wire.Greet or Wire.FindGateways || GuestOf(context) is not null)
            || places.TryTake(isOperator, context.Features.GetRequiredFeature<IConnectionLifetimeFeature>().ConnectionClosed);
    }

    /// <summary>The fingerprint in a guest's greeting has an '@'; the fingerprint of a cluster's identity has none.</summary>
    private static string? GuestOf(HttpContext context) =>
        context.Request.Headers[Wire.IdentityHeader] is [{ } guest] && guest.Contains('@') ? guest : null;

    /// <summary>Why a certificate does not open an endpoint; null if it does. Endpoints that are not listed are for nodes only.</summary>
    private static string? ProblemOf(CertifiedName? caller, string? endpoint) =>
        caller is null
            ? "the caller presented no certificate."
            : caller.ProblemAs(
                endpoint switch
                {
                    // For every role that the port admits.
                    Wire.FindGateways => ClusterRole.Client,
                    Wire.Describe => ClusterRole.Operator,
                    { } path when path.StartsWith(Wire.Operator, StringComparison.Ordinal) => ClusterRole.Operator,
                    _ => ClusterRole.Node,
                }
            );

    private Task IfOfOneClusterAsync(HttpContext context, RequestDelegate handler) =>
        context.Request.Headers[Wire.IdentityHeader] == node.Identity.Fingerprint
            ? handler(context)
            : RefuseAndCloseAsync(
                context,
                StatusCodes.Status409Conflict,
                "The caller's cluster id, nodes or acceptors differ from this node's."
            );

    private async Task IfOfOneClusterOrGuestAsync(HttpContext context, RequestDelegate handler) =>
        await (GuestOf(context) is { } guest && await _guests.KnowsAsync(guest) ? handler(context) : IfOfOneClusterAsync(context, handler));

    private Task IfClusterIsMeantAsync(HttpContext context, RequestDelegate handler) =>
        context.Request.Query["cluster"] == node.Identity.ClusterId
            ? handler(context)
            : RefuseAndCloseAsync(
                context,
                StatusCodes.Status409Conflict,
                $"This node belongs to cluster '{node.Identity.ClusterId}'. Check ClusterOptions.ClusterId (Orleans:ClusterId), "
                    + "and --cluster-id of the servers."
            );

    private async Task AnswerAcceptorsAsync(HttpContext context)
    {
        using var share = _bodies.Open();
        var request = await node.Registers.Epochs.DecodeAsync(await RequestBody.ReadAsync(context, Wire.BodyBytesMax, share));
        // A node that proposes in the name of another could use its ballots for other values.
        if (HasTls && IsNode(request.From) && CallerOf(context)?.Name != request.From)
        {
            await RefuseAsync(
                context,
                StatusCodes.Status403Forbidden,
                $"The batch is from node '{request.From}', and the certificate belongs to {CallerOf(context)}."
            );
            return;
        }
        var answer = await node.Registers.ProcessAsync(request);
        await WriteAsync(context, BatchCodec.Encode(answer), "application/octet-stream");
    }

    private async Task AnswerAliveAsync(HttpContext context)
    {
        using var share = _bodies.Open();
        HeartbeatExchange.Note(node.Heartbeats, await RequestBody.ReadAsync(context, Wire.AliveBytesMax, share), Now);
        await WriteAsync(context, HeartbeatExchange.Encode(node.Heartbeats, Now), "application/json");
    }

    private async Task AnswerConfigurationAsync(HttpContext context)
    {
        using var share = _bodies.Open();
        var told = await RequestBody.ReadAsync(context, Wire.ConfigurationBytesMax, share);
        node.Cluster.Reconfiguration.OnConfiguration(JsonSerializer.Deserialize(told, WireJson.Default.ClusterConfiguration));
    }

    private async Task AnswerLastBackupAsync(HttpContext context)
    {
        using var share = _bodies.Open();
        var told = await RequestBody.ReadAsync(context, Wire.ConfigurationBytesMax, share);
        await node.LastBackup.TakeAsync(WireJson.Read(told, WireJson.Default.BackupRecord));
    }

    private async Task AnswerPageAsync(HttpContext context)
    {
        using var share = _bodies.Open();
        var asked = WireJson.Read(await RequestBody.ReadAsync(context, Wire.ConfigurationBytesMax, share), WireJson.Default.PageRequest);
        var stores = node.Cluster.Reconfiguration.Stores;
        var isVouchedFor = node.Voting.MayBeSource is { } mayBeSource && await mayBeSource(asked, context.RequestAborted);
        var answer =
            asked.Store == StoreIds.Registers ? await _heirs.RunAsync(asked.Epoch, ReadAsync, context.RequestAborted) : await ReadAsync();
        await WriteAsync(context, answer, "application/octet-stream");

        async Task<byte[]> ReadAsync()
        {
            var page = await stores.ReadPageAsync(asked, isVouchedFor);
            if (asked.Heir is { } heir && node.Configuration is var present && present.Epoch == asked.Epoch)
                page = present.SuccessionOf(asked.Store, stores.Require(asked.Store).Layout)?.PageFor(heir, page) ?? page;
            return PageCodec.Encode(page);
        }
    }

    private async Task AnswerBackupAsync(HttpContext context, string path)
    {
        using var share = _bodies.Open();
        var asked = await RequestBody.ReadAsync(context, Wire.BodyBytesMax, share);
        await WriteAsync(context, await node.OwnBackups.AnswerAsync(path, asked), "application/octet-stream");
    }

    private async Task AnswerCompactAsync(HttpContext context)
    {
        if (!node.HasApplicationRegisters || node.Settings.Compact is not { } compact)
            throw node.Settings.NotRunning();
        using var share = _bodies.Open();
        await WriteAsync(context, compact(await RequestBody.ReadAsync(context, Wire.ConfigurationBytesMax, share)), "application/json");
    }

    private async Task AnswerRepairAsync(HttpContext context)
    {
        if (!node.HasApplicationRegisters || node.Settings.RepairAsync is not { } repair)
            throw node.Settings.NotRunning();
        using var share = _bodies.Open();
        var call = WireJson.Read(await RequestBody.ReadAsync(context, Wire.BodyBytesMax, share), WireJson.Default.RepairCall);
        await WriteAsync(context, await repair(call), "application/octet-stream");
    }

    private async Task AnswerDescribeAsync(HttpContext context)
    {
        var asked = context.Request.Query;
        var asker = asked["node"] is [{ Length: > 0 } name] && node.Cluster.Knows(name.Split('@')[0]) ? name : null;
        var start =
            long.TryParse(asked["start"], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && Guid.TryParse(asked["boot"], out var boot)
                ? new StartRecord(number, boot)
                : null;
        if (asked["joins"] is [{ } newcomer] && asked["at"] is [{ } address])
            node.Newcomers.Note(newcomer, address);
        var description = node.Reporter.Describe(asker, start);
        await WriteAsync(context, JsonSerializer.SerializeToUtf8Bytes(description, WireJson.Default.NodeDescription), "application/json");
    }

    private async Task AnswerGreetAsync(HttpContext context)
    {
        var greeting = await _guests.GreetAsync(context.Request.Query["silo"].ToString());
        await WriteAsync(context, JsonSerializer.SerializeToUtf8Bytes(greeting, WireJson.Default.GuestGreeting), "application/json");
    }

    private async Task AnswerGatewaysAsync(HttpContext context)
    {
        _ = int.TryParse(context.Request.Query["format"], NumberStyles.None, CultureInfo.InvariantCulture, out var format);
        node.Clients.Note(Origin.Of(context.Features, context.Connection.RemoteIpAddress), format, ClientSign.Lookup);
        var gateways = await node.Paxos.Gateways.FindAsync(context.RequestAborted);
        await WriteAsync(context, JsonSerializer.SerializeToUtf8Bytes(gateways, WireJson.Default.StringArray), "application/json");
    }

    /// <summary>Whether a node has this name. Added and removed nodes count.</summary>
    private bool IsNode(string name) => node.Cluster.Knows(name) || node.Identity.Nodes.Contains(name);

    private static CertifiedName? CallerOf(HttpContext context) => context.Features.Get<CertifiedName>();

    private static Task WriteAsync(HttpContext context, byte[] bytes, string contentType)
    {
        (context.Response.ContentType, context.Response.ContentLength) = (contentType, bytes.Length);
        return context.Response.Body.WriteAsync(bytes).AsTask();
    }

    /// <summary>For a caller without a place, or that means another node: only a new connection looks its stale host name up.</summary>
    private static Task RefuseAndCloseAsync(HttpContext context, int status, string reason)
    {
        context.Connection.RequestClose();
        return RefuseAsync(context, status, reason);
    }

    private static Task RefuseAsync(HttpContext context, int status, string reason)
    {
        if (context.Response.HasStarted)
            return Task.CompletedTask;
        context.Response.StatusCode = status;
        return context.Response.WriteAsync(reason);
    }
}
