using System.Globalization;
using System.Text;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Server.Membership;

/// <summary>Which formats the guests read. A guest that is left behind by a new format loses its membership, so the format waits for it. A
/// guest that reads a later format than the cluster's says so in a register before it joins; all others, those of 0.4 among them, say
/// nothing.</summary>
/// <param name="registers">The registers of the clustering.</param>
internal sealed class GuestFormats(RetryingRegisters registers)
{
    /// <summary>Says that a silo reads all formats up to one.</summary>
    /// <exception cref="Clustering.ClusteringException">No quorum answers.</exception>
    public Task TellAsync(SiloAddress silo, int format, CancellationToken cancellationToken)
    {
        var value = new RegisterValue(Encoding.UTF8.GetBytes(format.ToString(CultureInfo.InvariantCulture)), "text/plain");
        return registers.ProposeAsync(KeyOf(silo), IdentityProposal.Of(KeyOf(silo), value), cancellationToken);
    }

    /// <summary>The guests that are not dead, each with the latest format that it has said to read; 0 if it has said nothing.</summary>
    /// <param name="table">The membership.</param>
    /// <param name="nodes">The names of the nodes.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="Clustering.ClusteringException">No quorum answers.</exception>
    public Task<(string Name, int Format)[]> ReadAsync(MemberTable table, IReadOnlyList<string> nodes, CancellationToken cancellationToken)
    {
        return Task.WhenAll(table.Rows.Where(row => row.Status != SiloStatus.Dead && !nodes.Contains(row.Name)).Select(FormatOfAsync));

        async Task<(string, int)> FormatOfAsync(MemberRow guest) =>
            await registers.ReadAsync(KeyOf(guest.Silo), cancellationToken) is { } told
            && int.TryParse(told.Value.Bytes.Span, CultureInfo.InvariantCulture, out var format)
                ? (guest.Name, format)
                : (guest.Name, 0);
    }

    private static RegisterKey KeyOf(SiloAddress silo) => new($"{KeySpace.Format}{silo.ToParsableString()}");
}
