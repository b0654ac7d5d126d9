namespace Actors.Torture.Registers;

/// <summary>A way into the cluster, with the results of its calls.</summary>
/// <param name="name">Its name.</param>
/// <param name="registers">The registers through this route.</param>
/// <param name="tellsRounds">Whether outcomes say how many classic rounds there were.</param>
internal sealed class Route(string name, IRegisters registers, bool tellsRounds)
{
    /// <summary>The name of the route that uses all nodes: if one is lost, the call goes on through another.</summary>
    public const string AnyNode = "any";

    private volatile bool _down;
    private int _kills;

    public string Name => name;

    public IRegisters Registers => registers;

    public bool TellsRounds => tellsRounds;

    public RouteTally Tally { get; } = new();

    /// <summary>Whether its only node was killed and is not back.</summary>
    public bool Down => _down;

    /// <summary>How often its only node was killed.</summary>
    public int Kills => Volatile.Read(ref _kills);

    public void OnKilled(long now)
    {
        _down = true;
        Interlocked.Increment(ref _kills);
        Tally.Gap.Pause(now);
    }

    /// <param name="onDecision">Called when a caller gets a decision through this route again.</param>
    public void OnBack(Action<long> onDecision)
    {
        Tally.Gap.Resume(onDecision);
        _down = false;
    }
}
