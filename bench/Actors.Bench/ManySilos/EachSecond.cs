using Actors.Bench.Results;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.ManySilos;

/// <summary>An empty job with an occurrence each second. It is paused unless it is measured.</summary>
internal sealed class EachSecond : IScheduledJob
{
    private const string Name = "each-second";
    private const int Uncounted = 3,
        Counted = 9;

    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);

    private static int s_occurrences;

    public static void Add(IServiceCollection services) => services.AddSchedule<EachSecond>(Name, "* * * * * *");

    public static async Task PauseAsync(IServiceProvider silo, CancellationToken token)
    {
        // It is unknown until a silo has declared it.
        while (!await silo.GetRequiredService<ISchedules>().PauseAsync(Name, token))
            await Task.Delay(Rest, token);
    }

    /// <summary>The costs of an occurrence: those of a second with one, less those of a second without any.</summary>
    public static async Task<Measurement> MeasureAsync(IServiceProvider silo, CancellationToken token)
    {
        await silo.GetRequiredService<ISchedules>().ResumeAsync(Name, token);
        await AwaitAsync(s_occurrences + Uncounted, token);
        var busy = await MedianAsync(() => AwaitAsync(s_occurrences + 1, token), token);
        await PauseAsync(silo, token);
        await Task.Delay(Rest, token);
        var idle = await MedianAsync(() => Task.Delay(Rest, token), token);
        return Measurement.None with { Syncs = busy.Syncs - idle.Syncs, Bytes = busy.Bytes - idle.Bytes };
    }

    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
    {
        Interlocked.Increment(ref s_occurrences);
        return Task.CompletedTask;
    }

    /// <summary>In some seconds, a silo reads its reminders, which outweighs all else.</summary>
    private static async Task<Costs> MedianAsync(Func<Task> second, CancellationToken token)
    {
        var seconds = new List<Costs>();
        while (seconds.Count < Counted)
        {
            var before = await Costs.BeginAsync(token);
            await second();
            seconds.Add(await before.EndAsync(token));
        }
        return new(Median(costs => costs.Syncs), Median(costs => costs.Bytes));

        double Median(Func<Costs, double> of) => seconds.Select(of).Order().ElementAt(Counted / 2);
    }

    private static Task AwaitAsync(int occurrences, CancellationToken token) =>
        GuestProcess.UntilAsync(() => Volatile.Read(ref s_occurrences) >= occurrences, token);
}
