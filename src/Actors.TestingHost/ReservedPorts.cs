using System.Net;
using System.Net.Sockets;
using Actors.Server.Hosting;

namespace Actors.Testing;

/// <summary>Consecutive ports of 127.0.0.1 for one silo, chosen by the operating system.</summary>
/// <remarks>Linux assigns ports at random, so another socket could get one while the silo is down. There they stay bound, without
/// listening, until this object is collected. Other systems let no silo listen on a bound port, and assign ports in turn.</remarks>
internal sealed class ReservedPorts
{
    private const int AttemptsMax = 100;

    private readonly List<Socket> _bound = [];

    /// <exception cref="SocketException">The machine has no free ports.</exception>
    public ReservedPorts()
    {
        for (var attempt = 1; _bound.Count == 0; attempt++)
            try
            {
                First = Bind(0);
                // At the end of the range, the same port is bound twice, which fails.
                for (var next = 1; next < WriteOnceNodeOptions.PortsPerNode; next++)
                    Bind(Math.Min(First + next, IPEndPoint.MaxPort));
            }
            catch (SocketException) when (attempt < AttemptsMax)
            {
                Release();
            }
        if (OperatingSystem.IsLinux())
            _bound.ForEach(socket => socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true));
        else
        {
            // Moves the system's turn past these ports.
            Bind(0);
            Release();
        }
    }

    public int First { get; }

    private int Bind(int port)
    {
        // With ProtocolType.Tcp, .NET would share the port with another reservation.
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Unspecified);
        _bound.Add(socket);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }

    private void Release()
    {
        _bound.ForEach(socket => socket.Dispose());
        _bound.Clear();
    }
}
