using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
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
    JobHost host,
    ILogger<Compactor> logger
) : ServingWork(host), IProblemSource
{
    /// <summary>How many checks pass before a failed compaction is tried again, and before a node that was down is overdue.</summary>
    private const int PatienceChecks = 15;

    private static readonly TimeSpan CheckMax = TimeSpan.FromMinutes(1);

    private readonly long _started = time.GetTimestamp();
    private volatile Attempt? _last;

    /// <inheritdoc cref="StoreCompaction.Doing"/>
    public string? Doing => store.Files?.Compaction.Doing;

    /// <inheritdoc cref="IRegisterStore.SizeBytes"/>
    public long? SizeBytes => store.Files?.SizeBytes;

    private TimeSpan Within => options.Value.CompactWithin;

    private TimeSpan Check => Within / 100 < CheckMax ? Within / 100 : CheckMax;

    /// <summary>How long ago the last complete compaction began, by the clock that says more; null if that is not known.</summary>
    private TimeSpan? Age =>
        time.GetUtcNow() - store.Files?.Compaction.CleanAt is not { Ticks: >= 0 } age ? null
        : _last is { Problem: null } last && time.GetElapsedTime(last.Began) is var elapsed && elapsed > age ? elapsed
        : age;

    public static void Add(IServiceCollection services)
    {
        services.TryAddSingleton<JobHost>();
        services.AddSingleton<Compactor>();
        services.AddHostedService(static services => services.GetRequiredService<Compactor>());
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<Compactor>());
    }

    /// <summary>Removes from the files all that the store has trimmed before this call.</summary>
    /// <returns>Why some of it may be left; null if nothing is.</returns>
    public async Task<string?> CompactAsync()
    {
        if (store.Files is not { } files)
            return "Its store is no RocksDbRegisterStore, and no other can be compacted.";
        var began = time.GetTimestamp();
        try
        {
            await files.Compaction.RunAsync(time.GetUtcNow());
            _last = new(began, null);
            return null;
        }
        catch (Exception exception)
        {
            if (!Host.Stopping.IsCancellationRequested)
                LogFailure(logger, exception.Message);
            _last = new(began, exception.Message);
            return exception.Message;
        }
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(store.Files is not null && Find() is { } finding ? [finding] : []);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (store.Files is null)
            return;
        // The rest is for the work itself. Nodes that were started together do not compact together.
        var due = Within * (0.5 + (Random.Shared.NextDouble() / 4));
        using var checks = new PeriodicTimer(Check, time);
        try
        {
            while (await checks.WaitForNextTickAsync(stoppingToken))
                if (_last is { Problem: not null } failed ? time.GetElapsedTime(failed.Began) >= PatienceChecks * Check : !(Age < due))
                    await CompactAsync().WaitAsync(stoppingToken);
        }
        catch (OperationCanceledException)
        {
            // The store ends a compaction when it closes.
        }
    }

    private Finding? Find()
    {
        var (node, running) = (silo.Value.SiloName, time.GetElapsedTime(_started));
        if (_last?.Problem is { } problem)
            return new(
                ProblemNames.CompactionFailed,
                node,
                $"Cleared state may stay in its files. {problem}",
                "Fix the cause. The node tries again by itself; 'actors compact' does so now."
            );
        return (Age ?? running) > Within && running > PatienceChecks * Check
            ? new(
                ProblemNames.CompactionOverdue,
                node,
                $"Cleared state may have been in its files for longer than {nameof(WriteOnceOptions.CompactWithin)}, {Within}. "
                    + $"It {Doing ?? "has yet to begin"}.",
                $"Let it finish. If this recurs, raise {nameof(WriteOnceOptions.CompactWithin)}."
            )
            : null;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Cleared state may stay in the files of this node. {Problem}")]
    private static partial void LogFailure(ILogger logger, string problem);

    private sealed record Attempt(long Began, string? Problem);
}
