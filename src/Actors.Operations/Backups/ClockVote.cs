namespace Actors.Operations;

/// <summary>Dates a backup by several clocks, so that one wrong clock does not spoil its time.</summary>
/// <param name="Time">The time on which most clocks agree.</param>
/// <param name="Problem">Names the clocks that differ; null if none does.</param>
internal sealed record ClockVote(DateTimeOffset Time, string? Problem)
{
    /// <summary>The nodes of a cut read their clocks within a second.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(2);

    /// <param name="clocks">At least one reading, by the name of the clock's owner.</param>
    /// <param name="previous">The time of the backup before. In a tie, the earliest time after it wins.</param>
    public static ClockVote Of(IReadOnlyDictionary<string, DateTimeOffset> clocks, DateTimeOffset? previous = null)
    {
        var time = clocks.Values.MinBy(own => (clocks.Values.Count(other => Differ(own, other)), own < previous, own));
        var wrong =
            from clock in clocks
            where Differ(clock.Value, time)
            let seconds = Math.Round((clock.Value - time).TotalSeconds)
            let amount = Amounts.OfTime(TimeSpan.FromSeconds(Math.Abs(seconds)))
            select $"The clock of {clock.Key} is {amount} {(seconds > 0 ? "ahead of" : "behind")} the time that dates the backups.";
        return new(time, wrong.Any() ? string.Join(' ', wrong) : null);
    }

    private static bool Differ(DateTimeOffset one, DateTimeOffset other) => (one - other).Duration() > Tolerance;
}
