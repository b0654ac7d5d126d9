using System.Text;
using Actors.Server.Background;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Scheduling;

/// <summary>A job that the application has added.</summary>
/// <param name="Name">The name of its schedule.</param>
/// <param name="Create">Makes an instance from the services of a scope.</param>
internal sealed record AddedJob(string Name, Func<IServiceProvider, IScheduledJob> Create);

/// <summary>Calls the job of a schedule, with an instance of its own for each attempt.</summary>
internal sealed class JobCalls(AddedJob job, JobHost host, IServiceProvider services, ILogger logger)
{
    private const int ErrorMax = 500;

    /// <summary>Completes when the job has returned or thrown. What fails after that does not repeat work that is done.</summary>
    /// <returns>Why it failed; null if the work is done.</returns>
    public async Task<string?> CallAsync(ScheduledAttempt attempt, CancellationToken lost)
    {
        try
        {
            // Another node may have begun while this one waited for its answer.
            lost.ThrowIfCancellationRequested();
            logger.Begins(attempt.Schedule, attempt.Planned, attempt.Number, attempt.Token);
            await host.RunAsync($"The job of schedule '{job.Name}' for {attempt.Planned:u}", token => ExecuteAsync(attempt, token), lost);
            return null;
        }
        catch (Exception exception)
        {
            if (exception is not OperationCanceledException || !lost.IsCancellationRequested)
                logger.Fails(exception, attempt.Schedule, attempt.Planned, attempt.Number);
            return TextOf(exception);
        }
    }

    private async Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
    {
        var scope = services.CreateAsyncScope();
        try
        {
            await job.Create(scope.ServiceProvider).ExecuteAsync(attempt, lost);
        }
        finally
        {
            try
            {
                await scope.DisposeAsync();
            }
            catch (Exception exception)
            {
                logger.NotDisposed(exception, attempt.Schedule, attempt.Planned, attempt.Number);
            }
        }
    }

    /// <summary>Well-formed text: the message may have been cut anywhere, by the job or here.</summary>
    private static string TextOf(Exception exception)
    {
        var text = $"{exception.GetType().Name}: {exception.Message}";
        return Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text.Length > ErrorMax ? text[..ErrorMax] : text));
    }
}
