using Actors.Operations;
using Actors.Server.Background;
using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class WorkStatesTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Work_that_the_host_has_not_started_is_a_problem_until_it_runs()
    {
        await using var nodes = new NodeSet(1);
        var slow = new SlowService();
        var host = NodeSet.Build(builder =>
        {
            builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<JobHost>(services, _time));
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(options =>
                {
                    nodes.Fill(options, "n1");
                    options.Acceptors = 1;
                })
            );
            builder.Services.AddHostedService(_ => slow);
        });
        var starting = nodes.StartAsync("n1", host);
        await slow.Reached.Task;
        Assert.Null(await FindAsync());

        _time.Advance(TimeSpan.FromSeconds(30));

        await Eventually.IsAsync("the problem is listed", async () => (await FindAsync())?.Detail.Contains("state expiry") == true);
        slow.Released.SetResult();
        await starting;
        await Eventually.IsAsync("the problem has ended", async () => await FindAsync() is null);

        async Task<ClusterProblem?> FindAsync() =>
            (await host.Services.GetRequiredService<IClusterOperator>().GetStatusAsync()).Problems.SingleOrDefault(problem =>
                problem.Name == "background-stopped"
            );
    }

    [Fact]
    public async Task Work_that_has_crashed_runs_again_and_is_listed_for_a_while()
    {
        var (states, runs) = (new WorkStates(NullLogger.Instance, _time), 0);
        await states.Add("expiry").RunAsync(_ => ++runs == 1 ? throw new InvalidCastException() : Task.CompletedTask, default);
        Assert.Equal(2, runs);
        Assert.Contains("expiry has failed with InvalidCastException", Assert.Single(await states.FindProblemsAsync(default)).Detail);
        _time.Advance(WorkStates.Grace);
        Assert.Empty(await states.FindProblemsAsync(default));
    }

    private sealed class SlowService : IHostedService
    {
        public TaskCompletionSource Reached { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task StartAsync(CancellationToken cancellationToken)
        {
            Reached.SetResult();
            return Released.Task;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
