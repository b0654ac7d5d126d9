using System.Diagnostics.CodeAnalysis;
using Actors;
using Actors.AspNetCore;
using Actors.AspNetCore.Calls;
using Actors.AspNetCore.Routes;
using Actors.Server.Operator;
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
    /// <remarks>A policy of <see cref="WriteOnceApiOptions"/> names the callers of one role. <c>RequireAuthorization</c> or
    /// <c>AllowAnonymous</c> on the group names readers and writers. Any other call answers only at <c>localhost</c>, as
    /// <see cref="WriteOnceApiOptions.TrustLocalhost"/> says. Outside the environment <c>Development</c>, the application fails to start if
    /// it has such calls and does not set that option.</remarks>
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
        var (routes, services) = (group.MapGroup("").WithWriteOnceProblems(), endpoints.ServiceProvider);
        var api = new Api(services, options, options.TrustLocalhost ?? LocalCaller.Counts(services, isTrusted: false));
        routes.MapRegisters(api);
        routes.MapKeyValues(api);
        routes.MapLocks(api);
        routes.MapOperations(api);
        if (options.TrustLocalhost is null)
            new CallerCheck(services, prefix, [api.Reader, api.Writer, api.Operator]).RunAtStart();
        return group;
    }
}
