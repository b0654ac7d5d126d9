using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Checkers;

/// <summary>No zone holds a majority of a register's acceptors, and no change leaves a register without a quorum until its heirs have
/// inherited. The checker looks at where a sample of keys lies, not at the rule that puts them there.</summary>
internal static class PlacementChecker
{
    private static readonly RegisterKey[] Sample = [.. Enumerable.Range(0, 48).Select(number => new RegisterKey($"sample{number}"))];

    /// <returns>The violation; null if there is none.</returns>
    public static string? Check(Configuration configuration)
    {
        var layout = configuration.Layout;
        foreach (var key in Sample)
        {
            var zones = layout.AcceptorsOf(key).Select(acceptor => layout.ZoneOf(layout.Nodes[acceptor])).OfType<string>();
            if (zones.CountBy(zone => zone).FirstOrDefault(zone => 2 * zone.Value > layout.Quorums.Acceptors).Key is { } full)
                return $"zone {full} holds a majority of {key} in epoch {layout.Epoch}";
            var kept = configuration.AcceptorsOf(key).Count(node => configuration.SinceOf(node, key) < layout.Epoch);
            if (kept < layout.Quorums.Classic)
                return $"{key} keeps only {kept} of its acceptors in epoch {layout.Epoch}, so its callers wait for the heirs";
        }
        return null;
    }
}
