using System.Runtime.CompilerServices;
using Actors.Demo;

namespace Actors.Silo.Nodes;

/// <summary>The order desks behind the HTTP API.</summary>
internal interface IOrderDesks
{
    /// <summary>Asks any desk.</summary>
    /// <param name="ask">A call that is safe to repeat at another desk.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="NoQuorumException">No node runs.</exception>
    Task<T> AskAsync<T>(Func<OrderDesk, CancellationToken, Task<T>> ask, CancellationToken cancellationToken);
}

/// <summary>An order desk at each node of this process, which uses the grains of that node. They take turns: see
/// <see cref="LocalRegisters.TryAsync"/>.</summary>
internal sealed class LocalDesks(LocalNodes nodes, LocalRegisters turns, TimeProvider time, OrderHistory history) : IOrderDesks
{
    public async Task<T> AskAsync<T>(Func<OrderDesk, CancellationToken, Task<T>> ask, CancellationToken cancellationToken)
    {
        var answer = await turns.TryAsync(
            async (node, ended) => new StrongBox<T>(await ask(new OrderDesk(node.Grains, time, history), ended)),
            cancellationToken
        );
        return answer is null ? throw new NoQuorumException(nodes.MissingBecause) : answer.Value!;
    }
}
