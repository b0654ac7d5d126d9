using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Runtime;
using Actors.Server.Node;
using Actors.Server.Problems;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Operator;

/// <summary>Answers operators on the port of the cluster transport, also before the silo serves. Paths, bodies and problems are those of
/// the demo server's HTTP.</summary>
/// <param name="node">Changes the cluster and backs it up.</param>
/// <param name="application">Shows what the application keeps.</param>
/// <param name="loggers">For the audit log: a line for each change.</param>
/// <param name="time">The clock.</param>
internal sealed partial class OperatorEndpoints(
    NodeOperator node,
    ApplicationEndpoints application,
    ILoggerFactory loggers,
    TimeProvider time
)
{
    private readonly OperatorCalls _calls = new(() => node);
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
            // A restore has thousands of parts.
            if (!HttpMethods.IsGet(context.Request.Method) && path is not [.., "parts"])
                context.Response.OnCompleted(() =>
                {
                    LogLine(LineOf(context, caller));
                    return Task.CompletedTask;
                });
            await AnswerAsync(context, path);
        }
        catch (Exception exception) when (!context.RequestAborted.IsCancellationRequested && !context.Response.HasStarted)
        {
            await context.RefuseAsync(exception);
        }
    }

    private Task AnswerAsync(HttpContext context, string[] path)
    {
        var (query, end) = (context.Request.Query, context.RequestAborted);
        var othersMayBeDown = bool.TryParse(query["othersMayBeDown"], out var may) && may;
        return (context.Request.Method, path) switch
        {
            ("GET", ["cluster"]) => context.WriteAsync(node.GetStatusAsync(end)),
            ("GET", ["problems"]) => node.Problems.IsMember
                ? context.WriteAsync(_problems.GetAsync())
                : throw new InvalidOperationException("Its silo does not run."),
            ("GET", ["support"]) => context.WriteAsync(node.ReportAsync(end)),
            ("POST", ["cluster", "replace", var name]) => AcceptAsync(
                context,
                _calls.ReplaceAsync(name, query["address"], othersMayBeDown, end)
            ),
            ("POST", ["cluster", "add", var name]) when query["address"] is [{ } address] => AcceptAsync(
                context,
                _calls.AddAsync(name, address, othersMayBeDown, end)
            ),
            ("POST", ["cluster", "remove", var name]) => AcceptAsync(context, _calls.RemoveAsync(name, othersMayBeDown, end)),
            ("POST", ["cluster", "acceptors", var count]) when int.TryParse(count, out var acceptors) => AcceptAsync(
                context,
                _calls.SetAcceptorsAsync(acceptors, othersMayBeDown, end)
            ),
            ("POST", ["cluster", "backups"]) => context.WriteAsync(_calls.BeginBackupAsync(end)),
            ("GET", ["cluster", "backups", var id]) when Guid.TryParse(id, out var backup) => ReadBackupAsync(context, backup),
            ("POST", ["cluster", "backups", var id, "end"]) when Guid.TryParse(id, out var backup) => _calls.EndBackupAsync(backup, end),
            ("POST", ["cluster", "restores"])
                when Guid.TryParse(query["backup"], out var backup) && int.TryParse(query["format"], out var format) => context.WriteAsync(
                _calls.BeginRestoreAsync(backup, format, end)
            ),
            ("POST", ["cluster", "restores", var id, "parts"]) when Guid.TryParse(id, out var restore) => RestoreAsync(context, restore),
            ("POST", ["cluster", "restores", var id, "end"]) when Guid.TryParse(id, out var restore) => _calls.EndRestoreAsync(
                restore,
                end
            ),
            _ => application.AnswerAsync(context, path),
        };
    }

    private async Task ReadBackupAsync(HttpContext context, Guid backup) =>
        await context.WriteAsync(
            await _calls.ReadBackupAsync(backup, context.Request.Query["after"], context.RequestAborted),
            "application/octet-stream"
        );

    private async Task RestoreAsync(HttpContext context, Guid restore)
    {
        using var share = _bodies.Open();
        var page = await NodeEndpoints.ReadBodyAsync(context, Wire.BodyBytesMax, share);
        await _calls.RestoreAsync(restore, page, context.RequestAborted);
    }

    private static async Task AcceptAsync(HttpContext context, Task change)
    {
        await change;
        context.Response.StatusCode = StatusCodes.Status202Accepted;
    }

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
        );

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line}")]
    private partial void LogLine(AuditLine line);
}
