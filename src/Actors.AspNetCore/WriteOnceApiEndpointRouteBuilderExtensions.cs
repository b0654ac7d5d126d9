using System.Diagnostics.CodeAnalysis;
using Actors;
using Actors.AspNetCore;
using Actors.AspNetCore.Calls;
using Actors.AspNetCore.Routes;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Maps the HTTP API.</summary>
public static class WriteOnceApiEndpointRouteBuilderExtensions
{
    /// <summary>
    /// Serves registers, the map, locks, the cluster and backups over HTTP, for programs without Orleans.
    /// <code>
    /// app.MapWriteOnceApi("/api", api => (api.ReaderPolicy, api.WriterPolicy, api.OperatorPolicy) = ("staff", "shops", "admins"));
    /// </code>
    /// </summary>
    /// <remarks>Until the application says who may call, a call answers only at <c>localhost</c>, and no page of another site. A policy of
    /// <see cref="WriteOnceApiOptions"/> says it for one role. <c>RequireAuthorization</c> or <c>AllowAnonymous</c> on the group says it
    /// for readers and writers. Behind a proxy, set all three policies: the application cannot always tell that a proxy on its machine
    /// calls for others.</remarks>
    /// <param name="endpoints">The endpoints of a web application with <c>UseWriteOnce</c>: a node, a guest or an Orleans client.</param>
    /// <param name="prefix">The route below which the calls are; may be empty. Default: <c>/api</c>.</param>
    /// <param name="configure">Says who may call; null for the defaults.</param>
    /// <returns>The group of all calls, for conventions such as <c>RequireRateLimiting</c>.</returns>
    /// <exception cref="InvalidOperationException">The application has no <see cref="IRegisters"/>.</exception>
    public static RouteGroupBuilder MapWriteOnceApi(
        this IEndpointRouteBuilder endpoints,
        [StringSyntax("Route")] string prefix = "/api",
        Action<WriteOnceApiOptions>? configure = null
    )
    {
        // The services of a silo can be asked for only after its start.
        if (endpoints.ServiceProvider.GetService<IServiceProviderIsService>()?.IsService(typeof(IRegisters)) == false)
            throw new InvalidOperationException(
                $"{nameof(MapWriteOnceApi)} needs registers in the same host: call builder.UseOrleans(silo => silo.UseWriteOnce(...))."
            );
        var options = new WriteOnceApiOptions();
        configure?.Invoke(options);
        var group = endpoints.MapGroup(prefix);
        var (routes, api) = (group.MapGroup("").WithWriteOnceProblems(), new Api(endpoints.ServiceProvider, options));
        routes.MapRegisters(api);
        routes.MapKeyValues(api);
        routes.MapLocks(api);
        routes.MapOperations(api);
        return group;
    }
}
