using System.Net;
using System.Net.Sockets;

namespace Actors.Testing;

/// <summary>
/// Free ports for tests. They are below the ports that the system assigns by itself. Each test process claims a block of them, because a
/// test chooses a port long before a node listens on it, and needs it again when the node restarts.
/// </summary>
internal static class FreePorts
{
    private const int Lowest = 10_000,
        BlockSize = 1_000,
        Blocks = 22,
        PortsPerNode = 3;

    /// <summary>Claimed until the process ends.</summary>
    private static readonly (FileStream Claim, int First) s_block = ClaimBlock();

    /// <summary>Tests of Orleans' default ports listen on these.</summary>
    private static readonly int[] s_ofOrleans = [11_111, 30_000];

    private static int s_next = s_block.First;

    public static int One() => Consecutive(1);

    /// <summary>A cluster of nodes n1, n2, ... on this machine.</summary>
    public static string Cluster(int nodes) =>
        string.Join(',', Enumerable.Range(1, nodes).Select(node => $"n{node}=127.0.0.1:{Consecutive(PortsPerNode)}"));

    /// <summary>None is given out twice soon, so that the nodes of a cluster never want the same.</summary>
    public static int Consecutive(int count)
    {
        while (true)
        {
            var end = Interlocked.Add(ref s_next, count);
            if (end > s_block.First + BlockSize)
                Interlocked.Exchange(ref s_next, s_block.First);
            else if (Enumerable.Range(end - count, count).All(port => !s_ofOrleans.Contains(port) && IsFree(port)))
                return end - count;
        }
    }

    private static (FileStream Claim, int First) ClaimBlock()
    {
        for (var block = Random.Shared.Next(Blocks); ; block = (block + 1) % Blocks)
        {
            var first = Lowest + block * BlockSize;
            try
            {
                var claim = Path.Combine(Path.GetTempPath(), $"actors-tests-ports-{first}");
                // The file may be another user's, which can only be read.
                var mode = File.Exists(claim) ? FileMode.Open : FileMode.OpenOrCreate;
                return (new FileStream(claim, mode, FileAccess.Read, FileShare.None), first);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // Another process has it.
            }
        }
    }

    /// <summary>Whether nothing listens on it.</summary>
    public static bool IsFree(int port)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
