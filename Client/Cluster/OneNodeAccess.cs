using Actors.Operations;

namespace Actors.Client.Cluster;

/// <summary>A cluster through the one node that was given.</summary>
internal sealed class OneNodeAccess(OperatorClient node) : IClusterAccess
{
    public Task<T> AskAsync<T>(Func<OperatorClient, Task<T>> call, CancellationToken cancellationToken) => call(node);

    public Task<IReadOnlyList<OperatorClient>> FindAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<OperatorClient>>([node]);

    public void Dispose() => node.Dispose();
}
