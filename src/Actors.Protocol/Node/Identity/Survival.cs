namespace Actors.Protocol.Node.Identity;

/// <summary>What a cluster can lose beside the nodes that are down. To survive, the registers of each store must keep a classic quorum,
/// and a majority of the nodes must remain, because no node starts without one.</summary>
/// <param name="Nodes">How many more nodes may fail, whichever they are.</param>
/// <param name="Zones">The zones of which any one may fail instead, in ordinal order. Those that are down already are left out.</param>
/// <param name="AnyZone">Whether there are zones, and each may fail.</param>
internal sealed record Survival(int Nodes, IReadOnlyList<string> Zones, bool AnyZone)
{
    /// <param name="stores">Each kind of store. All have the same nodes.</param>
    /// <param name="down">The nodes that do not vote.</param>
    /// <param name="zones">The nodes that fail with each zone. They need not be those that the layouts have in it.</param>
    public static Survival Of(IReadOnlyList<ServingLayout> stores, IReadOnlyCollection<string> down, ILookup<string, string> zones)
    {
        var all = stores[0].Layout.Nodes;
        var up = all.Except(down).ToList();
        // A node whose zone is not known may fail with any.
        var running = up.Except(zones.SelectMany(zone => zone)).Any() ? [] : zones.Where(zone => zone.Intersect(up).Any()).ToList();
        string[] spared = [.. from zone in running where SpareWithout([.. down, .. zone]) >= 0 select zone.Key];
        return new(
            Math.Max(0, SpareWithout(down)),
            [.. spared.Order(StringComparer.Ordinal)],
            spared.Length > 0 && spared.Length == running.Count
        );

        int SpareWithout(IReadOnlyCollection<string> lost) =>
            Math.Min(stores.Min(store => store.SpareWithout(lost)), all.Except(lost).Count() - (all.Count / 2 + 1));
    }
}

/// <summary>The layout of a store, with the nodes that vote in it and do not answer yet for the registers that they inherit.</summary>
/// <param name="Layout">The acceptors.</param>
/// <param name="Heirs">Those nodes.</param>
/// <param name="HeirsMax">The most heirs that one register has.</param>
internal sealed record ServingLayout(ClusterLayout Layout, IReadOnlyCollection<string> Heirs, int HeirsMax)
{
    /// <summary>A layout in which no node inherits.</summary>
    public ServingLayout(ClusterLayout layout)
        : this(layout, [], 0) { }

    /// <param name="succession">How the layout came about.</param>
    /// <param name="unfinished">The nodes that do not say that they have inherited everything.</param>
    public static ServingLayout Of(Succession succession, IEnumerable<string> unfinished) =>
        // Before acceptors leave, all of them inherit, and vote meanwhile.
        succession.IsNarrowing
            ? new(succession.Present)
            : new(
                succession.Present,
                [.. unfinished.Where(succession.Inherits)],
                Math.Max(1, succession.Present.Quorums.Acceptors - succession.Before.Quorums.Acceptors)
            );

    /// <summary>How many acceptors the worst register has beyond its classic quorum; negative if it lacks one. Each further node that
    /// fails can take one of them. Without heirs, this is negative exactly if the rest does not <see cref="ClusterLayout.Covers"/> the
    /// layout; with heirs, it may be too low.</summary>
    public int SpareWithout(IReadOnlyCollection<string> down) =>
        Layout.Quorums.Acceptors
        - Layout.Quorums.Classic
        - Math.Min(Layout.MostAcceptorsAmong([.. down, .. Heirs]), Layout.MostAcceptorsAmong(down) + HeirsMax);
}
