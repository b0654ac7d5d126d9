using System.Runtime.CompilerServices;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Runtime;
using Actors.Server.Background;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Changes;

/// <summary>Logs the progress of a node's cleanup, and lists a problem while it fails or stalls.</summary>
internal sealed partial class CleanupHealth(IOptions<SiloOptions> silo, [OwnClock] TimeProvider time, ILoggerFactory loggers)
    : IProblemSource
{
    public const string Subject = "cleanup";

    /// <summary>Users filter by it.</summary>
    private const string Category = "Actors.Server.Compaction.Cleaner";

    private static readonly TimeSpan StepMax = TimeSpan.FromMinutes(5);

    private readonly ILogger _logger = loggers.CreateLogger(Category);
    private readonly LogThrottle _lines = new(time);

    /// <summary>When the present step began; null while nothing is being deleted.</summary>
    private volatile StrongBox<long>? _stepAt;

    public Failures Failures { get; } =
        new(
            time,
            failure =>
            {
                if (failure.IsNews)
                    LogFailure(loggers.CreateLogger(Category), silo.Value.SiloName, failure.Reason);
            },
            loggers.CreateLogger(Category)
        );

    private string Node => silo.Value.SiloName;

    /// <summary>The change is settled, and the node begins to read its store. An earlier failure counts until a step succeeds.</summary>
    public void OnBegin() => _stepAt = new(time.GetTimestamp());

    public void OnStep(long deleted)
    {
        OnBegin();
        Failures.Forget(Subject);
        if (deleted > 0 && _lines.IsDue(nameof(OnStep)))
            LogProgress(_logger, Node, deleted);
    }

    /// <summary>All is deleted and compacted. The sizes are null for a store that is not ours.</summary>
    public void OnFreed(long deleted, long? bytesBefore, long? bytes) =>
        LogFreed(
            _logger,
            Node,
            deleted,
            bytes is { } now && bytesBefore is { } before
                ? $" The node's store has {Amounts.OfBytes(now)}, and had {Amounts.OfBytes(before)}."
                : ""
        );

    /// <summary>The last step has succeeded.</summary>
    public void OnDeleted()
    {
        OnEnd();
        Failures.Forget(Subject);
    }

    /// <summary>Nothing is being deleted any more.</summary>
    public void OnEnd() => _stepAt = null;

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(
            (Failures.Find(Subject), _stepAt) switch
            {
                ({ } failure, _) => [Behind(failure.Reason, "Fix the cause. The node tries again by itself.")],
                (_, { } step) when time.GetElapsedTime(step.Value) is var idle && idle >= StepMax =>
                [
                    Behind(
                        $"The node's store has not answered for {(int)idle.TotalMinutes} minutes.",
                        "Check its disk, and restart the node."
                    ),
                ],
                _ => [],
            }
        );

    private Finding Behind(string reason, string remedy) =>
        new(ProblemNames.CleanupBehind, Node, $"The node cannot delete the registers that it no longer accepts. {reason}", remedy);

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
}
