using Microsoft.Extensions.Logging;

namespace Actors.Log.Machines;

/// <summary>Warnings of a state machine, for events that no caller learns of.</summary>
internal static partial class MachineLog
{
    [LoggerMessage(
        1,
        LogLevel.Warning,
        "State machine '{Name}': no snapshot was taken at slot {Slot}. The machine goes on, and the next snapshot is another attempt. "
            + "Until one succeeds, the log grows, and a process that starts needs longer. If it fails every time, correct the cause below.",
        EventName = "NoSnapshot"
    )]
    public static partial void TookNoSnapshot(this ILogger logger, string name, long slot, Exception reason);

    [LoggerMessage(
        2,
        LogLevel.Warning,
        "State machine '{Name}': the snapshot of the slots below {Next} cannot be read. The machine begins with the one before it, or with "
            + "the log. If the type of its state was changed, make it read what the earlier version wrote; the cause is below.",
        EventName = "OddSnapshot"
    )]
    public static partial void SkippedSnapshot(this ILogger logger, string name, long next, Exception reason);

    [LoggerMessage(3, LogLevel.Error, "{Reason}", EventName = "Misfit")]
    public static partial void Stopped(this ILogger logger, string reason);
}
