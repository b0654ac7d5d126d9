using Actors.Server.Transport;

namespace Actors.Server.Changes;

/// <summary>Remembers the Orleans clients that a new format would leave behind: while their connection is open, and for
/// <see cref="SilenceMax"/> after their last request.</summary>
/// <param name="reconfiguration">Knows the present format and the latest one.</param>
internal sealed class ClientWatch(Reconfiguration reconfiguration, TimeProvider time)
{
    /// <summary>Further clients are not remembered. The format waits for the others anyway.</summary>
    private const int SeenMax = 1000;

    private readonly Dictionary<(SeenClient Client, CancellationToken Closed), long> _seenAt = [];

    /// <summary>How long a running client may be silent. It asks for the gateways every 2 s, and a node that hangs costs it some
    /// more.</summary>
    public TimeSpan SilenceMax { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether a later format is to come. If not, no client is left behind.</summary>
    public bool IsNeeded => reconfiguration.Present.Format < reconfiguration.Formats.Max;

    /// <summary>Notes a request of a client.</summary>
    /// <param name="origin">Where it comes from.</param>
    /// <param name="format">See <see cref="SeenClient.Format"/>.</param>
    /// <param name="sign">What kind of request it is.</param>
    public void Note(Origin origin, int format, ClientSign sign)
    {
        if (!IsNeeded || format >= reconfiguration.Formats.Max)
            return;
        var key = (new SeenClient(origin.Name, format, sign), origin.Closed);
        lock (_seenAt)
            if (_seenAt.Count < SeenMax || _seenAt.ContainsKey(key))
                _seenAt[key] = time.GetTimestamp();
    }

    /// <summary>Also forgets the clients that are gone. Null if no later format is to come.</summary>
    /// <param name="votesSince">Since when this node votes; null if it does not.</param>
    public ClientReport? Report(DateTimeOffset? votesSince)
    {
        if (!IsNeeded)
            return null;
        lock (_seenAt)
        {
            foreach (var (key, at) in _seenAt)
                if (key.Closed is not { CanBeCanceled: true, IsCancellationRequested: false } && time.GetElapsedTime(at) >= SilenceMax)
                    _seenAt.Remove(key);
            return new([.. _seenAt.Keys.Select(key => key.Client).Distinct()], IsComplete: time.GetUtcNow() - votesSince >= SilenceMax);
        }
    }
}
