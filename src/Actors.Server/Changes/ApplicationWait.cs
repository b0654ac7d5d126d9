using Actors.Protocol.Declarations;

namespace Actors.Server.Changes;

/// <summary>Keeps the format of servers while their application is stopped, because the application may return with its earlier release.
/// Each node measures the time by itself, and the first node whose wait is over begins the format.</summary>
/// <param name="roster">Reads the roster; returns null unless this node is a server.</param>
internal sealed class ApplicationWait(Func<CancellationToken, Task<Roster?>> roster, TimeProvider time)
{
    public static readonly TimeSpan Max = TimeSpan.FromHours(24);

    private readonly Lock _lock = new();
    private DateTimeOffset? _until;

    /// <summary>When the wait ends; null if this node does not wait.</summary>
    public DateTimeOffset? Until
    {
        get
        {
            lock (_lock)
                return _until > time.GetUtcNow() ? _until : null;
        }
    }

    /// <summary>Whether a format must wait. Call it when no guest runs, and nothing else holds the format back.</summary>
    public async Task<bool> HoldsAsync(IEnumerable<string> nodes, int format, CancellationToken cancellationToken)
    {
        var isStopped = (await roster(cancellationToken))?.HadEarlierApplication(nodes, format) == true;
        lock (_lock)
            _until = isStopped ? _until ?? time.GetUtcNow() + Max : null;
        return Until is not null;
    }

    /// <summary>The next stop of the application gets the whole time again.</summary>
    public void Reset()
    {
        lock (_lock)
            _until = null;
    }
}
