using Actors.Bench.Results;

namespace Actors.Bench.Reminders;

/// <summary>What reminders in write-once registers cost.</summary>
internal static class ReminderComparison
{
    /// <summary>The loads: set reminders that exist, and read those of a hundredth of the ring, as a silo does.</summary>
    public const string Set = "set",
        Read = "read";

    public const int SetCallers = 64,
        ReadCallers = 1;

    public static Comparison Comparison { get; } =
        new(
            "reminders",
            "write-once",
            [],
            [
                new("reminders set/s, 64 callers", Set, SetCallers, one => one.OpsS, 0),
                new("p50 ms to set a reminder, 64 callers", Set, SetCallers, one => one.P50Ms, 1),
                new("ranges of 1,000 reminders read/s, 1 caller", Read, ReadCallers, one => one.OpsS, 0),
                new("p50 ms of reading a range, 1 caller", Read, ReadCallers, one => one.P50Ms, 1),
            ]
        );
}
