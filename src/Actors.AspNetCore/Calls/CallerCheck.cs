using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Primitives;

namespace Actors.AspNetCore.Calls;

/// <summary>Fails the start of an application whose API admits no caller, and warns of a role without callers. Otherwise a script would
/// begin to fail behind a healthy rollout.</summary>
internal sealed partial class CallerCheck(IServiceProvider services, string prefix, Role[] roles)
{
    private bool _isDone;

    /// <summary>The authorization of the groups around the API is complete only at the start, when the routing takes the application's
    /// sources of endpoints, one by one. An exception then ends the start before the server listens.</summary>
    public void RunAtStart()
    {
        if (!roles.All(role => role.HasOwnCallers) && services.GetService<EndpointDataSource>() is CompositeEndpointDataSource all)
            ChangeToken.OnChange(all.GetChangeToken, () => Check(all.DataSources.LastOrDefault()));
    }

    private void Check(EndpointDataSource? source)
    {
        if (_isDone || source is null)
            return;
        var endpoints = source.Endpoints.ToLookup(endpoint => endpoint.Metadata.GetMetadata<Role>(), endpoint => endpoint.Metadata);
        if (!(_isDone = roles.Any(endpoints.Contains)))
            return;
        string[] closed = [.. from role in roles where !endpoints[role].Any(role.HasCallers) select role.Option];
        var trust = $"app.MapWriteOnceApi(\"{prefix}\", api => api.TrustLocalhost = true);";
        if (closed.Length == roles.Length)
            throw new InvalidOperationException(
                "MapWriteOnceApi would admit no caller: it has no authorization, and outside the environment Development, a caller at "
                    + $"localhost may be any client of a proxy. Set {string.Join(", ", closed)} to authorization policies. "
                    + $"Or, if no proxy on this machine forwards requests to the application, write: {trust}"
            );
        if (closed is not [])
            LogClosed(services.GetRequiredService<ILoggerFactory>().CreateLogger("Actors.AspNetCore"), string.Join(" and ", closed), trust);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "MapWriteOnceApi has no {Options}, so those calls admit no caller, not even a script at localhost. If you need them, set "
            + "the policy. Or, if no proxy on this machine forwards requests to the application, write: {Line}"
    )]
    private static partial void LogClosed(ILogger logger, string options, string line);
}
