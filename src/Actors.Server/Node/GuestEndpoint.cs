using Actors.ClusterClient;
using Actors.Server.Clustering;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Node;

/// <summary>Greets guests, and recognises the guests that were greeted in the present cluster and epoch.</summary>
internal sealed class GuestEndpoint(MembershipHost node)
{
    private volatile string? _setup;

    /// <summary>Greets a silo that is not a node.</summary>
    /// <param name="silo">The name of the silo.</param>
    /// <exception cref="BadHttpRequestException">A node has that name (409). Otherwise the guest would get grains that
    /// belong to the node. Or the cluster serves nothing yet (503).</exception>
    public async Task<GuestGreeting> GreetAsync(string silo)
    {
        if (node.Configuration.IsOutdated)
            throw new BadHttpRequestException("The nodes are updating the cluster's format.", StatusCodes.Status503ServiceUnavailable);
        var layout = node.Registers.Layout;
        if (layout.IndexOf(silo) >= 0)
            throw new BadHttpRequestException(
                $"'{silo}' is the name of a node. Give this guest another one (SiloOptions.SiloName).",
                StatusCodes.Status409Conflict
            );
        var fingerprint = await FindFingerprintAsync();
        return new(
            Handshake.Of(node.Name, fingerprint, layout),
            node.Addresses.ToDictionary(other => other.Key, other => other.Value.ToString())
        );
    }

    /// <summary>Whether a guest was greeted in this cluster and epoch. In any other, its knowledge of stores and of the
    /// membership table is wrong.</summary>
    /// <param name="fingerprint">The fingerprint in its greeting.</param>
    public async Task<bool> KnowsAsync(string fingerprint) => fingerprint == await FindFingerprintAsync();

    /// <exception cref="ClusteringException">No quorum answers.</exception>
    private async Task<string> FindFingerprintAsync()
    {
        var registers = node.Registers;
        _setup ??= (
            await ClusterSetup.FindAsync(registers, (key, own) => registers.ProposeAsync(key, own, CancellationToken.None))
        )?.Id.ToString()
            ?? throw new ClusteringException($"Node '{node.Name}' has no quorum, so it does not know which cluster it belongs to.");
        return $"{_setup}@{registers.Layout.Epoch}";
    }
}
