using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Runtime;
using Actors.Server.Http;
using Actors.Server.Problems;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Operator;

/// <summary>Answers operators on the port of the cluster transport, also before the silo serves. The calls that the HTTP API
/// has too go to its handlers.</summary>
/// <param name="node">Changes the cluster and backs it up.</param>
/// <param name="application">Shows what the application keeps.</param>
/// <param name="loggers">For the audit log: a line for each change.</param>
/// <param name="time">The clock.</param>
internal sealed partial class OperatorEndpoints(
    NodeOperator node,
    ApplicationEndpoints application,
    ILoggerFactory loggers,
    [OwnClock] TimeProvider time
)
{
    private readonly ClusterHandlers _cluster = new(_ => node);
    private readonly BackupHandlers _backups = new(_ => node);
    private readonly SharedAnswer<ProblemList> _problems = new(
        async () => (await node.GetStatusAsync()).ProblemList,
        WatchedProblems.Interval,
        time
    );
    private readonly BodyBudget _bodies = new(Wire.BodiesBytesMax);
    private readonly ILogger _audit = new SafeLogger(loggers.CreateLogger(AuditLine.Category));

    /// <summary>Answers a request below <see cref="Wire.Operator"/>.</summary>
    public async Task HandleAsync(HttpContext context)
    {
        try
        {
            if (CallerOf(context) is not { } caller)
                throw new InvalidDataException($"The header {OperatorClient.Header} must name the operator, as in ada@laptop.");
            var path = PathOf(context);
            // A restore has thousands of parts, and a check changes nothing.
            if (!HttpMethods.IsGet(context.Request.Method) && path is not ([.., "parts"] or ["states", .., "check"]))
                context.Response.OnCompleted(() =>
                {
                    LogLine(LineOf(context, caller));
                    return Task.CompletedTask;
                });
            using var share = _bodies.Open();
            context.Features.Set(share);
            OperatorDialect.Translate(context.Request, path);
            await AnswerAsync(context, path);
        }
        catch (Exception exception) when (!context.RequestAborted.IsCancellationRequested && !context.Response.HasStarted)
        {
            await OperatorDialect.ProblemOf(exception).WriteAsync(context);
        }
    }

    private Task AnswerAsync(HttpContext context, string[] path)
    {
        var query = context.Request.Query;
        var force = bool.TryParse(query["othersMayBeDown"], out var may) && may;
        return (context.Request.Method, path) switch
        {
            ("GET", ["cluster"]) => ClusterHandlers.ShowAsync(context, node.GetStatusAsync),
            ("GET", ["problems"]) => ListProblemsAsync(context),
            ("GET", ["support"]) => ReportAsync(context),
            ("POST", ["cluster", "replace", var name]) => _cluster.ReplaceAsync(context, name, query["address"], force),
            ("POST", ["cluster", "add", var name]) when query["address"] is [{ } address] => _cluster.AddAsync(
                context,
                name,
                address,
                force
            ),
            ("POST", ["cluster", "remove", var name]) => _cluster.RemoveAsync(context, name, force),
            ("POST", ["cluster", "acceptors", var count]) when int.TryParse(count, out var acceptors) => _cluster.SetAcceptorsAsync(
                context,
                acceptors,
                force
            ),
            ("POST", ["cluster", "zones"]) => _cluster.SetZonesAsync(context),
            ("POST", ["cluster", "backups", "expect"]) => _cluster.ExpectBackupsAsync(context, node.ExpectBackupsAsync),
            ("POST", ["cluster", "format", "hold"]) => _cluster.HoldFormatAsync(context),
            ("POST", ["cluster", "format", "begin"]) => _cluster.BeginFormatAsync(context),
            ("POST", ["cluster", "compact"]) => CompactionEndpoint.AnswerAsync(node.Compaction, context),
            ("POST", ["cluster", "backups"]) => _backups.BeginAsync(context),
            ("POST", ["cluster", "backups", "cuts"]) => _backups.BeginCutAsync(context),
            ("GET", ["cluster", "backups", var id, "position"]) when Guid.TryParse(id, out var backup) => _backups.ShowPositionAsync(
                context,
                backup
            ),
            ("GET", ["cluster", "backups", var id]) when Guid.TryParse(id, out var backup) => _backups.ReadAsync(context, backup),
            ("POST", ["cluster", "backups", var id, "end"]) when Guid.TryParse(id, out var backup) => _backups.EndAsync(context, backup),
            ("POST", ["cluster", "restores"])
                when Guid.TryParse(query["backup"], out var backup) && int.TryParse(query["format"], out var format) =>
                _backups.BeginRestoreAsync(context, backup, format),
            ("POST", ["cluster", "restores", var id, "parts"]) when Guid.TryParse(id, out var restore) => _backups.RestoreAsync(
                context,
                restore
            ),
            ("POST", ["cluster", "restores", var id, "end"]) when Guid.TryParse(id, out var restore) => _backups.EndRestoreAsync(
                context,
                restore
            ),
            _ => application.AnswerAsync(context, path),
        };
    }

    private async Task ListProblemsAsync(HttpContext context) =>
        await context.WriteJsonAsync(
            node.Problems.IsMember ? await _problems.GetAsync() : throw ProblemException.NotReady("Its silo does not run.")
        );

    private async Task ReportAsync(HttpContext context) => await context.WriteJsonAsync(await node.ReportAsync(context.RequestAborted));

    /// <summary>The parts of the path below <see cref="Wire.Operator"/>, as the caller has written them: keys may have dots and
    /// slashes.</summary>
    private static string[] PathOf(HttpContext context) =>
        context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.Split('?')[0] is var target
        && target.StartsWith($"/{Wire.Operator}", StringComparison.Ordinal)
            ? [.. target[(Wire.Operator.Length + 1)..].Split('/').Select(Uri.UnescapeDataString)]
            : throw new InvalidDataException($"The path must begin with /{Wire.Operator}.");

    /// <summary>Who asks: as the certificate says or, without TLS, as the caller does. Null if it says nothing.</summary>
    private static string? CallerOf(HttpContext context) =>
        context.Request.Headers[OperatorClient.Header] is [{ Length: > 0 } name]
            ? context.Features.Get<CertifiedName>()?.ToString() ?? name
            : null;

    private AuditLine LineOf(HttpContext context, string caller) =>
        new(
            time.GetUtcNow(),
            "done",
            caller,
            context.Connection.RemoteIpAddress?.ToString(),
            context.Request.Method,
            context.Request.Path.Value!,
            context.Response.StatusCode
        )
        {
            Subject = context.Features.Get<AuditSubject>()?.Text,
        };

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line}")]
    private partial void LogLine(AuditLine line);
}
