using System.Diagnostics;
using Actors.Bench.Results;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.ManySilos;

/// <summary>An empty job with an occurrence each second. It is paused unless it is measured.</summary>
internal sealed class EachSecond : IScheduledJob
{
    private const string Name = "each-second";
    private const int Uncounted = 3,
        Counted = 6;

    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);

    private static int s_occurrences;

    public static void Add(IServiceCollection services) => services.AddSchedule<EachSecond>(Name, "* * * * * *");

    public static async Task PauseAsync(IServiceProvider silo, CancellationToken token)
    {
        // It is unknown until a silo has declared it.
        while (!await silo.GetRequiredService<ISchedules>().PauseAsync(Name, token))
            await Task.Delay(Rest, token);
    }

    /// <summary>The costs of an occurrence: those of some occurrences, less those of as much time without any.</summary>
    public static async Task<Measurement> MeasureAsync(IServiceProvider silo, CancellationToken token)
    {
        await silo.GetRequiredService<ISchedules>().ResumeAsync(Name, token);
        await AwaitAsync(s_occurrences + Uncounted, token);
        var (first, clock, before) = (s_occurrences, Stopwatch.StartNew(), await Costs.BeginAsync(token));
        await AwaitAsync(first + Counted, token);
        var (occurrences, time, busy) = (s_occurrences - first, clock.Elapsed, await before.EndAsync(token));
        await PauseAsync(silo, token);
        await Task.Delay(Rest, token);
        before = await Costs.BeginAsync(token);
        await Task.Delay(time, token);
        var idle = await before.EndAsync(token);
        return Measurement.None with { Syncs = (busy.Syncs - idle.Syncs) / occurrences, Bytes = (busy.Bytes - idle.Bytes) / occurrences };
    }

    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
    {
        Interlocked.Increment(ref s_occurrences);
        return Task.CompletedTask;
    }

    private static Task AwaitAsync(int occurrences, CancellationToken token) =>
        GuestProcess.UntilAsync(() => Volatile.Read(ref s_occurrences) >= occurrences, token);
}
