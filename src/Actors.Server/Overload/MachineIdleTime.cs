namespace Actors.Server.Overload;

/// <summary>The idle time of all cores of this machine. A process's own processor time does not show that other processes take the
/// cores.</summary>
internal static class MachineIdleTime
{
    private const double TicksPerSecond = 100;

    /// <summary>Null if the system does not report it.</summary>
    public static TimeSpan? Read()
    {
        try
        {
            return OperatingSystem.IsLinux() ? Parse(File.ReadLines("/proc/stat").FirstOrDefault("")) : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>A core that waits for a disk is idle too. Some sandboxes report only zeros.</summary>
    internal static TimeSpan? Parse(string line) =>
        line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is ["cpu", _, _, _, var idle, var waiting, ..]
        && long.TryParse(idle, out var idleTicks)
        && long.TryParse(waiting, out var waitingTicks)
        && idleTicks > 0
            ? TimeSpan.FromSeconds((idleTicks + waitingTicks) / TicksPerSecond)
            : null;
}
