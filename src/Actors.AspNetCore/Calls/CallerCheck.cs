using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Primitives;

namespace Actors.AspNetCore.Calls;

/// <summary>Fails the start of an application whose API has a role without callers. Otherwise a script would begin to fail behind a
/// healthy rollout.</summary>
internal sealed class CallerCheck(IServiceProvider services, string prefix, Role[] roles)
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
        if (closed is [])
            return;
        throw new InvalidOperationException(
            $"MapWriteOnceApi(\"{prefix}\") has no {string.Join(", no ", closed)}, so those calls would admit no caller, not even a script "
                + "at localhost. Outside the environment Development, such a caller may be any client of a proxy. "
                + $"In MapWriteOnceApi(\"{prefix}\", api => {{ ... }}), set each policy, or else TrustLocalhost:\n"
                + string.Concat(closed.Select(option => $"  api.{option} = \"POLICY\"; // an authorization policy of the application\n"))
                + "  api.TrustLocalhost = true; // admits localhost: only if no proxy on this machine forwards to the application\n"
                + "  api.TrustLocalhost = false; // keeps those calls closed"
        );
    }
}
