using System.Globalization;

namespace Actors.Bench.Load;

/// <summary>The memory of servers.</summary>
internal static class Memory
{
    /// <summary>The most that a process has had resident.</summary>
    public static double PeakMiB(int process)
    {
        const string Peak = "VmHWM:";
        const double KiBPerMiB = 1024;
        var line = File.ReadLines($"/proc/{process}/status").First(line => line.StartsWith(Peak, StringComparison.Ordinal));
        return double.Parse(line[Peak.Length..].Replace("kB", "", StringComparison.Ordinal), CultureInfo.InvariantCulture) / KiBPerMiB;
    }

    /// <summary>The same; null if the process has ended.</summary>
    public static double? PeakMiBIfRunning(int process)
    {
        try
        {
            return PeakMiB(process);
        }
        catch (Exception exception) when (exception is IOException or InvalidOperationException)
        {
            return null;
        }
    }
}
