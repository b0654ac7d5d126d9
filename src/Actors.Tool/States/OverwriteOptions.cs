using System.CommandLine;

namespace Actors.Tool;

/// <summary>The options of a command that writes many states, some of which may have a newer version. Each argument is the help of
/// one.</summary>
internal sealed class OverwriteOptions(string dryRun, string overwrite, string keepNewer)
{
    public Option<bool> DryRun { get; } = new("--dry-run") { Description = dryRun };

    public Option<bool> Overwrite { get; } = new("--overwrite") { Description = overwrite };

    public Option<bool> KeepNewer { get; } = new("--keep-newer") { Description = keepNewer };

    /// <exception cref="UsageException">They contradict each other.</exception>
    public (bool IsDryRun, bool Overwrites, bool KeepsNewer) Read(ParseResult parsed) =>
        parsed.GetValue(Overwrite) && parsed.GetValue(KeepNewer)
            ? throw new UsageException("Use either --overwrite or --keep-newer.")
            : (parsed.GetValue(DryRun), parsed.GetValue(Overwrite), parsed.GetValue(KeepNewer));
}
