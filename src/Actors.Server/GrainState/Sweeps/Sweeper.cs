using Actors.GrainState.Versions;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;
using static Actors.Server.Sweeps.Pauses;

namespace Actors.Server.Sweeps;

/// <summary>Runs the passes that trim the stores of all nodes.</summary>
internal sealed class Sweeper(
    RegisterHost host,
    LiveNodes nodes,
    SweepTurn turn,
    SweepHealth health,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    Purger purger
)
{
    private const string Subject = "trims";

    /// <summary>The pause is so many times as long as it takes to read the states that exist.</summary>
    private const int PauseFactor = 10;

    private readonly SemaphoreSlim _one = new(1);
    private volatile CancellationTokenSource? _background;

    /// <summary>Runs a whole pass on this node, at the full rate of lists. It begins after the call, and ends one in the
    /// background.</summary>
    /// <param name="onLogs">Is told now and then how many logs of states it has passed.</param>
    /// <param name="cancellationToken">Ends the pass.</param>
    /// <exception cref="RegisterException">Too few nodes answer.</exception>
    /// <exception cref="NotSupportedException">The cluster has not reached the format of lists.</exception>
    public async Task<SweepResult> RunAsync(Action<long>? onLogs, CancellationToken cancellationToken)
    {
        var alone = _one.WaitAsync(cancellationToken);
        await (_background?.CancelAsync() ?? Task.CompletedTask);
        await alone;
        try
        {
            return (await PassAsync(new(options.Value, isUrgent: true, time, cancellationToken), onLogs)).Result;
        }
        finally
        {
            _one.Release();
        }
    }

    /// <summary>Runs a pass now and then, and after a node has started.</summary>
    public async Task RepeatAsync(CancellationToken stopping)
    {
        var (interval, ended) = (options.Value.SweepInterval, time.GetTimestamp());
        var (swept, pause) = (new HashSet<SiloAddress>(), interval);
        while (true)
        {
            HashSet<SiloAddress> silos = [.. host.Nodes.Select(nodes.Find).OfType<SiloAddress>()];
            await Task.Delay(Min(interval, Settling), time, stopping);
            if (!host.ReadsRanges || (silos.IsSubsetOf(swept) && time.GetElapsedTime(ended) < pause))
                continue;
            pause = await TryPassAsync(stopping) is { } rest ? Max(interval, rest) : Min(interval, RetryMax);
            (swept, ended) = (silos, time.GetTimestamp());
        }
    }

    /// <returns>For how long a large store should be left alone; null if the pass has left work.</returns>
    private async Task<TimeSpan?> TryPassAsync(CancellationToken stopping)
    {
        // Never disposed, because a caller may be about to cancel it.
        var displaced = _background = new CancellationTokenSource();
        if (!await _one.WaitAsync(0, stopping))
            return null;
        try
        {
            using var either = CancellationTokenSource.CreateLinkedTokenSource(displaced.Token, stopping);
            if (!await turn.IsOursAsync(Subject, either.Token))
            {
                purger.Forget();
                return TimeSpan.Zero;
            }
            var pass = new Pass(options.Value, isUrgent: false, time, either.Token) { IsPatient = true };
            var (result, liveBytes) = await PassAsync(pass, onLogs: null);
            return result.Failed > 0 || result.Missed.Any(node => nodes.Find(node) is not null)
                ? null
                : Min(PauseFactor * pass.TimeOf(liveBytes), PauseMax);
        }
        catch (Exception)
        {
            // The turn or the pass has reported it.
            return null;
        }
        finally
        {
            _one.Release();
        }
    }

    private async Task<(SweepResult Result, long LiveBytes)> PassAsync(Pass pass, Action<long>? onLogs)
    {
        var timeout = options.Value.OperationTimeout;
        var trims = new TrimPass(host, new GrainLogs(() => host, timeout, time), purger, pass, grace: timeout, onLogs);
        purger.Begin();
        var result = await health.WatchAsync(Subject, pass, trims.RunAsync) with { NamesStayBecause = purger.Hindrance };
        health.Count("trimmed", result.Trimmed);
        return (result, trims.LiveBytes);
    }
}
