using System.Runtime.CompilerServices;
using Actors.Infrastructure;
using Actors.Server.Background;
using Actors.Server.Changes;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Storage.RocksDb;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Compaction;

/// <summary>Compacts a node's store so often that nothing deleted stays for <see cref="WriteOnceOptions.CompactWithin"/>, and lists a
/// problem if it cannot. The store remembers the last time, so restarts do not put it off.</summary>
internal sealed partial class Compactor(
    NodeStore store,
    IOptions<WriteOnceOptions> options,
    IOptions<SiloOptions> silo,
    [OwnClock] TimeProvider time,
    Scheduler scheduler,
    JobHost host,
    ILogger<Compactor> logger,
    NoteErasure? notes = null,
    QueueTrims? queues = null
) : ServingWork(host, "compaction"), IProblemSource, IStoreFiles
{
    /// <summary>How many checks pass before a failed compaction is tried again, and before a node that was down is overdue.</summary>
    private const int GraceChecks = 15;

    private const string Subject = "compaction";

    private static readonly TimeSpan CheckMax = TimeSpan.FromMinutes(1);

    /// <summary>How long an operator waits for readers of the notes: enough for a backup each minute.</summary>
    private static readonly TimeSpan ReaderTimeout = TimeSpan.FromSeconds(90);

    private readonly long _started = time.GetTimestamp();
    private readonly Failures _failures = new(time, failure => LogFailure(logger, failure.Reason), logger);

    /// <summary>When the last complete compaction of this process began.</summary>
    private volatile StrongBox<long>? _began;

    /// <inheritdoc cref="StoreCompaction.Doing"/>
    public string? Doing => notes?.Doing ?? store.Files?.Compaction.Doing;

    /// <inheritdoc cref="NoteErasure.Overtaken"/>
    public string? Overtaken => notes?.Overtaken;

    /// <inheritdoc/>
    public long? SizeBytes => store.Files?.SizeBytes;

    private TimeSpan Within => options.Value.CompactWithin;

    private TimeSpan Check => Within / 100 < CheckMax ? Within / 100 : CheckMax;

    /// <summary>How long ago the last complete compaction began, by the clock that says more; null if that is not known. A new store
    /// counts from its creation, or all that a restore or an inheritance has just written would be rewritten.</summary>
    private TimeSpan? Age =>
        store.Files?.Compaction is { CleanAt: null, IsStoreNew: true } ? time.GetElapsedTime(_started)
        : time.GetUtcNow() - store.Files?.Compaction.CleanAt is not { Ticks: >= 0 } age ? null
        : _began is { } began && time.GetElapsedTime(began.Value) is var elapsed && elapsed > age ? elapsed
        : age;

    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<NoteErasure>();
        services.AddSingleton<QueueTrims>();
        services.AddSingleton<Compactor>();
        services.AddHostedService(static services => services.GetRequiredService<Compactor>());
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<Compactor>());
    }

    /// <inheritdoc/>
    public async Task<string?> CompactAsync()
    {
        if (store.Files is null)
            return "The node's store is not a RocksDbRegisterStore, so it cannot be compacted.";
        try
        {
            await _failures.WatchAsync(Subject, () => PassAsync(ReaderTimeout), failureOf: null, Host.Stopping);
            return null;
        }
        catch (Exception exception)
        {
            return store.Files.Damage ?? exception.Message;
        }
    }

    /// <summary>A damaged store is listed as a node that does not vote: no retry helps.</summary>
    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(store.Files is { Damage: null } && Find() is { } finding ? [finding] : []);

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The rest is for the work itself. Nodes that were started together do not compact together.
        var due = Within * (0.5 + (Random.Shared.NextDouble() / 4));
        var routine = new Routine(Subject, _failures, BackgroundPassAsync)
        {
            First = Check,
            Check = Check,
            // Operators and the cleaner compact too, so the last compaction may be theirs.
            IsDue = (waited, pause) =>
                waited >= pause
                && (_failures.Find(Subject) is { } failure ? time.GetElapsedTime(failure.At) >= GraceChecks * Check : !(Age < due)),
        };
        return store.Files is null ? Task.CompletedTask : scheduler.Until(stoppingToken).RunAsync(routine);
    }

    private async Task<PassResult> BackgroundPassAsync(CancellationToken stopping)
    {
        // The files are compacted on time even if the queues take long.
        if (queues is not null)
            await queues
                .RunInBackgroundAsync(stopping)
                .WaitAsync(Within / 16, time, stopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopping.ThrowIfCancellationRequested();
        // The store ends a compaction when it closes.
        return await PassAsync(Within / 8).WaitAsync(stopping);
    }

    private async Task<PassResult> PassAsync(TimeSpan timeout)
    {
        var (began, now) = (time.GetTimestamp(), time.GetUtcNow());
        // RocksDB limits the rate of a compaction, which is a single step.
        using var job = scheduler.Begin(Subject, JobPriority.Unthrottled);
        job.Progress = () => Doing;
        if (notes is not null)
            await notes.RunAsync(timeout, Host.Stopping);
        await store.Files!.Compaction.RunAsync(now);
        _began = new(began);
        return new PassResult.Done();
    }

    private Finding? Find()
    {
        var (node, running) = (silo.Value.SiloName, time.GetElapsedTime(_started));
        if (_failures.Find(Subject) is { Reason: var problem })
            return new(
                ProblemNames.CompactionFailed,
                node,
                $"Cleared state may stay in the node's files. {problem}",
                "Fix the cause. The node tries again by itself; 'actors compact' does so now."
            );
        return (Age ?? running) > Within && running > GraceChecks * Check
            ? new(
                ProblemNames.CompactionOverdue,
                node,
                $"Cleared state may have been in the node's files for longer than {nameof(WriteOnceOptions.CompactWithin)}, {Within}. The "
                    + $"compaction {Doing ?? "has yet to begin"}.",
                $"Let the compaction finish. If this recurs, raise {nameof(WriteOnceOptions.CompactWithin)}."
            )
            : null;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cleared state may stay in the files of this node. {Problem}")]
    private static partial void LogFailure(ILogger logger, string problem);
}
