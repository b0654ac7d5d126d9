using Actors.Infrastructure;
using static Actors.Server.Background.PassResult;

namespace Actors.Server.Background;

/// <summary>Takes the turns of routines, paces and retries their passes, and reports what fails.</summary>
/// <param name="time">The clock.</param>
/// <param name="stopping">Ends all its routines.</param>
/// <param name="onBegin">Gets each routine before its first pass.</param>
internal sealed class Runner(TimeProvider time, CancellationToken stopping, Action<Routine>? onBegin = null)
{
    /// <summary>A shorter delay is none.</summary>
    private static readonly TimeSpan DelayMin = TimeSpan.FromMilliseconds(1);

    private readonly Dictionary<string, Task> _begun = [];

    /// <summary>Ends when the routine has, and all that its passes have begun. No failure ends a routine.</summary>
    public async Task RunAsync(Routine routine)
    {
        await RepeatAsync(routine);
        await Task.WhenAll(_begun.Values);
    }

    /// <summary>Lets a pass of that routine begin another one beside it, unless one with this subject still runs.</summary>
    public void Begin(Routine routine)
    {
        if (_begun.GetValueOrDefault(routine.Subject) is not { IsCompleted: false })
            _begun[routine.Subject] = RepeatAsync(routine);
    }

    private async Task RepeatAsync(Routine routine)
    {
        await RestartingLoop.RunAsync(
            () => PaceAsync(routine),
            failure => Report(routine, Fail(routine, failure)),
            stopping,
            keepsScheduler: true
        );
        routine.Failures.Forget(routine.Subject);
    }

    private async Task PaceAsync(Routine routine)
    {
        onBegin?.Invoke(routine);
        var (pause, ended) = (routine.First, time.GetTimestamp());
        while (await TryAsync(routine, time.GetElapsedTime(ended), pause) is var result and not Finished)
        {
            if (result is not null)
                (pause, ended) = (Report(routine, result), time.GetTimestamp());
            var left = pause - time.GetElapsedTime(ended);
            var delay =
                left <= TimeSpan.Zero || left > routine.Check ? routine.Check
                : left < DelayMin ? DelayMin
                : left;
            await Task.Delay(delay, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <returns>Null if no pass is due.</returns>
    private async Task<PassResult?> TryAsync(Routine routine, TimeSpan waited, TimeSpan pause)
    {
        try
        {
            if (stopping.IsCancellationRequested || !routine.IsWanted())
                return new Finished();
            if (!routine.IsDue(waited, pause))
                return null;
            return await routine.HasTurnAsync().WaitAsync(stopping) ? await routine.PassAsync(stopping) : new Done();
        }
        catch (Exception exception)
        {
            return stopping.IsCancellationRequested ? new Finished() : Fail(routine, exception);
        }
    }

    private static Failed Fail(Routine routine, Exception exception)
    {
        routine.Failures.Bugs.Note(routine.Subject, exception);
        return new(exception.Message);
    }

    /// <returns>The pause before the next pass.</returns>
    private static TimeSpan Report(Routine routine, PassResult result)
    {
        switch (result)
        {
            case Done done:
                routine.Failures.Forget(routine.Subject);
                return done.Pause ?? routine.Interval;
            case Failed failed:
                return routine.Retry(routine.Failures.Add(routine.Subject, failed.Reason).Count);
            default:
                return routine.Retry(0);
        }
    }
}
