using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;

namespace Actors.Testing;

/// <summary>Pastes printed commands into a shell, where <c>actors</c> only tells its arguments.</summary>
internal static class Pasted
{
    /// <summary>Keys that a shell would run, split or change.</summary>
    public static IReadOnlyList<string> OddKeys { get; } =
    [
        "a$(touch x)",
        "acme|eu",
        "o'neil",
        "a';touch x;'`touch x`\"$HOME\\",
        "two  spaces * ~ #!1 >x",
        "a\ntouch x",
        "\u001b[2J\t\r%s\\n",
        "Köln\u00a0\u202e\u2019😀",
        "long " + new string('x', 200) + " ;touch x",
    ];

    /// <summary>The arguments of the one line that has a command: from its first words to the end of that line.</summary>
    public static async Task<string[]> ArgumentsAsync(string printed, string begin, string shell = "bash")
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Needs the shells of Linux.");
        Assert.DoesNotContain(printed, c => char.IsControl(c) && c is not '\n');
        var command = Assert.Single(Regex.Matches(printed, $"{Regex.Escape(begin)}.*")).Value;
        using var directory = new TempDirectory();
        var line = command.StartsWith("actors ", StringComparison.Ordinal) ? command : $"actors {command}";
        using var process = Programs.Start(
            new ProcessStartInfo(shell, ["-c", $"exec 2>&1; actors() {{ printf '%s\\0' \"$@\"; }}\n{line}"])
            {
                WorkingDirectory = directory.Path,
                StandardOutputEncoding = Encoding.UTF8,
            }
        );
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, $"{line}\n{output}");
        Assert.Empty(Directory.GetFileSystemEntries(directory.Path));
        return output.Split('\0')[..^1];
    }
}
