namespace Actors.Operations;

/// <summary>Makes the <see cref="FollowerReport"/>, and tells the follower's caller of each new warning once.</summary>
internal sealed class FollowerWarnings(IProgress<BackupEvent>? events)
{
    /// <summary>How many warnings of a kind a status shows.</summary>
    private const int ShownMax = 3;

    private string[] _told = [];

    /// <inheritdoc cref="ClockVote.Problem"/>
    public string? Clock { get; set; }

    public FollowerReport Report(FollowedDirectory directory, ContinuousBackupOptions options)
    {
        string[] damage = [.. directory.Chains.Select(chain => chain.Problem).OfType<string>()];
        string[] kept = options.KeepProblem is { } problem ? [problem] : [.. directory.Kept];
        string[] all = [.. damage.Concat(kept).Append(Clock).OfType<string>()];
        foreach (var warning in all.Except(_told))
            events?.Report(new(BackupEventKind.Warning, warning));
        _told = all;
        var reasons = Array.ConvertAll(kept, RetentionFile.WithoutCommand);
        return new(Join(damage), Clock, Join(reasons), directory.Chains.Exists(chain => chain.IsDenied));
    }

    private static string? Join(string[] warnings) =>
        warnings is []
            ? null
            : (warnings.Length > ShownMax ? $"The last {ShownMax} of {warnings.Length} chains: " : "")
                + string.Join(" | ", warnings.TakeLast(ShownMax));
}
