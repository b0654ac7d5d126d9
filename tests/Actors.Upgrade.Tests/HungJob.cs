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

    /// <summary>Cancels occurrences at n1, while n3 runs 0.4. The node that is asked for an occurrence makes its first attempt.</summary>
    public static async Task CancelBesideAsync(UpgradeCluster nodes)
    {
        await PostAsync("n3", "run");
        await UntilAsync("n1", "it runs on 0.4", seen => seen.Occurrences is [{ State: OccurrenceState.Running, Node: "n3" }]);
        await PostAsync("n1", "cancel");
        await PostAsync("n1", "run");
        await UntilAsync("n1", "0.4 holds up the next one", seen =>
            seen is { Abandoned: [{ Node: "n3", HoldsLock: true }], Occurrences: [{ WaitsFor: not null }, { Cancelled: true }] }
        );
        await PostAsync("n1", "cancel");
        await PostAsync("n1", "run");
        await PostAsync("n3", "end");
        await UntilAsync("n1", "the third runs", seen => seen.Occurrences[0] is { State: OccurrenceState.Running, Node: "n1" });
        await PostAsync("n1", "cancel");
        await PostAsync("n3", "run");
        await UntilAsync("n3", "0.4 goes on, and has the same results", seen =>
            seen.Occurrences.Select(each => each.State).ToList()
                is [OccurrenceState.Done, OccurrenceState.Failed, OccurrenceState.Failed, OccurrenceState.Failed]
        );
        await UntilAsync("n2", "the third still runs", seen => seen.Abandoned is [{ Node: "n1", HoldsLock: false }]);

        async Task PostAsync(string node, string action) =>
            Assert.Equal("true", await nodes.AskAsync(node, HttpMethod.Post, $"/hung/{action}"));

        Task UntilAsync(string node, string what, Predicate<ScheduleStatus> holds) =>
            Eventually.IsAsync(what, async () => holds((await nodes.Clients[node].GetFromJsonAsync<ScheduleStatus>("/hung"))!));
    }

    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => End.Task;
}
