using Actors.ClusterClient.Tls;
using Actors.Runtime;

namespace Actors.ClusterClient.Direct;

/// <summary>Keeps a direct connection to a node open while it is used. There is none at first, after a failure, and to a node that takes
/// none. Meanwhile, batches travel by grain calls.</summary>
/// <param name="address">Where the cluster transport of the node listens.</param>
/// <param name="greeting">The node and the cluster that are meant.</param>
/// <param name="certificates">Those of this process; null without TLS.</param>
/// <param name="time">The clock.</param>
/// <param name="resolver">Null for the shared one.</param>
internal sealed class DirectLink(
    NodeAddress address,
    Greeting greeting,
    ClusterCertificates? certificates,
    TimeProvider time,
    HostResolver? resolver
) : IDisposable
{
    private static readonly TimeSpan OpenMax = TimeSpan.FromSeconds(2),
        PauseMin = TimeSpan.FromMilliseconds(100),
        PauseMax = TimeSpan.FromSeconds(10);

    private readonly HostResolver _resolver = resolver ?? HostResolver.Shared;
    private readonly Lock _lock = new();
    private DirectConnection? _connection;
    private bool _isOpening,
        _isOver;
    private long _triedAt;
    private TimeSpan _pause = TimeSpan.Zero;

    /// <summary>Where the node listens.</summary>
    public NodeAddress Address => address;

    /// <summary>Whether there is a connection.</summary>
    public bool IsOpen => Volatile.Read(ref _connection) is { HasEnded: false };

    /// <summary>The open connection; null if there is none. Then one is opened in the background.</summary>
    public DirectConnection? Connection
    {
        get
        {
            if (Volatile.Read(ref _connection) is { } connection && !connection.EndIfSilent())
                return connection;
            lock (_lock)
            {
                if (_isOpening || _isOver || time.GetElapsedTime(_triedAt) < _pause)
                    return null;
                (_isOpening, _triedAt) = (true, time.GetTimestamp());
            }
            _ = OpenAsync();
            return null;
        }
    }

    public void Dispose()
    {
        lock (_lock)
            _isOver = true;
        Volatile.Read(ref _connection)?.Dispose();
    }

    private async Task OpenAsync()
    {
        await Detached.FromCaller();
        DirectConnection? opened = null;
        try
        {
            var socket = await _resolver.ConnectAsync(address, certificates, OpenMax, CancellationToken.None).ConfigureAwait(false);
            using var deadline = new CancellationTokenSource(OpenMax, time);
            opened = await DirectConnection.OpenAsync(socket, greeting, certificates, time, deadline.Token).ConfigureAwait(false);
        }
        catch (Exception)
        {
            // Whatever the cause, batches travel by grain calls.
        }
        lock (_lock)
        {
            Volatile.Write(ref _connection, opened);
            _isOpening = false;
            _pause =
                opened is not null || _pause < PauseMin ? PauseMin
                : _pause * 2 < PauseMax ? _pause * 2
                : PauseMax;
            if (!_isOver)
                return;
        }
        opened?.Dispose();
    }
}
