using Orleans.Metadata;

namespace Actors.Server.Transport;

/// <summary>The active nodes of Orleans' membership, by name. The list may be wrong: safety does not depend on it.</summary>
internal sealed class LiveNodes(IClusterMembershipService membership)
{
    private static readonly GrainType Acceptor = GrainType.Create("acceptor");

    private readonly Lock _lock = new();
    private volatile View _view = new(default, [], []);

    public IEnumerable<string> Names => Current().Keys;

    /// <summary>The names of all silos in the table, also of those that join or have ended.</summary>
    public IEnumerable<string> Listed => membership.CurrentSnapshot.Members.Values.Select(member => member.Name);

    public SiloAddress? Find(string node) => Current().GetValueOrDefault(node);

    /// <summary>The silo of a node. Callers check this before a call, because Orleans would retry a missing node for a while
    /// before it fails.</summary>
    /// <exception cref="SiloUnavailableException">The node is not in the cluster.</exception>
    public SiloAddress Require(string node) =>
        Find(node)
        ?? throw new SiloUnavailableException($"Node '{node}' is not in the cluster at present, and its acceptors run nowhere else.");

    /// <summary>The active silos that have no acceptors. A node that was removed still has them, so it is no guest while it runs.</summary>
    /// <param name="cluster">The grains that each silo has. A silo that is not known yet is left out.</param>
    public IReadOnlyList<string> GuestsIn(ClusterManifest cluster) =>
        [
            .. Current()
                .Where(silo => cluster.Silos.GetValueOrDefault(silo.Value) is { } manifest && IsGuest(manifest))
                .Select(silo => silo.Key)
                .Order(StringComparer.Ordinal),
        ];

    public static bool IsGuest(GrainManifest silo) => !silo.Grains.ContainsKey(Acceptor);

    private Dictionary<string, SiloAddress> Current()
    {
        var snapshot = membership.CurrentSnapshot;
        if (_view is { Silos.Count: > 0 } view && view.Version == snapshot.Version)
            return view.Silos;
        lock (_lock)
        {
            if (_view.Version > snapshot.Version)
                return _view.Silos;
            var active = snapshot.Members.Values.Where(member => member.Status == SiloStatus.Active).ToList();
            var silos = active.GroupBy(member => member.Name).ToDictionary(node => node.Key, node => LatestOf(_view, node));
            _view = new View(snapshot.Version, silos, [.. active.Select(member => member.SiloAddress)]);
            return silos;
        }
    }

    /// <summary>After a quick restart, both silos of a node may be listed; the later one is the node. Their generations decide only if
    /// neither was listed before: generations may come from a clock, which may have been corrected in between.</summary>
    private static SiloAddress LatestOf(View before, IEnumerable<ClusterMember> silos) =>
        silos
            .Select(silo => silo.SiloAddress)
            .OrderBy(address => before.Active.Contains(address))
            .ThenByDescending(before.Silos.ContainsValue)
            .ThenByDescending(address => address.Generation)
            .First();

    private sealed record View(MembershipVersion Version, Dictionary<string, SiloAddress> Silos, HashSet<SiloAddress> Active);
}
