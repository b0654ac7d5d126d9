using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Transport;

/// <summary>Limits the connections of guests, clients and operators to the cluster transport, so that the rest of the port's connections
/// stays free for nodes. A connection takes its place with its first request, which tells the caller, and keeps it until it ends.</summary>
/// <param name="max">The most connections of guests and clients.</param>
/// <param name="ofOperators">How many more there may be for operators.</param>
/// <param name="logger">Reports refusals, at most every 10 s.</param>
/// <param name="time">The clock.</param>
internal sealed partial class CallerPlaces(int max, int ofOperators, ILogger logger, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly LogThrottle _full = new(time);

    /// <summary>Connections are known by the tokens that tell of their ends.</summary>
    private readonly HashSet<CancellationToken> _taken = [];
    private readonly Dictionary<CancellationToken, Action> _direct = [];

    /// <summary>What a refused caller is told.</summary>
    public string Refusal { get; } =
        $"Guests and clients hold {max} connections to this node's cluster transport, and the rest is kept for nodes and operators. "
        + "Raise ConnectionsMax on the nodes.";

    /// <summary>Whether a direct connection may stay, until another caller needs its place. Grain calls can carry its batches.</summary>
    public bool TryTakeDirect(Action close, CancellationToken closed)
    {
        lock (_lock)
        {
            if (_taken.Count >= max)
                return Refuse();
            _taken.Add(closed);
            _direct[closed] = close;
        }
        FreeAt(closed);
        return true;
    }

    /// <summary>Whether a connection of HTTP/2 may stay.</summary>
    public bool TryTake(bool isOperator, CancellationToken closed)
    {
        Action? closeOther = null;
        lock (_lock)
        {
            if (_taken.Contains(closed))
                return true;
            if (_taken.Count >= max + (isOperator ? ofOperators : 0))
            {
                if (_direct.Count == 0)
                    return Refuse();
                var other = _direct.Keys.First();
                _direct.Remove(other, out closeOther);
                _taken.Remove(other);
            }
            _taken.Add(closed);
        }
        closeOther?.Invoke();
        FreeAt(closed);
        return true;
    }

    private void FreeAt(CancellationToken closed) =>
        closed.UnsafeRegister(
            _ =>
            {
                lock (_lock)
                {
                    _taken.Remove(closed);
                    _direct.Remove(closed);
                }
            },
            null
        );

    private bool Refuse()
    {
        if (_full.IsDue(Refusal))
            LogFull(Refusal);
        return false;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A connection was refused: {Refusal}")]
    private partial void LogFull(string refusal);
}
