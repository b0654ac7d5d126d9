using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.TestingHost;

namespace Actors.Server.Tests;

/// <summary>One node leads at a time, and another takes over when it dies or fails.</summary>
public sealed class SingletonTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Another_node_leads_with_a_greater_token_after_the_leader_died()
    {
        var board = new Board();
        // A leader that stalls beyond its lease may overlap with the next one.
        await using var cluster = await DeployAsync(board, TimeSpan.FromSeconds(6), isBeforeTheSilo: false);
        var first = await LeaderAsync(board);
        await cluster.KillSiloAsync(cluster.Silo(first.Node));
        // On a busy machine, any term may end with its short lease.
        await Eventually.IsAsync("another leads", () => Task.FromResult(board.Terms.Last().Node != first.Node));
        var second = board.Terms.Last();
        Assert.True(second.Token > first.Token, $"{second} follows {first}.");
        Assert.Equal(1, board.LeadersMax);

        // Work that fails gives up its term; some node leads again.
        board.Fail.SetResult();
        await Eventually.IsAsync("a later term", () => Task.FromResult(board.Terms.Last().Token > second.Token));
        Assert.Equal(1, board.LeadersMax);
    }

    /// <summary>The lease is too long for the test, so the next leader cannot have waited for its end. So the leader has given up its term
    /// before its silo stopped, although it was added first.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_leader_that_stops_is_replaced_at_once_and_all_nodes_see_it()
    {
        var board = new Board();
        await using var cluster = await DeployAsync(board, TimeSpan.FromDays(1), isBeforeTheSilo: true);
        var first = await LeaderAsync(board);
        var other = first.Node == "n1" ? "n2" : "n1";
        await using var seen = cluster
            .Services(other)
            .GetRequiredService<ILeaderElection>()
            .WatchAsync("jobs", TestContext.Current.CancellationToken)
            .GetAsyncEnumerator();
        Assert.Equal(new Leader(first.Node, first.Token), await NextAsync());
        await cluster.StopSiloAsync(cluster.Silo(first.Node));
        var second = await NextAsync();
        Assert.True(second.Token > first.Token, $"{second} follows {first}.");
        await Eventually.IsAsync("its work begins", () => Task.FromResult(board.Terms.Last() == (second.Node, second.Token)));

        async Task<Leader> NextAsync()
        {
            do Assert.True(await seen.MoveNextAsync());
            while (seen.Current is null);
            return seen.Current;
        }
    }

    /// <summary>An exception that leaves a background service ends its process.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_that_cannot_ask_for_the_leadership_logs_why_and_asks_again()
    {
        var (board, lines, failures) = (new Board(), new LogLines(), 2);
        using var host = SiloHosts.Build(builder =>
        {
            builder.Logging.AddProvider(lines);
            builder.Services.AddSingleton(board).AddSingleton(new Place("n1"));
            builder.Services.AddSingleton<IRegisters>(_ => failures-- > 0 ? throw new IOException("No way.") : new MemoryRegisters());
            builder.Services.AddClusterSingleton<Job>("jobs");
        });
        await host.StartAsync(TestContext.Current.CancellationToken);
        await Eventually.IsAsync("it leads", () => Task.FromResult(board.Terms.Count == 1));
        Assert.Contains(lines.All, line =>
            line.Level == LogLevel.Warning && line.Text.Contains("'jobs'") && $"{line}".Contains(": No way.")
        );
        await host.StopAsync(TestContext.Current.CancellationToken);
        // The work ends as it was told to, which is no failure to explain.
        Assert.DoesNotContain("Canceled", Assert.Single(lines.All, line => line.Text.Contains("is over for this process")).ToString());
    }

    private static Task<InProcessTestCluster> DeployAsync(Board board, TimeSpan lease, bool isBeforeTheSilo)
    {
        var builder = new InProcessTestClusterBuilder(3);
        if (!isBeforeTheSilo)
            builder.UseWriteOnceInMemory();
        builder.ConfigureSiloHost(
            (_, host) =>
                host
                    .Services.Configure<HostOptions>(o => o.ServicesStartConcurrently = o.ServicesStopConcurrently = !isBeforeTheSilo)
                    .AddSingleton(board)
                    .AddSingleton(services => new Place(services.GetRequiredService<ILocalSiloDetails>().Name))
                    .AddClusterSingleton<Job>("jobs", o => o.Lease = lease)
        );
        if (isBeforeTheSilo)
            builder.UseWriteOnceInMemory();
        return builder.DeployAsync();
    }

    private static async Task<(string Node, long Token)> LeaderAsync(Board board)
    {
        await Eventually.IsAsync("one leads", () => Task.FromResult(!board.Terms.IsEmpty));
        return board.Terms.Last();
    }

    private sealed record Place(string Node);

    private sealed class Board
    {
        private int _leaders;

        public ConcurrentQueue<(string Node, long Token)> Terms { get; } = [];

        public TaskCompletionSource Fail { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int LeadersMax { get; private set; }

        public void Enter() => LeadersMax = Math.Max(LeadersMax, Interlocked.Increment(ref _leaders));

        public void Leave() => Interlocked.Decrement(ref _leaders);
    }

    private sealed class Job(Board board, Place place) : IClusterSingleton
    {
        public async Task ExecuteAsync(Leadership term, CancellationToken lost)
        {
            board.Enter();
            try
            {
                var fails = board.Fail.Task.IsCompleted ? Task.Delay(Timeout.Infinite, lost) : board.Fail.Task.WaitAsync(lost);
                board.Terms.Enqueue((place.Node, term.Token));
                await fails;
                throw new InvalidOperationException("The work fails.");
            }
            finally
            {
                board.Leave();
            }
        }
    }
}
