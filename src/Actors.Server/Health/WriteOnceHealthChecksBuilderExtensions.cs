using Actors.Server.Health;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>
/// Health checks of a host whose silo is a node of write-once registers: see <c>AddWriteOnce</c>.
/// <code>
/// builder.Services.AddHealthChecks().AddWriteOnceNode().AddWriteOnceQuorum();
/// app.MapHealthChecks("/health/ready", new() { Predicate = check => check.Name == WriteOnceHealthChecksBuilderExtensions.Node });
/// </code>
/// </summary>
public static class WriteOnceHealthChecksBuilderExtensions
{
    /// <summary>The name of the check that this node votes and serves.</summary>
    public const string Node = "node";

    /// <summary>The name of the check that the cluster decides.</summary>
    public const string Quorum = "quorum";

    /// <summary>The name of the check that nothing in the cluster needs attention.</summary>
    public const string Problems = "problems";

    /// <summary>Adds the check <see cref="Node"/>: healthy while this node votes, its silo is an active member of the cluster, and it
    /// follows the directories, schedules, maps and locks that it uses. Made for a readiness probe, because a rolling deployment
    /// must pause while it fails. It asks no other node.</summary>
    /// <param name="builder">The checks.</param>
    /// <param name="failureStatus">The status to report for a failure. Default: unhealthy.</param>
    /// <param name="tags">Tags to filter by.</param>
    public static IHealthChecksBuilder AddWriteOnceNode(
        this IHealthChecksBuilder builder,
        HealthStatus? failureStatus = null,
        IEnumerable<string>? tags = null
    )
    {
        builder.Services.TryAddSingleton<NodeHealthCheck>();
        return builder.AddCheck<NodeHealthCheck>(Node, failureStatus, tags ?? []);
    }

    /// <summary>
    /// Adds the check <see cref="Quorum"/>: healthy while, as far as this node sees, enough nodes vote to decide every register. Do not
    /// use it for a readiness or liveness probe: removing a node because others are gone makes things worse. The check writes nothing, and
    /// asks at most once a second.
    /// </summary>
    /// <inheritdoc cref="AddWriteOnceNode"/>
    public static IHealthChecksBuilder AddWriteOnceQuorum(
        this IHealthChecksBuilder builder,
        HealthStatus? failureStatus = null,
        IEnumerable<string>? tags = null
    )
    {
        builder.Services.TryAddSingleton<QuorumHealthCheck>();
        return builder.AddCheck<QuorumHealthCheck>(Quorum, failureStatus, tags ?? []);
    }

    /// <summary>
    /// Adds the check <see cref="Problems"/>, which <c>UseWriteOnce</c> does not add: degraded while the cluster has a problem that is no
    /// notice, and never unhealthy. Its data are the numbers of problems by name. It answers within a second, from a list that all silos
    /// share and that may be some seconds old.
    /// </summary>
    /// <param name="builder">The checks of a node or a guest.</param>
    /// <param name="tags">Tags to filter by.</param>
    public static IHealthChecksBuilder AddWriteOnceProblems(this IHealthChecksBuilder builder, IEnumerable<string>? tags = null) =>
        builder.AddCheck<ProblemsHealthCheck>(Problems, HealthStatus.Degraded, tags ?? []);

    /// <summary>Adds the checks of the node and the quorum, unless the application adds checks of these names itself.</summary>
    internal static void AddWriteOnceHealthChecks(this IServiceCollection services)
    {
        services.AddHealthChecks();
        services.TryAddSingleton<NodeHealthCheck>();
        services.TryAddSingleton<QuorumHealthCheck>();
        services.TryAddSingleton(Rollout.Of);
        services.PostConfigure<HealthCheckServiceOptions>(static options =>
        {
            AddMissing<NodeHealthCheck>(options, Node);
            AddMissing<QuorumHealthCheck>(options, Quorum);
        });
    }

    private static void AddMissing<TCheck>(HealthCheckServiceOptions options, string name)
        where TCheck : IHealthCheck
    {
        if (options.Registrations.All(registration => registration.Name != name))
            options.Registrations.Add(
                new HealthCheckRegistration(name, static services => services.GetRequiredService<TCheck>(), failureStatus: null, tags: null)
            );
    }
}
