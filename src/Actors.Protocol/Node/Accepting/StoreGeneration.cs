using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>
/// How far a store has purged: see <see cref="PurgeList"/>. Pages of two generations may show two lives of one log, and merged, they would
/// bring a cleared state back or hide a new one. So the page of a store that lags is first made what that store would give after the purge.
/// </summary>
/// <param name="number">The last generation whose list the store has applied.</param>
/// <param name="list">That list; null if it is trimmed, which means that no node lags.</param>
internal sealed class StoreGeneration(long number, Proposal? list)
{
    private HashSet<string>? _purged;

    /// <inheritdoc cref="StoreGeneration" path="/param[@name='number']"/>
    public long Number => number;

    /// <inheritdoc cref="StoreGeneration" path="/param[@name='list']"/>
    public Proposal? List => list;

    /// <summary>That of a store.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static StoreGeneration Of(IRegisterStore store) => Of(store.Read);

    /// <inheritdoc cref="Of(IRegisterStore)"/>
    public static StoreGeneration Of(Func<RegisterKey, AcceptorState> read) => At(read, StorePurges.GenerationOf(read));

    /// <summary>The latest one of some pages.</summary>
    public static StoreGeneration LatestOf(IEnumerable<StorePage> pages) =>
        pages.MaxBy(page => (page.Generation, page.LastPurge is not null)) is { } page
            ? new(page.Generation, page.LastPurge)
            : new(0, null);

    /// <summary>Reads a page of a store that may purge meanwhile, again until all of it is of one generation, and notes that.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static StorePage Read(IRegisterStore store, Func<StorePage> read)
    {
        while (true)
        {
            var before = StorePurges.GenerationOf(store.Read);
            var page = read();
            if (StorePurges.GenerationOf(store.Read) == before)
                return page with { Generation = before };
        }
    }

    /// <summary>Reads a page with its generation and the list of that: see <see cref="IRegisterStore.ReadPage"/>.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public static StorePage ReadPage(IRegisterStore store, RegisterKey? after, int bytesMax)
    {
        var page = Read(store, () => store.ReadPage(after, bytesMax));
        return At(store.Read, page.Generation).Mark(page);
    }

    /// <summary>Whether it is known which logs were purged since a generation.</summary>
    public bool Follows(long earlier) => earlier == number || (earlier == number - 1 && list is not null);

    /// <summary>Whether the row that a store of an earlier generation has under a key surely belongs to the present life of its
    /// log.</summary>
    public bool Keeps(long earlier, RegisterKey key) =>
        earlier == number
        || PurgeList.LogOf(key) is not { } log
        || (Follows(earlier) && !(_purged ??= [.. PurgeList.Decode(list!.Value) ?? []]).Contains(log));

    /// <summary>A page with only the rows that it <see cref="Keeps"/>.</summary>
    public StorePage Advance(StorePage page) =>
        page.Generation == number
            ? page
            : Mark(page with { Registers = [.. page.Registers.Where(row => Keeps(page.Generation, row.Key))] });

    /// <summary>Advances the pages of nodes. It leaves out those that it does not follow: their acceptors would seem never to have
    /// voted.</summary>
    public Dictionary<string, StorePage> Advance(IEnumerable<KeyValuePair<string, StorePage>> pages) =>
        pages.Where(page => Follows(page.Value.Generation)).ToDictionary(page => page.Key, page => Advance(page.Value));

    private static StoreGeneration At(Func<RegisterKey, AcceptorState> read, long number) =>
        new(number, number > 0 ? read(PurgeList.KeyOf(number)).Chosen : null);

    /// <summary>A page of a store that is in this generation.</summary>
    public StorePage Mark(StorePage page) => page with { Generation = number, LastPurge = list };
}

/// <summary>A store at one moment: see <see cref="IRegisterStore.Freeze"/>.</summary>
/// <param name="Generation">Its generation then.</param>
internal sealed record FrozenStore(StoreGeneration Generation, IStoreView Rows) : IDisposable
{
    /// <summary>Reads a page with its generation.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public StorePage ReadPage(RegisterKey? after, int bytesMax) => Generation.Mark(Rows.ReadPage(after, bytesMax));

    public void Dispose() => Rows.Dispose();
}
