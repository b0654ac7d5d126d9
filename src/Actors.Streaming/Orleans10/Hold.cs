using Actors.Streaming.Queues;

namespace Actors.Streaming.Orleans10;

/// <summary>Where a subscription is in its stream. The lock of the cache guards it.</summary>
internal interface IPlace
{
    /// <summary>Its position is the greatest number if the subscription lacks nothing.</summary>
    Lag Lag { get; }

    /// <summary>Null if it is not known.</summary>
    GrainId? Subscriber { get; }

    /// <summary>Whether the subscription has ended, or has another place.</summary>
    bool IsDisposed { get; }

    /// <summary>The first event of the stream that is in memory is about to leave it.</summary>
    void OnEvicting(long position);

    /// <summary>The events that it lacks before a position are in the failures.</summary>
    void SkipTo(long position);
}

/// <summary>Why a subscription has no cursor.</summary>
internal enum HoldState
{
    /// <summary>The agent does not know it, and must ask for the subscriptions of its stream.</summary>
    Expected,

    /// <summary>It stands for all subscriptions of a stream while they are looked up.</summary>
    Registering,

    /// <summary>It stands for the subscriptions that the agent may have missed, while it reads their list again.</summary>
    Checking,

    /// <summary>The agent asks the subscriber where to begin.</summary>
    Joining,

    /// <summary>It is implicit, and its class has no grain for the key of the stream.</summary>
    Impossible,
}

/// <summary>The place of a subscription that has no cursor. The progress of the queue does not pass it.</summary>
/// <param name="stream">The events of its stream.</param>
/// <param name="lag">What it lacks at first.</param>
/// <param name="since">The timestamp of now.</param>
internal sealed class Hold(StreamEvents stream, Lag lag, long since) : IPlace
{
    private long _from = lag.Position;

    public long Since => since;

    public HoldState State { get; set; }

    public GrainId? Subscriber { get; set; }

    /// <summary>Why its subscriber was not found, if an exception says so.</summary>
    public Trouble? Trouble { get; set; }

    /// <summary>Whether the list of subscriptions may have changed since the agent last asked for it.</summary>
    public bool IsOutdated { get; set; }

    public bool IsDisposed { get; set; }

    public Lag Lag => lag with { Position = _from < stream.Start ? _from : stream.FirstFrom(_from)?.Position ?? long.MaxValue };

    /// <summary>It may lack the events from a position on, too.</summary>
    public void GoBackTo(long position) => _from = Math.Min(_from, position);

    public void OnEvicting(long position)
    {
        if (_from >= stream.Start)
            _from = Math.Max(_from, position);
    }

    public void SkipTo(long position) => _from = Math.Max(_from, position);
}
