using System.Diagnostics.CodeAnalysis;
using Actors.Dashboard;
using Actors.Dashboard.Visits;
using Actors.Server.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Microsoft.AspNetCore.Builder;

/// <summary>Maps the page for operators.</summary>
public static class DashboardEndpointRouteBuilderExtensions
{
    /// <summary>
    /// Shows the cluster of this silo in a browser: nodes and their figures. Operators also see the states of grains, reminders, the
    /// map, leaders, locks, schedules, streams, registers, logs, and what fills the disk. Their buttons steer schedules, and resend or
    /// remove dead letters. It loads nothing from another host.
    /// This process keeps the application's figures of the last hour, also while no page is open.
    /// <code>
    /// app.MapWriteOnceDashboard("/cluster", o => o.OperatorPolicy = "operators").RequireAuthorization("staff");
    /// </code>
    /// </summary>
    /// <remarks><c>RequireAuthorization</c> or <c>AllowAnonymous</c> says who sees the nodes and their figures. Every key, value and button
    /// also needs <see cref="WriteOnceDashboardOptions.OperatorPolicy"/>. Without any of these, all pages open at <c>http://localhost</c>
    /// in the environment <c>Development</c>, or with <see cref="WriteOnceDashboardOptions.TrustLocalhost"/>.</remarks>
    /// <param name="endpoints">The endpoints of a web application whose host is a silo with <c>UseWriteOnce</c>, a node or a guest.</param>
    /// <param name="pattern">The route of the first page. The others are below it. Default: <c>/cluster</c>.</param>
    /// <returns>All endpoints of the page, for conventions such as <c>RequireAuthorization</c>.</returns>
    /// <exception cref="InvalidOperationException">The host is no silo with <c>UseWriteOnce</c>.</exception>
    [SuppressMessage("ApiDesign", "RS0027", Justification = "Compiled programs call this signature.")]
    public static IEndpointConventionBuilder MapWriteOnceDashboard(this IEndpointRouteBuilder endpoints, string pattern = "/cluster") =>
        endpoints.MapWriteOnceDashboard(pattern, _ => { });

    /// <inheritdoc cref="MapWriteOnceDashboard(IEndpointRouteBuilder, string)"/>
    /// <param name="endpoints">The endpoints of a web application whose host is a silo with <c>UseWriteOnce</c>, a node or a guest.</param>
    /// <param name="pattern">The route of the first page. The others are below it.</param>
    /// <param name="configure">Names the operators, and lets them edit.</param>
    public static IEndpointConventionBuilder MapWriteOnceDashboard(
        this IEndpointRouteBuilder endpoints,
        string pattern,
        Action<WriteOnceDashboardOptions> configure
    )
    {
        ArgumentNullException.ThrowIfNull(configure);
        var services = endpoints.ServiceProvider;
        // The services of a silo can be asked for only after its start.
        if (services.GetService<IServiceProviderIsService>()?.IsService(typeof(IClusterFigures)) == false)
            throw new InvalidOperationException(
                $"{nameof(MapWriteOnceDashboard)} needs a silo in the same host: call builder.UseOrleans(silo => silo.UseWriteOnce(...))."
            );
        var options = new WriteOnceDashboardOptions();
        configure(options);
        var group = endpoints.MapGroup(pattern).ExcludeFromDescription();
        new DashboardRoutes(group, new Sources(services), options).Map();
        return group;
    }
}
