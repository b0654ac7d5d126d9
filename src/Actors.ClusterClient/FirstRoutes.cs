namespace Actors.ClusterClient;

/// <summary>The routes on which a client begins when any node will do. They are few, because each costs a node an activation.</summary>
/// <remarks>Orleans keeps a route on the silo that it first led to, for as long as that runs. So all may lead to one node that cannot
/// answer, and others must take their place.</remarks>
internal sealed class FirstRoutes
{
    /// <summary>More than most clusters have nodes.</summary>
    public const int Count = 6;

    private volatile int _lowest;

    /// <summary>The number of one of them.</summary>
    public int Any() => (_lowest + Random.Shared.Next(Count)) % Routes.Max;

    /// <summary>Gives up a route that has failed.</summary>
    /// <returns>The route to try next.</returns>
    public int Leave(int route) => _lowest = (route + 1) % Routes.Max;
}
