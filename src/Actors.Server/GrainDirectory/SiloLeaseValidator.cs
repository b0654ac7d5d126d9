using Actors.ClusterClient.Orleans10;
using Actors.Server.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.GrainDirectory;

/// <summary>Refuses to start a silo whose lease would not keep its promise.</summary>
internal sealed class SiloLeaseValidator(
    IOptions<SiloLeaseOptions> lease,
    IOptions<GrainDirectoryOptions> directory,
    IOptions<ClusterMembershipOptions> membership,
    IServiceProviderIsService services
) : IConfigurationValidator
{
    public void ValidateConfiguration()
    {
        if (Problem() is { } problem)
            throw new OrleansConfigurationException(problem);
    }

    /// <summary>Orleans' distributed directory holds the entries of a dead silo for its range lease, less the time that it took to find
    /// the silo dead.</summary>
    public static TimeSpan RangeLeaseMin(SiloLeaseOptions lease, ClusterMembershipOptions membership) =>
        lease.Hold + (membership.MaxProbeTimeout * membership.NumMissedProbesLimit);

    private string? Problem()
    {
        if (lease.Value.Problem() is { } problem)
            return $"{nameof(SiloLeaseOptions)}: {problem}";
        if (!services.IsService(typeof(ISiloMembership)))
            return "The lease of a silo needs its membership table. Add silo.UseWriteOnce(...) or silo.UseWriteOnceClustering(...).";
        if (!DistributedDirectory.IsIn(services))
            return null;
        var needed = RangeLeaseMin(lease.Value, membership.Value);
        return directory.Value.RangeLeaseDuration < needed
            ? $"Orleans' distributed grain directory gives away the grains of a dead silo before the silo's lease is over. Set "
                + $"{nameof(GrainDirectoryOptions)}.{nameof(GrainDirectoryOptions.RangeLeaseDuration)} to at least "
                + $"{needed}; it is {directory.Value.RangeLeaseDuration}."
            : null;
    }
}
