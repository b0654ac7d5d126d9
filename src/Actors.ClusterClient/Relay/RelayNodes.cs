using Actors.Runtime;

namespace Actors.ClusterClient.Relay;

/// <summary>Chooses the node that relays decisions to a client: the one that did so last, or the first to answer that has not just failed.
/// One caller at a time.</summary>
/// <param name="greet">Makes a handshake on a route, by the route's number. Returns null if the node belongs to another cluster or
/// epoch.</param>
internal sealed class RelayNodes(Func<long, Task<RelayNode?>> greet, TimeProvider time)
{
    /// <summary>Orleans chooses the node of a route, so some routes are tried at once. Each route costs a node an activation.</summary>
    private const int RoutesAtOnce = 6,
        RoutesMax = 64;

    private const int FailuresMax = 3;

    private readonly HashSet<string> _failed = [];
    private int _route = Random.Shared.Next(RoutesMax);
    private RelayNode? _present;

    /// <summary>A node to ask; null if none is left to try. The next call tries all again.</summary>
    public async Task<RelayNode?> FindAsync()
    {
        if (_failed.Count < FailuresMax)
            _present ??= await SearchAsync().ConfigureAwait(false);
        if (_present is null)
            _failed.Clear();
        return _present;
    }

    /// <summary>The node has failed.</summary>
    public void OnFailure()
    {
        _failed.Add(_present!.Name);
        _present = null;
    }

    /// <summary>The node works, so those before it get another chance when it fails.</summary>
    public void OnSuccess() => _failed.Clear();

    private async Task<RelayNode?> SearchAsync()
    {
        var greetings = Enumerable.Range(0, RoutesAtOnce).Select(_ => TryGreetAsync(_route = (_route + 1) % RoutesMax)).ToList();
        await foreach (var greeting in Task.WhenEach(greetings).ConfigureAwait(false))
            if (await greeting.ConfigureAwait(false) is { } node && !_failed.Contains(node.Name))
                return node;
        return null;
    }

    private async Task<RelayNode?> TryGreetAsync(long route)
    {
        try
        {
            var greeting = greet(route);
            greeting.Ignore();
            return await greeting.WaitForAnswerAsync(RelaySession.AnswerTimeout, time).ConfigureAwait(false);
        }
        catch (Exception)
        {
            // The route leads nowhere at present.
            return null;
        }
    }
}

/// <summary>A node, and how to send it a request.</summary>
internal sealed record RelayNode(string Name, Func<RelayRequest, Task<RelayAnswer>> AskAsync);
