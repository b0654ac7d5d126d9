using System.Text.RegularExpressions;

namespace Actors.Testing;

/// <summary>Observes which files and directories a process syncs.</summary>
internal static class Syncs
{
    /// <summary>Runs the program of these tests, and returns the synced paths in order.</summary>
    public static async Task<string[]> TraceAsync(params string[] arguments)
    {
        Assert.SkipUnless(
            Programs.Find("strace") is not null && (await Programs.RunSilentAsync(new("strace", "true"))).ExitCode == 0,
            "Needs strace(1)."
        );
        var (exitCode, trace) = await Programs.RunSilentAsync(
            new("strace", ["-fqy", "-e", "trace=fsync", "dotnet", typeof(Syncs).Assembly.Location, .. arguments])
        );
        Assert.True(exitCode == 0, trace);
        return [.. Regex.Matches(trace, @"fsync\(\d+<(.*?)>").Select(call => call.Groups[1].Value)];
    }
}
