using System.Text;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Backups;

/// <summary>The keys from one to another, both included.</summary>
internal readonly record struct KeySpan(RegisterKey First, RegisterKey Last)
{
    /// <summary>Reads the rows that a frozen store has in some spans.</summary>
    /// <param name="store">The store.</param>
    /// <param name="spans">In order, and without overlaps.</param>
    /// <param name="after">The key after which the page begins; null for the first.</param>
    /// <param name="bytesMax">The approximate size of the page.</param>
    /// <returns>A page without <see cref="StorePage.Upto"/> if it has all spans.</returns>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static StorePage Read(FrozenStore store, IEnumerable<KeySpan> spans, RegisterKey? after, int bytesMax)
    {
        var (rows, bytes) = (new List<KeyValuePair<RegisterKey, AcceptorState>>(), 0);
        foreach (var row in spans.SelectMany(span => span.RowsIn(store.Rows, after, bytesMax)))
        {
            rows.Add(row);
            if ((bytes += PageCodec.SizeOf(row)) >= bytesMax)
                return store.Generation.Mark(new(rows, row.Key));
        }
        return store.Generation.Mark(new(rows, null));
    }

    private IEnumerable<KeyValuePair<RegisterKey, AcceptorState>> RowsIn(IStoreView view, RegisterKey? after, int bytesMax)
    {
        if (!(after?.CompareTo(First) >= 0))
        {
            after = First;
            if (view.Read(First) is var state && state != AcceptorState.Initial)
                yield return new(First, state);
        }
        while (after?.CompareTo(Last) < 0)
        {
            var page = view.ReadPageBefore(Encoding.UTF8.GetBytes($"{Last.Value}\0"), after, bytesMax);
            foreach (var row in page.Until(Last))
                yield return row;
            after = page.Upto;
        }
    }
}
