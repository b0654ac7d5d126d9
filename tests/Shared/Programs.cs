using System.Diagnostics;

namespace Actors.Testing;

/// <summary>Programs that people install, or do not.</summary>
internal static class Programs
{
    /// <summary>The first of these that is on the path; null if none is.</summary>
    public static string? Find(params string[] names)
    {
        var directories = Environment.GetEnvironmentVariable("PATH")?.Split(Path.PathSeparator) ?? [];
        var ending = OperatingSystem.IsWindows() ? ".exe" : "";
        return names
            .SelectMany(name => directories.Select(directory => Path.Combine(directory, name + ending)))
            .FirstOrDefault(File.Exists);
    }

    /// <summary>Runs an assembly with <c>dotnet</c>. Wine has only the runtime (<c>tests/platforms</c>): there it runs by the starter
    /// beside it.</summary>
    public static ProcessStartInfo Dotnet(string assembly, params IEnumerable<string> arguments) =>
        OperatingSystem.IsWindows() && Find("dotnet") is null
            ? new(Path.ChangeExtension(assembly, ".exe"), arguments)
            : new("dotnet", [assembly, .. arguments]);

    /// <summary>Starts a program, whose output the caller reads. It must not share that of the tests, which carries their
    /// results.</summary>
    public static Process Start(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = true;
        return Process.Start(start)!;
    }

    /// <summary>Starts a program, and drops its output.</summary>
    public static Process StartSilent(ProcessStartInfo start)
    {
        var process = Start(start);
        process.BeginOutputReadLine();
        return process;
    }

    /// <summary>Runs such a program to its end.</summary>
    public static async Task<(int ExitCode, string Errors)> RunSilentAsync(ProcessStartInfo start)
    {
        start.RedirectStandardError = true;
        using var process = StartSilent(start);
        var errors = await process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync();
        return (process.ExitCode, errors);
    }
}
