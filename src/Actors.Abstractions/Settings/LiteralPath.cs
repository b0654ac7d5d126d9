using System.Text.RegularExpressions;

namespace Actors.Settings;

/// <summary>Finds paths that were written for a shell or for another system. They stay as they are, because data may be there.</summary>
internal static partial class LiteralPath
{
    /// <summary>A sentence with the place that the path really names; null if it has no surprise.</summary>
    /// <param name="setting">The name of the setting.</param>
    /// <param name="path">Its value.</param>
    public static string? Problem(string setting, string? path) =>
        string.IsNullOrWhiteSpace(path) || path.Contains('\0') || Surprise(path) is not { } part
            ? null
            : $"{setting} is '{path}'. {part} is taken literally, so the path is '{Path.GetFullPath(path)}'. "
                + "If you meant another place, write its full path, and move what is here to it while no process uses it.";

    private static string? Surprise(string path) =>
        ForShell().Match(path) is { Success: true } found ? $"'{found.Value}'"
        : !OperatingSystem.IsWindows() && ForWindows().Match(path) is { Success: true } drive ? $"'{drive.Value}'"
        : path != path.Trim() ? "The white space around it"
        : null;

    /// <summary>The home directory; variables of shells, Kubernetes, PowerShell and cmd; quotes that no shell has removed.</summary>
    [GeneratedRegex("""^~|(?<![^/\\])\$(env:)?[A-Za-z_]\w*|\$\{\w+\}|\$\(\w+\)|%[A-Za-z_]\w+%|^["']""")]
    private static partial Regex ForShell();

    [GeneratedRegex(@"^[A-Za-z]:(?=[\\/])|\\")]
    private static partial Regex ForWindows();
}
