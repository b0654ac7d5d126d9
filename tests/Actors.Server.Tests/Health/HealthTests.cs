using System.Collections.Immutable;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Server.Health;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>The health checks that an application adds to its own silo.</summary>
[Collection<HealthyCluster>]
public sealed class HealthTests(ClusterFixture fixture)
{
    [Fact]
    public async Task A_node_is_healthy_whatever_the_others_do_and_the_quorum_only_with_them()
    {
        await using var cluster = await StartAsync();
        await EventuallyAsync(cluster, HealthStatus.Healthy, HealthStatus.Healthy);
        await cluster.StopAsync("n2", abruptly: true);
        await EventuallyAsync(cluster, HealthStatus.Healthy, HealthStatus.Healthy);
        await cluster.StopAsync("n3", abruptly: true);
        await EventuallyAsync(cluster, HealthStatus.Healthy, HealthStatus.Degraded);
        Assert.Matches(@"n2 \(.+\), n3 \(.+\) did not answer node n1", (await CheckAsync(cluster, "quorum")).Description);
        await cluster.StartAsync("n2");
        await EventuallyAsync(cluster, HealthStatus.Healthy, HealthStatus.Healthy);
    }

    [Fact]
    public async Task A_node_that_refuses_to_vote_is_not_healthy_and_the_quorum_of_the_others_is()
    {
        await using var cluster = await StartAsync();
        var disk = cluster.Disks["n1"];
        var (states, sequence) = (disk.Durable.ToDictionary(), disk.Sequence);
        await Eventually.IsAsync("two decisions beyond the copy", async () =>
        {
            await cluster
                .Registers("n2")
                .ProposeAsync(
                    new RegisterKey($"{Guid.NewGuid()}"),
                    new Proposal(ProposalId.New(), new RegisterValue(default, "text/plain"))
                );
            return disk.Sequence > sequence + 1;
        });
        await cluster.StopAsync("n1");
        disk.Restore(states, sequence);
        await cluster.StartAsync("n1");
        await EventuallyAsync(cluster, HealthStatus.Unhealthy, HealthStatus.Healthy);
        await Eventually.IsAsync("it says why", async () =>
            (await CheckAsync(cluster, "node")).Description is { } problem
            && problem.StartsWith("Node n1 does not vote: ", StringComparison.Ordinal)
            && problem.Contains("put back from an older copy", StringComparison.Ordinal)
        );
    }

    /// <summary>No grain has used the directory since the start.</summary>
    [Fact]
    public async Task A_node_that_cannot_follow_one_of_our_machines_votes_and_is_not_healthy_from_its_start_on()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)));
        var ids = nodes.Services("n1").GetRequiredService<IOptions<ClusterOptions>>().Value;
        var log = $"directory/{ids.ClusterId}/strong/2";
        VersionStep[] steps = [new(VersionStepKind.Ask, 99), new(VersionStepKind.Take, 99)];
        var batch = new SlotBatch([.. steps.Select(step => new LogEntry(new EntryId(Guid.NewGuid(), 0), step.Encode()))]);
        var registers = nodes.Services("n1").GetRequiredService<SiloRegisters>().Registers;
        await registers.ProposeSystemAsync(new SystemKey(new SlotKey(log, 0)), new Proposal(ProposalId.New(), batch.Encode()));
        await nodes.StopAsync("n3");

        await nodes.StartAsync(
            "n3",
            NodeSet.Build(builder =>
                builder.UseOrleans(silo => silo.UseWriteOnce(o => nodes.Fill(o, "n3")).AddWriteOnceGrainDirectory("strong"))
            )
        );

        var node = nodes.Services("n3").GetRequiredService<RegisterHost>().Node;
        await Eventually.IsAsync("it votes", () => Task.FromResult(node.NotVotingReason is null));
        var health = (await nodes.Services("n3").GetRequiredService<HealthCheckService>().CheckHealthAsync()).Entries["node"];
        Assert.Equal(HealthStatus.Unhealthy, health.Status);
        Assert.StartsWith($"State machine '{log}' has stopped in this process", health.Description, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_membership_does_not_call_active_is_not_healthy()
    {
        var check = new NodeHealthCheck(
            new NodeServing(fixture.Cluster.Services("n1").GetRequiredService<RegisterHost>(), new LiveNodes(new NobodyActive())),
            fixture.Cluster.Services("n1").GetRequiredService<SiloRegisters>()
        );
        var result = await check.CheckHealthAsync(Context(check));
        Assert.Equal((HealthStatus.Degraded, "Node n1 is not an active member of the cluster."), (result.Status, result.Description));
    }

    [Fact]
    public async Task A_guest_that_finds_no_register_grain_says_that_the_nodes_may_be_starting()
    {
        var grains = fixture.Cluster.Services("n1").GetRequiredService<IGrainFactory>();
        var problem = await GuestProblemAsync(() => grains.GetGrain<IWriteOnceGrain>("key", "No.Such.Class"));
        Assert.Contains("the nodes may be starting, or wait for a backup", problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guest_reports_any_other_failure_with_its_own_message() =>
        Assert.EndsWith(": A bug.", await GuestProblemAsync(() => throw new ArgumentException("A bug.")), StringComparison.Ordinal);

    [Fact]
    public async Task The_quorum_is_asked_for_at_most_once_a_second()
    {
        await using var cluster = await StartAsync();
        var time = new FakeTimeProvider();
        var check = new QuorumHealthCheck(cluster.Services("n1").GetRequiredService<IServing>(), time);
        await Eventually.IsAsync("a quorum answers in time", async () =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return (await check.CheckHealthAsync(Context(check))).Status == HealthStatus.Healthy;
        });
        foreach (var node in new[] { "n2", "n3" })
            await cluster.StopAsync(node, abruptly: true);
        Assert.Equal(HealthStatus.Healthy, (await check.CheckHealthAsync(Context(check))).Status);
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(HealthStatus.Degraded, (await check.CheckHealthAsync(Context(check))).Status);
    }

    [Fact]
    public async Task A_host_that_has_not_started_is_not_healthy()
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Services.AddHealthChecks().AddWriteOnceNode().AddWriteOnceQuorum();
        builder.UseOrleans(silo =>
            silo.UseLocalhostClustering()
                .Configure<SiloOptions>(options => options.SiloName = "n1")
                .AddWriteOnce(
                    _ => new MemoryDisk().Open(),
                    options =>
                    {
                        foreach (var node in new[] { "n1", "n2", "n3" })
                            options.Nodes.Add(node);
                    }
                )
        );
        using var host = builder.Build();
        var report = await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(["node", "quorum"], report.Entries.Keys.Order());
        Assert.All(report.Entries.Values, entry =>
            Assert.Equal((HealthStatus.Unhealthy, "Node n1 has not started yet, or is stopping."), (entry.Status, entry.Description))
        );
    }

    private Task<string?> GuestProblemAsync(Action fail)
    {
        var services = fixture.Cluster.Services("n1");
        var real = services.GetRequiredService<SiloRegisters>();
        var failing = real with { Registers = new WrappedRegisters(real.Registers) { OnRead = fail } };
        return ActivatorUtilities.CreateInstance<GuestServing>(services, failing).FindStartProblemAsync();
    }

    private static HealthCheckContext Context(IHealthCheck check) =>
        new() { Registration = new("check", check, HealthStatus.Degraded, null) };

    private static Task<SiloCluster> StartAsync() =>
        SiloCluster.StartAsync(silo: silo => silo.Services.AddHealthChecks().AddWriteOnceNode().AddWriteOnceQuorum(HealthStatus.Degraded));

    private static async Task<HealthReportEntry> CheckAsync(SiloCluster cluster, string check) =>
        (await cluster.Health("n1").CheckHealthAsync(registration => registration.Name == check)).Entries[check];

    private static Task EventuallyAsync(SiloCluster cluster, HealthStatus node, HealthStatus quorum) =>
        Eventually.IsAsync($"n1 is {node}, the quorum {quorum}", async () =>
            ((await CheckAsync(cluster, "node")).Status, (await CheckAsync(cluster, "quorum")).Status) == (node, quorum)
        );

    private sealed class NobodyActive : IClusterMembershipService
    {
        public ClusterMembershipSnapshot CurrentSnapshot { get; } = new(ImmutableDictionary<SiloAddress, ClusterMember>.Empty, new(1));

        public IAsyncEnumerable<ClusterMembershipSnapshot> MembershipUpdates => throw new NotSupportedException();

        public ValueTask Refresh(MembershipVersion minimumVersion = default, CancellationToken cancellationToken = default) =>
            ValueTask.CompletedTask;

        public Task<bool> TryKill(SiloAddress siloAddress) => throw new NotSupportedException();
    }
}
