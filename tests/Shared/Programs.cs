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
}
