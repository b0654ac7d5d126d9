using System.Runtime.CompilerServices;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;

namespace Actors.Server.Node;

/// <summary>The registers of a silo, which it uses through its node or, as a guest, through a proposer of its own.</summary>
/// <param name="Registers">What callers use. In a test, faults may stand before the host.</param>
/// <param name="Inspector">Shows acceptors and nodes.</param>
/// <param name="Host">The host of the registers; null in a guest.</param>
internal sealed record SiloRegisters(ILogRegisters Registers, IClusterInspector Inspector, RegisterHost? Host = null)
{
    /// <summary>All pages of the keys with a prefix.</summary>
    public async IAsyncEnumerable<StorePage> PagesAsync(RangeKind kind, string prefix, [EnumeratorCancellation] CancellationToken token)
    {
        for (StorePage? page = null; page is not { Upto: null }; )
            yield return page = await Registers.ReadRangeAsync(new(kind, prefix, page?.Upto, int.MaxValue), token);
    }
}
