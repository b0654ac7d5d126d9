using System.Security.Claims;
using System.Threading.RateLimiting;
using Actors.Node.Http;
using Actors.Runtime;
using Actors.Server.Http;
using Actors.Server.Operator;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Silo.Http.Login;

/// <summary>Logs the changes by operators, at the level Debug also those by writers, and the denials. Each line is a JSON
/// object.</summary>
internal sealed class Audit(ILoggerFactory loggers, TimeProvider time) : IDisposable
{
    /// <summary>Otherwise a caller could fill the log with denials.</summary>
    private const int DenialsPerSecond = 10;

    private readonly ILogger _logger = loggers.CreateLogger(AuditLine.Category);
    private readonly LogThrottle _said = new(time);
    private readonly FixedWindowRateLimiter _denials = new(
        new FixedWindowRateLimiterOptions { PermitLimit = DenialsPerSecond, Window = TimeSpan.FromSeconds(1) }
    );
    private int _unlogged;

    /// <summary>Logs a request once it is done, if it can change something. The package logs the operations below /cluster.</summary>
    public void Watch(HttpContext context, AuthorizationPolicy policy)
    {
        if (HttpMethods.IsGet(context.Request.Method) || context.GetEndpoint()?.Metadata.GetMetadata<ApiEndpoint>() is null)
            return;
        if (context.Request.Path.StartsWithSegments("/cluster"))
            return;
        var level = policy.Requirements.OfType<RoleRequirement>().Max(role => (CallerRole?)role.Least) switch
        {
            CallerRole.Operator => LogLevel.Information,
            CallerRole.Writer => LogLevel.Debug,
            _ => LogLevel.None,
        };
        if (level != LogLevel.None && _logger.IsEnabled(level))
            context.Response.OnCompleted(() =>
            {
                AuditLog.Write(_logger, level, LineOf(context, "done", context.Response.StatusCode));
                return Task.CompletedTask;
            });
    }

    /// <summary>Logs a request that is refused because of its caller: one every 10 s for each caller and reason.</summary>
    public void Denied(HttpContext context, ProblemException problem)
    {
        var caller = context.User.Identity?.Name ?? context.Connection.RemoteIpAddress?.ToString();
        using var permit = _said.IsDue($"{caller} {problem.Message}") ? _denials.AttemptAcquire() : null;
        if (permit is not { IsAcquired: true })
            Interlocked.Increment(ref _unlogged);
        else if (_logger.IsEnabled(LogLevel.Warning))
            AuditLog.Write(
                _logger,
                LogLevel.Warning,
                LineOf(context, "denied", problem.Status) with
                {
                    Reason = problem.Message,
                    Unlogged = Interlocked.Exchange(ref _unlogged, 0) is > 0 and var unlogged ? unlogged : null,
                }
            );
    }

    /// <summary>Logs the use of a switch on a page, by the path of the request that does the same.</summary>
    public void Switched(ClaimsPrincipal visitor, string path) =>
        AuditLog.Write(
            _logger,
            LogLevel.Information,
            new AuditLine(time.GetUtcNow(), "done", visitor.Identity?.Name, null, "PAGE", path, StatusCodes.Status200OK)
        );

    public void Dispose() => _denials.Dispose();

    private AuditLine LineOf(HttpContext context, string what, int status) =>
        new(
            time.GetUtcNow(),
            what,
            context.User.Identity?.Name,
            context.Connection.RemoteIpAddress?.ToString(),
            context.Request.Method,
            context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.Split('?')[0],
            status
        );
}
