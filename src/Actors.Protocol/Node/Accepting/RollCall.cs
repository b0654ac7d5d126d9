using Actors.Protocol.Node.Identity;

namespace Actors.Protocol.Node.Accepting;

/// <summary>
/// The first thing after a start: a node votes only once the nodes have told what they have seen of its store. Otherwise a node whose store
/// was put back from an older copy would vote before it can learn that it is behind. A majority must have answered. The others may be down,
/// so the node does not wait for them without end; but the only one that remembers may be among them, so each is asked once more after
/// that.
/// </summary>
internal sealed class RollCall
{
    private const string Unheard = "The node is waiting for a majority of the nodes to confirm that its store is up to date.";

    private readonly ClusterLayout _layout;
    private readonly HashSet<string> _answered,
        _silent = [];

    /// <param name="layout">The nodes.</param>
    /// <param name="node">The one that starts.</param>
    public RollCall(ClusterLayout layout, string node)
    {
        (_layout, _answered) = (layout, layout.IndexOf(node) < 0 ? [] : [node]);
        Gate.Close(Unheard);
        OpenIfOver();
    }

    /// <summary>Open once it is over.</summary>
    public VotingGate Gate { get; } = new();

    /// <summary>Whether a majority has answered, itself included, and everybody else has answered too or failed to since.</summary>
    public bool IsOver => HasMajority && _answered.Count + _silent.Count == _layout.Nodes.Count;

    /// <summary>Those to ask, again and again until the roll call is over.</summary>
    public IReadOnlyList<string> Missing => [.. _layout.Nodes.Where(name => !_answered.Contains(name))];

    private bool HasMajority => _answered.Count > _layout.Nodes.Count / 2;

    /// <summary>A node has answered, and the acceptors of this one know what it has seen of their store.</summary>
    public void OnAnswer(string other)
    {
        if (_layout.IndexOf(other) < 0)
            return;
        _answered.Add(other);
        _silent.Remove(other);
        OpenIfOver();
    }

    /// <summary>A node was asked and has not answered: it cannot be reached, or took too long.</summary>
    /// <param name="other">The node.</param>
    /// <param name="because">The reason, which explains why this node waits.</param>
    public void OnSilence(string other, string? because = null)
    {
        if (because is not null && !IsOver)
            Gate.Close($"{Unheard} From '{other}': {because}");
        // Before, it may have been this node that could not reach any other.
        if (HasMajority && _layout.IndexOf(other) >= 0 && !_answered.Contains(other))
            _silent.Add(other);
        OpenIfOver();
    }

    private void OpenIfOver()
    {
        if (IsOver)
            Gate.Open();
    }
}
