using Actors.Operations;
using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Cluster;

/// <summary>What a node reported at each look.</summary>
/// <param name="name">The name of the node.</param>
public sealed class NodeHistory(string name)
{
    /// <summary>How many looks are kept.</summary>
    public const int Length = 60;

    private readonly Queue<(NodeRates? Rates, long? StoreBytes)> _looks = new();
    private bool _isRefusing;

    /// <summary>The name of the node.</summary>
    public string Name => name;

    /// <summary>The latest report.</summary>
    internal NodeReport Latest { get; private set; } = new(name, "The node has not been polled yet.", null);

    /// <summary>The rates between the last two looks; null if the node did not answer both, or started in between.</summary>
    internal NodeRates? Rates => _looks.Count == 0 ? null : _looks.Last().Rates;

    /// <summary>Whether the node has answered any look that is kept.</summary>
    public bool IsKnown => Latest.Figures is not null || _looks.Any(look => look is not (null, null));

    /// <summary>How it is, in a word or two, and the colour for that.</summary>
    /// <param name="isCut">Whether it is cut off from the others.</param>
    internal (string How, string Tone) Describe(bool isCut = false) =>
        Latest switch
        {
            { Figures: null } when !_isRefusing => ("does not answer", "tone-bad"),
            _ when isCut => ("cut off", "tone-odd"),
            { Problem: not null } => ("does not vote", "tone-bad"),
            _ => ("votes", "tone-good"),
        };

    internal void Add(NodeReport report)
    {
        var rates = Latest.Figures is { } earlier && report.Figures is { } later ? NodeRates.Between(earlier, later) : null;
        _looks.Enqueue((rates, report.Figures?.StoreBytes));
        if (_looks.Count > Length)
            _looks.Dequeue();
        (Latest, _isRefusing) = (report, false);
    }

    /// <summary>The status overrules the report until the next look. A node does not know that its peers cannot reach it, and one that
    /// has lost its disk runs no silo that could report.</summary>
    internal void Overrule(ClusterStatus status)
    {
        var known = status.Nodes.FirstOrDefault(node => node.Name == name);
        if (known?.Cause is { } problem && (known.State == NodeState.Refusing || Latest.Figures is null))
            (Latest, _isRefusing) = (Latest with { Problem = problem }, known.State == NodeState.Refusing);
    }

    /// <summary>One figure over all looks, earliest first; null where there was none.</summary>
    internal IReadOnlyList<double?> Series(Func<NodeRates, double?> figure) =>
        [.. _looks.Select(look => look.Rates is { } rates ? figure(rates) : null)];

    /// <summary>The size of the store over all looks, earliest first; null where there was none.</summary>
    public IReadOnlyList<double?> StoreSizes() => [.. _looks.Select(look => (double?)look.StoreBytes)];
}
