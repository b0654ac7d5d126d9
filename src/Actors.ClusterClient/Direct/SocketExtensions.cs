using System.Net.Sockets;
using System.Reflection;
using Actors.Runtime;

namespace Actors.ClusterClient.Direct;

/// <summary>For both sides of a direct connection.</summary>
internal static class SocketExtensions
{
    private const int ReadableAndWritable = 3;

    /// <summary>.NET has no public way to complete a socket's pending calls. Only .NET 10 and 11 are known to tolerate an event without a
    /// cause. Windows has no such member, and its sockets overtake the pool's queue anyway.</summary>
    private static readonly PropertyInfo? AsyncContext = Environment.Version.Major is 10 or 11
        ? typeof(SafeSocketHandle).GetProperty("AsyncContext", BindingFlags.Instance | BindingFlags.NonPublic)
        : null;

    private static readonly MethodInfo? HandleEvents = AsyncContext?.PropertyType.GetMethod("HandleEventsInline");

    /// <summary>Whether the sockets of this runtime wait in the pool's queue, and cannot take the <see cref="PoolBypass"/>.</summary>
    public static bool LacksBypass => HandleEvents is null && !OperatingSystem.IsWindows();

    /// <summary>Adds a connected socket to the <see cref="PoolBypass"/> until the result is disposed; null if the runtime cannot.</summary>
    public static IDisposable? Bypass(this Socket socket) =>
        HandleEvents is not null
        && Delegate.CreateDelegate(typeof(Action<int>), AsyncContext!.GetValue(socket.SafeHandle), HandleEvents, throwOnBindFailure: false)
            is Action<int> handle
            ? PoolBypass.Add(() => handle(ReadableAndWritable))
            : null;

    /// <summary>Ends the connection within a minute if the other side is gone without a word, even if nothing is sent.</summary>
    public static void KeepAlive(this Socket socket)
    {
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 30);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 10);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 3);
    }
}
