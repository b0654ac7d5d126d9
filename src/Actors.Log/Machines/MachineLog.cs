using Microsoft.Extensions.Logging;

namespace Actors.Log.Machines;

/// <summary>Warnings of a state machine, for events that no caller learns of.</summary>
internal static class MachineLog
{
    private static readonly Action<ILogger, string, long, Exception?> NoSnapshot = LoggerMessage.Define<string, long>(
        LogLevel.Warning,
        new EventId(1, nameof(NoSnapshot)),
        "State machine '{Name}': no snapshot was taken at slot {Slot}. The machine goes on, and the next snapshot is another attempt. "
            + "Until one succeeds, the log grows, and a process that starts needs longer. If it fails every time, correct the cause below."
    );

    private static readonly Action<ILogger, string, long, Exception?> OddSnapshot = LoggerMessage.Define<string, long>(
        LogLevel.Warning,
        new EventId(2, nameof(OddSnapshot)),
        "State machine '{Name}': the snapshot of the slots below {Next} cannot be read. The machine begins with the one before it, or with "
            + "the log. If the type of its state was changed, make it read what the earlier version wrote; the cause is below."
    );

    private static readonly Action<ILogger, string, Exception?> Misfit = LoggerMessage.Define<string>(
        LogLevel.Error,
        new EventId(3, nameof(Misfit)),
        "{Reason}"
    );

    public static void Stopped(this ILogger logger, Exception reason) => Misfit(logger, reason.Message, null);

    public static void SkippedSnapshot(this ILogger logger, string name, long next, Exception reason) =>
        OddSnapshot(logger, name, next, reason);

    public static void TookNoSnapshot(this ILogger logger, string name, long slot, Exception reason) =>
        NoSnapshot(logger, name, slot, reason);
}
