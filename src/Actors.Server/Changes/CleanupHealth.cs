using Actors.Infrastructure;
using Actors.Runtime;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Compaction;

/// <summary>Logs the progress of a node's cleanup, and lists a problem while it fails or stalls.</summary>
internal sealed partial class CleanupHealth(IOptions<SiloOptions> silo, [OwnClock] TimeProvider time, ILogger<Cleaner> logger)
    : IProblemSource
{
    private static readonly TimeSpan StepMax = TimeSpan.FromMinutes(5);

    private readonly LogThrottle _lines = new(time);
    private volatile Attempt? _last;

    private string Node => silo.Value.SiloName;

    /// <summary>The change is settled, and the node begins to read its store. An earlier failure counts until a step succeeds.</summary>
    public void OnBegin() => _last ??= new(time.GetTimestamp(), null);

    public void OnStep(long deleted)
    {
        _last = new(time.GetTimestamp(), null);
        if (deleted > 0 && _lines.IsDue(nameof(OnStep)))
            LogProgress(logger, Node, deleted);
    }

    public void OnFailure(string problem)
    {
        if (_last?.Problem != problem)
            LogFailure(logger, Node, problem);
        _last = new(time.GetTimestamp(), problem);
    }

    /// <summary>All is deleted and compacted. The sizes are null for a store that is not ours.</summary>
    public void OnFreed(long deleted, long? bytesBefore, long? bytes) =>
        LogFreed(
            logger,
            Node,
            deleted,
            bytes is null ? "" : FormattableString.Invariant($" Its store has {bytes / 1e6:N1} MB, and had {bytesBefore / 1e6:N1} MB.")
        );

    /// <summary>Nothing is being deleted any more.</summary>
    public void Forget() => _last = null;

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(
            _last switch
            {
                { Problem: { } problem } => [Behind(problem, "Fix the cause. The node tries again by itself.")],
                { At: var at } when time.GetElapsedTime(at) is var idle && idle >= StepMax =>
                [
                    Behind($"Its store has not answered for {(int)idle.TotalMinutes} minutes.", "Check its disk, and restart the node."),
                ],
                _ => [],
            }
        );

    private Finding Behind(string reason, string remedy) =>
        new(ProblemNames.CleanupBehind, Node, $"It cannot delete the registers that it no longer accepts. {reason}", remedy);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Node {Node} deletes the registers that it no longer accepts: {Deleted} so far."
    )]
    private static partial void LogProgress(ILogger logger, string node, long deleted);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} has deleted {Deleted} registers that it no longer accepts.{Size}")]
    private static partial void LogFreed(ILogger logger, string node, long deleted, string size);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Node {Node} cannot delete the registers that it no longer accepts, and will try again: {Problem}"
    )]
    private static partial void LogFailure(ILogger logger, string node, string problem);

    private sealed record Attempt(long At, string? Problem);
}
