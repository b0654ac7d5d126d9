using System.Collections.Concurrent;
using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Orleans.DurableJobs;
using Orleans.Journaling;

namespace Actors.Journaling.Tests;

/// <summary>Counts what it is told, and what its jobs do.</summary>
internal interface ITallyGrain : IGrainWithStringKey
{
    /// <summary>Adds a number, and returns the sum.</summary>
    Task<int> AddAsync(int number);

    /// <summary>Has a durable job add a number.</summary>
    Task ScheduleAsync(int number);
}

internal sealed class TallyGrain([FromKeyedServices("sum")] IDurableValue<int> sum, ILocalDurableJobManager jobs)
    : DurableGrain,
        ITallyGrain,
        IDurableJobHandler
{
    private static readonly ConcurrentDictionary<string, TaskCompletionSource> Gates = new();

    /// <summary>The jobs of a grain end only after this.</summary>
    public static TaskCompletionSource JobsMayEnd(string grain) =>
        Gates.GetOrAdd(grain, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    public async Task<int> AddAsync(int number)
    {
        sum.Value += number;
        await WriteStateAsync(CancellationToken.None);
        return sum.Value;
    }

    public Task ScheduleAsync(int number) =>
        jobs.ScheduleJobAsync(
            new ScheduleJobRequest
            {
                Target = this.GetGrainId(),
                JobName = number.ToString(CultureInfo.InvariantCulture),
                DueTime = DateTimeOffset.UtcNow,
            },
            CancellationToken.None
        );

    public async Task ExecuteJobAsync(IJobRunContext context, CancellationToken attemptCancellationToken)
    {
        await JobsMayEnd(this.GetPrimaryKeyString()).Task.WaitAsync(attemptCancellationToken);
        await AddAsync(int.Parse(context.Job.Name, CultureInfo.InvariantCulture));
    }
}
