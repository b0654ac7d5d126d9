namespace Actors.Streaming.Failures;

/// <summary>How many failures there may be. Events for which there is no room stay in their queue.</summary>
/// <param name="OfStreamMax">See <see cref="WriteOnceStreamOptions.FailuresMax"/>.</param>
internal readonly record struct FailureRoom(int OfStreamMax)
{
    /// <summary>Bounds the memory of the lists. As many again are reserved for streams that have few.</summary>
    private const int AllMax = 100_000,
        Few = 100;

    /// <summary>Whether a stream may have one more.</summary>
    /// <param name="all">How many all streams have.</param>
    /// <param name="own">How many this one has.</param>
    /// <param name="wasOffered">Whether the subscriber has had its time for these very events.</param>
    public bool Takes(int all, int own, bool wasOffered) =>
        all < Math.Max(AllMax, OfStreamMax) + (own < Few ? AllMax : 0) && (wasOffered || own < OfStreamMax);
}
