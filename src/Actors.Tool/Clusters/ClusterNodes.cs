using Actors.ClusterClient.Direct;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Finds the nodes of a cluster by the address of one. The first answer about the cluster tells the others; if the node that is
/// asked dies, one of them is asked.</summary>
/// <param name="given">The addresses that were given: base ports, or those of the cluster transport.</param>
/// <param name="clientOf">Makes a client of a port of the cluster transport.</param>
/// <param name="answerMax">How long a node may take to show that it answers.</param>
internal sealed class ClusterNodes(
    IReadOnlyList<NodeAddress> given,
    Func<NodeAddress, OperatorClient> clientOf,
    TimeSpan answerMax,
    TimeProvider time
) : IClusterAccess
{
    /// <summary>The port of the cluster transport is so far above the base port of a node.</summary>
    private const int TransportOffset = 2;

    /// <summary>How long the first node has before the next one is asked too.</summary>
    private static readonly TimeSpan Stagger = TimeSpan.FromMilliseconds(200);

    private readonly Dictionary<NodeAddress, OperatorClient> _clients = [];
    private IReadOnlyList<NodeAddress> _known = [];
    private NodeAddress? _present,
        _lost;

    public async Task<T> AskAsync<T>(Func<OperatorClient, Task<T>> call, CancellationToken cancellationToken)
    {
        for (var lost = 0; ; lost++)
        {
            var node = (await FindAsync(cancellationToken))[0];
            try
            {
                var answer = await call(node);
                if (answer is ClusterStatus status)
                    Learn(status);
                return answer;
            }
            catch (UnreachableException) when (lost <= _known.Count)
            {
                (_lost, _present) = (_present, null);
            }
        }
    }

    public async Task<IReadOnlyList<OperatorClient>> FindAsync(CancellationToken cancellationToken)
    {
        var present = _present ??= await FindFirstAsync(cancellationToken);
        return [.. _known.Where(node => node != present).Prepend(present).Select(ClientOf)];
    }

    public void Dispose()
    {
        foreach (var client in _clients.Values)
            client.Dispose();
    }

    private void Learn(ClusterStatus status) =>
        _known = [
            .. from node in status.Nodes
            let address = NodeAddress.TryParse(node.Address, out var read) ? read : (NodeAddress?)null
            where address is { Port: <= ushort.MaxValue - TransportOffset }
            select TransportOf(address.Value),
        ];

    private async Task<NodeAddress> FindFirstAsync(CancellationToken cancellationToken)
    {
        using var found = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        // A node that was lost may still greet.
        var attempts = _known
            .Where(node => node != _lost)
            .Select(node => (Func<CancellationToken, Task<NodeAddress>>)(token => TryAsync(node, token)))
            .Concat(given.Select(node => (Func<CancellationToken, Task<NodeAddress>>)(token => TryGivenAsync(node, token))))
            .Select((attempt, turn) => BeginAsync(attempt, turn * Stagger, found.Token))
            .ToList();
        var problems = new List<Exception>();
        await foreach (var attempt in Task.WhenEach(attempts))
        {
            if (attempt.IsCompletedSuccessfully)
            {
                await found.CancelAsync();
                return await attempt;
            }
            cancellationToken.ThrowIfCancellationRequested();
            problems.Add(attempt.Exception!.GetBaseException());
        }
        throw problems.OfType<RefusedException>().FirstOrDefault()
            ?? (Exception)
                new UnreachableException(
                    $"No node answers. {string.Join(' ', problems.Select(problem => problem.Message).Distinct())}",
                    problems[0].InnerException
                );
    }

    private async Task<NodeAddress> BeginAsync(Func<CancellationToken, Task<NodeAddress>> attempt, TimeSpan after, CancellationToken token)
    {
        await Task.Delay(after, time, token);
        return await attempt(token);
    }

    /// <summary>The configuration of a node has its base port, and its log that of the cluster transport: either may be given.</summary>
    private async Task<NodeAddress> TryGivenAsync(NodeAddress node, CancellationToken cancellationToken)
    {
        if (node.Port > ushort.MaxValue - TransportOffset)
            return await TryAsync(node, cancellationToken);
        try
        {
            return await TryAsync(TransportOf(node), cancellationToken);
        }
        catch (UnreachableException exception)
        {
            try
            {
                return await TryAsync(node, cancellationToken);
            }
            catch (Exception other) when (other is UnreachableException or RefusedException)
            {
                // It is the base port, so the first answer counts.
                throw new UnreachableException(exception.Message, exception.InnerException);
            }
        }
    }

    private async Task<NodeAddress> TryAsync(NodeAddress node, CancellationToken cancellationToken)
    {
        await HostResolver.Shared.PrepareAsync(node, cancellationToken);
        using var late = new CancellationTokenSource(answerMax, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            await ClientOf(node).GreetAsync(either.Token);
            return node;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new UnreachableException($"{node} does not answer within {answerMax.TotalSeconds:0.#} s.");
        }
    }

    private OperatorClient ClientOf(NodeAddress node)
    {
        lock (_clients)
            return _clients.TryGetValue(node, out var client) ? client : _clients[node] = clientOf(node);
    }

    private static NodeAddress TransportOf(NodeAddress node) => node with { Port = node.Port + TransportOffset };
}
