using System.Net;
using System.Net.Sockets;

namespace Actors.ClusterClient.Direct;

/// <summary>Connects to the first address of a host that answers (RFC 8305). A firewall may drop all packets of one address family, so the
/// next attempt begins while the earlier ones are still open.</summary>
internal static class AddressRace
{
    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(200);

    /// <param name="connect">One attempt, which has its own deadline.</param>
    /// <returns>The socket, or else the failure at each address, in the order of the failures.</returns>
    public static async Task<(Socket? Socket, (IPAddress Address, Exception Failure)[] Failures)> RunAsync(
        IPAddress[] addresses,
        Func<IPAddress, CancellationToken, Task<Socket>> connect,
        CancellationToken cancellationToken
    )
    {
        using var race = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var (waiting, open) = (new Queue<IPAddress>(Order(addresses)), new Dictionary<Task<Socket>, IPAddress>());
        List<(IPAddress, Exception)> failures = [];
        try
        {
            while (waiting.Count + open.Count > 0)
            {
                if (waiting.TryDequeue(out var address))
                    open[connect(address, race.Token)] = address;
                Task next = Task.WhenAny(open.Keys).WaitAsync(waiting.Count > 0 ? HeadStart : Timeout.InfiniteTimeSpan, cancellationToken);
                await next.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancellationToken.ThrowIfCancellationRequested();
                if (open.Keys.FirstOrDefault(attempt => attempt.IsCompleted) is not { } ended)
                    continue;
                open.Remove(ended, out address);
                try
                {
                    return (await ended.ConfigureAwait(false), []);
                }
                catch (Exception failure)
                {
                    failures.Add((address!, failure));
                }
            }
            return (null, [.. failures]);
        }
        finally
        {
            race.Cancel();
            foreach (var loser in open.Keys)
                CloseAsync(loser).Ignore();
        }

        static async Task CloseAsync(Task<Socket> attempt) => (await attempt.ConfigureAwait(false)).Dispose();
    }

    /// <summary>The families take turns. IPv4 comes first, because a node listens on that address of its own host.</summary>
    private static IPAddress[] Order(IPAddress[] addresses) =>
        [
            .. from family in addresses.GroupBy(address => address.AddressFamily)
            from address in family.Index()
            orderby address.Index, family.Key
            select address.Item,
        ];
}
