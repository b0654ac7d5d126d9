using Actors.Server.Membership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>Refuses a cluster of one whose program still calls Orleans' own clustering for development.</summary>
internal sealed class SingleNodeValidator(
    IOptions<WriteOnceNodeOptions> node,
    IOptions<DevelopmentClusterMembershipOptions> development,
    IServiceProvider services
) : IConfigurationValidator
{
    public void ValidateConfiguration()
    {
        if (
            node.Value is { Votes: true, Acceptors: 1 }
            && development.Value.PrimarySiloEndpoint is not null
            && services.GetRequiredService<IMembershipTable>() is not WriteOnceMembershipTable
        )
            throw new OrleansConfigurationException(
                "UseLocalhostClustering replaces the membership and the ports that UseWriteOnceLocalhost or UseWriteOnce has set. Remove "
                    + "it, also from clients: they call UseWriteOnceLocalhost() instead."
            );
    }
}
