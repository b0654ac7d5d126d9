using Actors.Log.Moves;
using Microsoft.Extensions.Logging;
using Orleans.Storage;

namespace Actors.GrainState.Storage;

/// <summary>
/// Grain state in registers, while it moves there from another storage. A state moves before the first call that uses it: its first version
/// in the registers is what the other storage has. From then on the registers count. The other storage gets a copy of each version, so that
/// the application can go back to it.
/// </summary>
/// <param name="here">The storage in registers.</param>
/// <param name="other">The storage that the states come from.</param>
/// <param name="loggers">Log the copies that failed.</param>
internal sealed class MovingGrainStorage(WriteOnceGrainStorage here, IGrainStorage other, ILoggerFactory loggers)
    : IGrainStorage,
        IGrainStorageMove
{
    private const int SweptAtOnce = 16;

    private static readonly Action<ILogger, string, GrainId, Exception?> NotCopied = LoggerMessage.Define<string, GrainId>(
        LogLevel.Warning,
        new EventId(1, nameof(NotCopied)),
        "State '{State}' of grain {Grain} may differ between the registers and the MoveFrom storage. The next write or migration pass "
            + "copies it again."
    );

    private static readonly Action<ILogger, string, long, long, Exception?> NotFound = LoggerMessage.Define<string, long, long>(
        LogLevel.Warning,
        new EventId(2, nameof(NotFound)),
        "A migration pass has found no state '{State}' for {NotFound} of {Grains} grains. If these grains have states, correct the "
            + "state's name or the ids, and repeat the pass before you remove MoveFrom."
    );

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.Move);
    private readonly StateCopies _copies = new(here, other, movesIn: true);

    /// <inheritdoc cref="MovingGrainStorage" path="/param[@name='here']"/>
    public WriteOnceGrainStorage Here => here;

    // The storage in registers finds the fence of an activation only on the activation's own scheduler, so the calls stay there.

    /// <inheritdoc/>
    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        await MoveInAsync(stateName, grainId, grainState).ConfigureAwait(true);
        await here.ReadStateAsync(stateName, grainId, grainState).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        await MoveInAsync(stateName, grainId, grainState).ConfigureAwait(true);
        await here.WriteStateAsync(stateName, grainId, grainState).ConfigureAwait(false);
        await TryLevelAsync<T>(stateName, grainId, isNew: true).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        // Without a version that says "cleared", the copy in the other storage would move in again.
        await MoveInAsync(stateName, grainId, grainState).ConfigureAwait(true);
        await here.ClearStateAsync(stateName, grainId, grainState).ConfigureAwait(false);
        await TryLevelAsync<T>(stateName, grainId, isNew: true).ConfigureAwait(false);
    }

    /// <summary>Makes a change that does not come from the grain. As before a grain's write, the state moves in first, also for a dry run:
    /// otherwise the change would replace a state that its caller has not seen.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task<StateChangeResult> ChangeAsync<T>(StateChange change)
    {
        var (grainId, stateName, _) = change.Id;
        await MoveInAsync(stateName, grainId, here.Empty<T>()).ConfigureAwait(false);
        var result = await here.ChangeAsync(change).ConfigureAwait(false);
        if (!change.IsDryRun && result.Refusal is null)
            await TryLevelAsync<T>(stateName, grainId, isNew: result.Outcome is not StateChangeOutcome.Unchanged).ConfigureAwait(false);
        return result;
    }

    /// <inheritdoc/>
    public async Task<MoveCounts> SweepAsync<T>(
        string stateName,
        IAsyncEnumerable<GrainId> grains,
        IProgress<MoveCounts>? progress = null,
        CancellationToken cancellationToken = default
    )
    {
        var (counts, gate) = (new MoveCounts(), new Lock());
        var options = new ParallelOptions { MaxDegreeOfParallelism = SweptAtOnce, CancellationToken = cancellationToken };
        await Parallel
            .ForEachAsync(grains, options, async (grain, _) =>
            {
                var change = await TryLevelAsync<T>(stateName, grain, isNew: false).ConfigureAwait(false);
                lock (gate)
                {
                    counts = Add(counts, change);
                    progress?.Report(counts);
                }
            })
            .ConfigureAwait(false);
        if (counts.NotFound > 0)
            NotFound(_logger, stateName, counts.NotFound, counts.Grains, null);
        return counts;
    }

    private static MoveCounts Add(MoveCounts counts, Leveled change) =>
        new()
        {
            Grains = counts.Grains + 1,
            MovedIn = counts.MovedIn + (change is Leveled.MovedIn ? 1 : 0),
            CopiedBack = counts.CopiedBack + (change is Leveled.Copied or Leveled.Cleared ? 1 : 0),
            NotFound = counts.NotFound + (change is Leveled.NotFound ? 1 : 0),
            Failed = counts.Failed + (change is Leveled.Failed ? 1 : 0),
        };

    /// <summary>Before an activation uses its state for the first time: also before it takes the fence, which is a version too.</summary>
    private async ValueTask MoveInAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        if (!here.Knows(grainState) && !await here.HasBegunAsync(stateName, grainId).ConfigureAwait(false))
            await _copies.LevelAsync<T>(stateName, grainId, isNew: false).ConfigureAwait(false);
    }

    private async Task<Leveled> TryLevelAsync<T>(string stateName, GrainId grainId, bool isNew)
    {
        try
        {
            return await _copies.LevelAsync<T>(stateName, grainId, isNew).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            NotCopied(_logger, stateName, grainId, exception);
            return Leveled.Failed;
        }
    }
}
