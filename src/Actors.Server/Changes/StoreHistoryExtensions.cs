using Actors.Protocol.Node.Identity;
using Actors.Server.Membership;

namespace Actors.Server.Changes;

/// <summary>Makes the reads that a <see cref="StoreHistory"/> needs.</summary>
internal static class StoreHistoryExtensions
{
    /// <exception cref="Clustering.ClusteringException">No quorum answers.</exception>
    public static async Task<T> AskAsync<T>(
        this StoreHistory history,
        Func<StoreHistory, T> question,
        RetryingRegisters registers,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var answer = question(history);
            if (history.TakeUnread() is not [_, ..] keys)
                return answer;
            history.OnRead(keys, await registers.ReadAllAsync(keys, cancellationToken));
        }
    }
}
