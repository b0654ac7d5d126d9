using System.Text.Json.Serialization;

namespace Actors.Streaming.Queues;

/// <summary>How far a queue was delivered. Stored as JSON.</summary>
/// <param name="Agent">The agent that delivers the queue. Only its progress counts.</param>
/// <param name="Delivered">All subscriptions have the events before this position.</param>
/// <param name="Kept">The log keeps the events from this position on.</param>
/// <param name="Marks">Earlier progress, from which follows what to keep. The oldest comes first.</param>
internal sealed record QueueProgress(Guid Agent, long Delivered, long Kept, IReadOnlyList<ProgressMark> Marks)
{
    private const int MarksMax = 32;

    public static readonly QueueProgress None = new(Guid.Empty, 0, 0, []);

    /// <summary>The subscriptions that lack events before <see cref="Begin"/>, as <see cref="Lag.Encode"/> writes them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public byte[]? Replays { get; init; }

    /// <summary>All subscriptions but those of <see cref="Replays"/> have the events before this position. 0 if it is not behind
    /// <see cref="Delivered"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Passed { get; init; }

    /// <summary>For how long the events before <see cref="Passed"/> had waited.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<AgeMark>? Ages { get; init; }

    /// <summary>Null if the last agent was of 0.9.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CrashRecord? Crashes { get; init; }

    /// <summary>Where the next agent begins.</summary>
    [JsonIgnore]
    public long Begin => Math.Max(Delivered, Passed);

    /// <summary>The position of the first event that a subscription may lack, also in a replay.</summary>
    public long FindOldest() => Lag.Decode(Replays).Select(static lag => lag.Position).Append(Delivered).Min();

    /// <summary>The progress in a queue that ends at a position. A backup may know more of the progress than of the events. The events that
    /// follow were delivered to no subscription.</summary>
    public QueueProgress Within(long end) =>
        Begin <= end
            ? this
            : this with
            {
                Delivered = Math.Min(Delivered, end),
                Passed = Delivered < end ? end : 0,
                Ages = null,
                Kept = Math.Min(Kept, end),
                Marks = [.. Marks.Where(mark => mark.Position <= end)],
            };

    /// <summary>Whether <see cref="To"/> has work although nothing more was delivered: to mark the last events, or to let events
    /// go.</summary>
    public bool IsDue(DateTimeOffset now, TimeSpan retention) =>
        Kept < Delivered
        && (
            Marks is not [.., var last]
            || (last.Position < Delivered && now - last.At >= retention / MarksMax)
            || Marks.Any(mark => mark.Position > Kept && now - mark.At >= retention)
        );

    /// <summary>When the retention of the delivered event at a position ends at the latest.</summary>
    public DateTimeOffset ExpiryOf(long position, DateTimeOffset now, TimeSpan retention) =>
        Marks.Where(mark => mark.Position > position).Select(mark => mark.At).FirstOrDefault(now + (retention / MarksMax)) + retention;

    /// <summary>The progress once more was delivered.</summary>
    /// <param name="delivered">All subscriptions have the events before this position.</param>
    /// <param name="bytes">The bytes of all events so far.</param>
    /// <param name="retention">For how long to keep events that were delivered.</param>
    /// <param name="retentionBytes">About how many bytes of them to keep at most.</param>
    public QueueProgress To(long delivered, long bytes, DateTimeOffset now, TimeSpan retention, long retentionBytes)
    {
        if (retention <= TimeSpan.Zero)
            return this with { Delivered = delivered, Kept = delivered, Marks = [] };
        List<ProgressMark> marks = [.. Marks];
        if (marks.Count == 0 || now - marks[^1].At >= retention / MarksMax || bytes - marks[^1].Bytes >= retentionBytes / MarksMax)
            marks.Add(new ProgressMark(now, delivered, bytes));
        // What was delivered before a mark is at least as old as the mark.
        var over = marks.FindLastIndex(mark => now - mark.At >= retention || bytes - mark.Bytes >= retentionBytes);
        return this with
        {
            Delivered = delivered,
            Kept = over < 0 ? Kept : Math.Max(Kept, marks[over].Position),
            Marks = marks[Math.Max(over, 0)..],
        };
    }
}

/// <summary>Progress at a time.</summary>
/// <param name="At">The time.</param>
/// <param name="Position">All subscriptions had the events before this position.</param>
/// <param name="Bytes">The bytes of all events until then.</param>
internal readonly record struct ProgressMark(DateTimeOffset At, long Position, long Bytes);
