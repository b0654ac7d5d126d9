using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors;

/// <summary>
/// The registers of a cluster, as bytes and named results. For values of a type, see
/// <see cref="RegistersExtensions.WriteOnce{T}(IRegisters, string, System.Text.Json.JsonSerializerOptions?)"/>.
/// </summary>
public interface IRegisters
{
    /// <summary>Proposes a value for a register. <see cref="Outcome.Proposal"/> is the winner, this proposal or another.</summary>
    /// <returns>Decided, no quorum or unknown; before the configured deadline.</returns>
    /// <exception cref="ArgumentException">The key is one of the system: see <see cref="KeySpace"/>.</exception>
    Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default);

    /// <summary>Reads a register. Linearizable.</summary>
    /// <returns>Decided, undecided, no quorum or unknown; before the configured deadline.</returns>
    Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default);

    /// <summary>Waits until the register is decided, and returns the winner. The wait has no limit, and outlasts failures.</summary>
    Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default);

    /// <summary>
    /// Lists one page of decided registers, in the order of their keys' UTF-8 bytes. A list is no snapshot: a register that was decided
    /// before its first page is listed once, and one that is decided meanwhile may be. For all pages, see
    /// <see cref="RegistersExtensions.ListAsync"/>.
    /// </summary>
    /// <param name="prefix">What the keys begin with; empty for all. The keys of the system are left out: see
    /// <see cref="KeySpace"/>.</param>
    /// <param name="after">The <see cref="RegisterListPage.Next"/> of the page before, or any key; null for the first page.</param>
    /// <param name="limit">The most registers, 1 to 10,000.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="ArgumentException">The limit is out of its range, or the prefix is one of the system.</exception>
    /// <exception cref="RegisterException">No quorum answers.</exception>
    /// <exception cref="NotSupportedException">These registers do not implement the method. A wrapper passes the call on.</exception>
    Task<RegisterListPage> ListPageAsync(
        string prefix,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    ) => throw RegisterListing.NotImplementedBy(this);
}
