using System.Collections.Concurrent;
using Actors.Infrastructure;

namespace Actors.Server.Node;

/// <summary>The logs to which this node can append for other nodes.</summary>
internal sealed class ForwardedAppends
{
    private readonly ConcurrentDictionary<string, AppendForPeer> _logs = new();

    public AppendForPeer? Find(string log) => _logs.GetValueOrDefault(log);

    /// <summary>If a log has several writers, the latest one serves it.</summary>
    public IDisposable Add(string log, AppendForPeer append)
    {
        _logs[log] = append;
        return new Entry(_logs, new(log, append));
    }

    private sealed class Entry(ConcurrentDictionary<string, AppendForPeer> logs, KeyValuePair<string, AppendForPeer> entry) : IDisposable
    {
        public void Dispose() => logs.TryRemove(entry);
    }
}
