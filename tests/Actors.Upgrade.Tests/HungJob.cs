using System.Net.Http.Json;
using Actors.Operations;
using Actors.Protocol.Scheduling;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests;

/// <summary>A job that ignores its token, and does not end until its process is told to let it.</summary>
internal sealed class HungJob : IScheduledJob
{
    private const string Name = "hung";

    private static readonly TaskCompletionSource End = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public static void Add(IServiceCollection services) => services.AddSchedule<HungJob>(Name, "0 0 29 2 *");

    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapGet("/hung", async (ISchedules schedules) => (await schedules.ListAsync()).Single(each => each.Name == Name));
        app.MapPost("/hung/run", (ISchedules schedules) => schedules.RunAsync(Name));
        app.MapPost("/hung/cancel", (ISchedules schedules) => schedules.CancelAsync(Name));
        app.MapPost("/hung/end", () => End.TrySetResult());
    }

    /// <summary>Has each release cancel an occurrence of the other, while n3 runs the earlier one. The node that is asked for an
    /// occurrence makes its first attempt.</summary>
    public static async Task CancelBesideAsync(UpgradeCluster nodes)
    {
        await AbandonAsync(runner: "n3", canceller: "n1");
        await PostAsync("n3", "end");
        await AbandonAsync(runner: "n1", canceller: "n3");
        await PostAsync("n3", "run");
        foreach (var node in UpgradeCluster.Names)
            await UntilAsync(node, $"{node} has the same results", seen =>
                seen.Occurrences.Select(each => each.State).ToList()
                    is [OccurrenceState.Done, OccurrenceState.Failed, OccurrenceState.Failed]
            );

        async Task AbandonAsync(string runner, string canceller)
        {
            await PostAsync(runner, "run");
            await UntilAsync(canceller, $"it runs on {runner}", seen =>
                seen.Occurrences is [{ State: OccurrenceState.Running } latest, ..] && latest.Node == runner
            );
            await PostAsync(canceller, "cancel");
            await UntilAsync(canceller, $"{runner} gives up its lock", seen =>
                seen.Abandoned is [{ HoldsLock: false } job] && job.Node == runner
            );
        }

        async Task PostAsync(string node, string action) =>
            Assert.Equal("true", await nodes.AskAsync(node, HttpMethod.Post, $"/hung/{action}"));

        Task UntilAsync(string node, string what, Predicate<ScheduleStatus> holds) =>
            Eventually.IsAsync(what, async () => holds((await nodes.Clients[node].GetFromJsonAsync<ScheduleStatus>("/hung"))!));
    }

    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => End.Task;
}
