using Actors.GrainState.Versions;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Repairs;
using Actors.Server.Sharing;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;
using static Actors.Server.Sweeps.Pauses;

namespace Actors.Server.Sweeps;

/// <summary>Runs the passes that trim the stores of all nodes.</summary>
internal sealed class Sweeper(
    RegisterHost host,
    LiveNodes nodes,
    FirstVoter turn,
    SweepHealth health,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    Scheduler scheduler,
    Purger purger,
    ClusterRepair? repair = null
)
{
    private const string Subject = "trims";

    /// <summary>The pause is so many times as long as it takes to read the states that exist.</summary>
    private const int PauseFactor = 10;

    private readonly SemaphoreSlim _one = new(1);
    private volatile CancellationTokenSource? _background;

    /// <summary>For tests: how long a pass leaves overwritten versions; null for the operation timeout.</summary>
    public TimeSpan? Grace { get; set; }

    private TimeSpan Interval => options.Value.SweepInterval;

    private TimeSpan Retry => Min(Interval, RetryMax);

    /// <summary>Runs a whole pass on this node, at the full rate of lists. It begins after the call, and ends one in the
    /// background.</summary>
    /// <param name="onLogs">Is told now and then how many logs of states it has passed.</param>
    /// <exception cref="RegisterException">Too few nodes answer.</exception>
    public async Task<SweepResult> RunAsync(Action<long>? onLogs, CancellationToken cancellationToken)
    {
        var alone = _one.WaitAsync(cancellationToken);
        await (_background?.CancelAsync() ?? Task.CompletedTask);
        await alone;
        try
        {
            using var pass = new Pass(Subject, options.Value, isUrgent: true, scheduler, cancellationToken);
            return await health.Failures.WatchAsync(
                Subject,
                () => SweepAsync(pass, onLogs, keepsForUndo: false),
                _ => pass.Failure,
                cancellationToken
            );
        }
        finally
        {
            _one.Release();
        }
    }

    /// <summary>Runs a pass now and then, and after a node has started.</summary>
    public Task RepeatAsync(CancellationToken stopping)
    {
        // The silos of the nodes at the last two checks: one that has started gets a check to settle.
        var (before, seen) = (new HashSet<SiloAddress>(), new HashSet<SiloAddress>());
        var routine = new Routine(Subject, health.Failures, PassAsync)
        {
            HasTurnAsync = HasTurnAsync,
            First = Interval,
            Interval = Interval,
            Retry = _ => Retry,
            Check = Min(Interval, Settling),
            IsDue = (waited, pause) =>
            {
                var hasStarted = !seen.IsSubsetOf(before);
                (before, seen) = (seen, [.. host.Nodes.Select(nodes.Find).OfType<SiloAddress>()]);
                return hasStarted || waited >= pause;
            },
        };
        return scheduler.Until(stopping).RunAsync(routine);
    }

    private async Task<bool> HasTurnAsync()
    {
        if (await turn.HasTurnAsync())
            return true;
        purger.Forget();
        return false;
    }

    private async Task<PassResult> PassAsync(CancellationToken stopping)
    {
        // Never disposed, because a caller may be about to cancel it.
        var displaced = _background = new CancellationTokenSource();
        if (!await _one.WaitAsync(0, stopping))
            return new PassResult.Interrupted();
        try
        {
            using var either = CancellationTokenSource.CreateLinkedTokenSource(displaced.Token, stopping);
            using var pass = new Pass(Subject, options.Value, isUrgent: false, scheduler, either.Token) { RetriesIndefinitely = true };
            var result = await SweepAsync(pass, onLogs: null, keepsForUndo: true);
            if (result.Failed > 0)
                return pass.Result;
            var rest = Max(Interval, Min(PauseFactor * pass.TimeOf(result.LiveBytes), PauseMax));
            return new PassResult.Done(result.Missed.Any(node => nodes.Find(node) is not null) ? Retry : rest);
        }
        catch (OperationCanceledException) when (displaced.IsCancellationRequested)
        {
            return new PassResult.Interrupted();
        }
        finally
        {
            _one.Release();
        }
    }

    private async Task<SweepResult> SweepAsync(Pass pass, Action<long>? onLogs, bool keepsForUndo)
    {
        var timeout = options.Value.OperationTimeout;
        var trims = new TrimPass(host, new GrainLogs(() => host, timeout, time), purger.Begin(), pass, Grace ?? timeout, onLogs)
        {
            KeepsForUndoAt = keepsForUndo ? time.GetUtcNow() : null,
            LeftToWriters = pass.IsUrgent ? null : Min(Interval, WaitingTrims.PauseMax),
            Repair = repair,
        };
        var result = await health.MeasureAsync(pass, trims.RunAsync);
        health.Count("trimmed", result.Trimmed);
        return result;
    }
}
