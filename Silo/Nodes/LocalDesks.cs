using System.Runtime.CompilerServices;
using Actors.Demo;
using Actors.Rungs;
using Actors.Silo.Configuration;

namespace Actors.Silo.Nodes;

/// <summary>The order desks behind the HTTP API.</summary>
internal interface IOrderDesks
{
    /// <summary>Asks any desk.</summary>
    /// <param name="ask">A call that is safe to repeat at another desk.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="NoQuorumException">No node runs.</exception>
    Task<T> AskAsync<T>(Func<OrderDesk, CancellationToken, Task<T>> ask, CancellationToken cancellationToken);

    /// <inheritdoc cref="OrderList.ListAsync"/>
    Task<OrderPage> ListAsync(OrderState? state, string? after, int limit, CancellationToken cancellationToken);
}

/// <summary>An order desk at each node of this process, which uses the grains of that node. They take turns: see
/// <see cref="LocalRegisters.TryAsync"/>.</summary>
internal sealed class LocalDesks(LocalNodes nodes, LocalRegisters turns, TimeProvider time, OrderHistory history, SiloSettings settings)
    : IOrderDesks
{
    public Task<T> AskAsync<T>(Func<OrderDesk, CancellationToken, Task<T>> ask, CancellationToken cancellationToken) =>
        AskNodeAsync(
            (node, ended) => ask(PlainGrainsOf(node) is { } plain ? new(plain, time, history) : new(node.Grains, time, history), ended),
            cancellationToken
        );

    public Task<OrderPage> ListAsync(OrderState? state, string? after, int limit, CancellationToken cancellationToken) =>
        AskNodeAsync(
            (node, ended) => new OrderList(PlainGrainsOf(node) ?? (IRegisters)node.Registers).ListAsync(state, after, limit, ended),
            cancellationToken
        );

    private PaxosRegisters? PlainGrainsOf(NodeServices node) => settings.HasOrdersInGrains ? new(node.Grains, node.States) : null;

    private async Task<T> AskNodeAsync<T>(Func<NodeServices, CancellationToken, Task<T>> ask, CancellationToken cancellationToken)
    {
        var answer = await turns.TryAsync(async (node, ended) => new StrongBox<T>(await ask(node, ended)), cancellationToken);
        return answer is null ? throw new NoQuorumException(nodes.MissingBecause) : answer.Value!;
    }
}
