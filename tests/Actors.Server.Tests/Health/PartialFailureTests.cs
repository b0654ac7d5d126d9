using System.Text.RegularExpressions;
using Actors.Log.Locks;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Server.Clustering;
using Actors.Server.Health;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using static Actors.Server.Tests.AilingNodes;

namespace Actors.Server.Tests;

/// <summary>One node of an idle cluster fails in part. The cluster must survive the loss of as many others as its status allows.</summary>
public sealed class PartialFailureTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <param name="failure">What happens to n1.</param>
    /// <param name="problem">A pattern of its problem; null if the failure is harmless.</param>
    /// <param name="isReady">Whether n1 stays ready; null if that changes with each write.</param>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("hung disk", "node-not-voting.*disk hangs", false)]
    [InlineData("hung membership store", "node-not-voting.*disk hangs", false)]
    [InlineData("read-only disk", "node-not-voting.*cannot sync.*Read-only", null)]
    [InlineData("full disk", "node-not-voting.*cannot sync.*No space", null)]
    [InlineData("silo port in", "node-unreachable.*silo port of n1", true)]
    [InlineData("silo port out", "node-unreachable n1 cannot reach the silo port", true)]
    [InlineData("gateway in", "node-unreachable.*gateway of n1", true)]
    [InlineData("gateway out", null, true)]
    [InlineData("transport in", "node-unreachable.*transport of n1", true)]
    [InlineData("transport out", "node-unreachable n1 cannot reach the cluster transport", true)]
    [InlineData("no DNS", null, true)]
    [InlineData("expired certificate", "node-unreachable.*expired", true)]
    public async Task The_cluster_survives_what_its_status_promises(string failure, string? problem, bool? isReady)
    {
        await using var cluster = new AilingNodes(hasTls: failure == "expired certificate");
        var nodes = cluster.Nodes;
        await cluster.StartAsync();
        // Each round has eight such probes.
        await Eventually.IsAsync("n1 has reached all nodes", () => Task.FromResult(cluster.Probes >= 8));
        await StatusAsync(nodes, tolerance: 2, problem: null);

        await InjectAsync(cluster, failure);
        var probes = cluster.Probes;
        await Eventually.IsAsync("a fault would be reported", () => Task.FromResult(problem is not null || cluster.Probes > probes + 32));
        var status = await StatusAsync(nodes, problem is null ? 2 : 1, problem);
        if (isReady is { } ready)
            Assert.Equal(ready, await nodes.Services(Ailing).GetRequiredService<IServing>().FindProblemAsync() is null);
        if (problem is not null)
            Assert.Matches(
                "n1.* not vote",
                await nodes.Services("n2").GetRequiredService<IClusterOperator>().SetAcceptorsAsync(3, cancellationToken: Token)
            );

        var stopped = status.Survives!.Nodes;
        await Task.WhenAll(nodes.Nodes.Keys.TakeLast(stopped).Select(nodes.StopAsync));
        await WriteAndLockAsync(nodes, "n2");
        // Orleans admits a silo only if it connects to each active one, and an expired certificate prevents that in both directions.
        var blocksJoins = failure == "expired certificate";
        if (blocksJoins)
            await nodes.KillAsync(Ailing);
        await cluster.StartGuestAsync("guest");
        await WriteAndLockAsync(nodes, "guest");

        cluster.Heal();
        if (!blocksJoins)
            await StatusAsync(nodes, 2 - stopped, problem: null);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_whose_disk_has_just_hung_makes_the_cut_for_a_backup_follower()
    {
        await using var cluster = new AilingNodes(hasTls: false);
        await cluster.StartAsync();
        var node = cluster.Nodes.Services(Ailing).GetRequiredService<MembershipHost>();
        cluster.HangDisk("registers", "cluster");
        node.Registers.WriteTimeMax = TimeSpan.MaxValue;

        await Eventually.IsAsync("the other nodes pause together", async () =>
            await Record.ExceptionAsync(() => node.Chains.BeginAsync(new(Guid.NewGuid(), TimeSpan.FromMinutes(1), [], null, null), Token))
                is null
        );
    }

    private static async Task WriteAndLockAsync(NodeSet nodes, string silo)
    {
        var registers = nodes.Services(silo).GetRequiredService<IRegisters>();
        Assert.Equal(1, (await registers.WriteOnce<int>(silo).TryInitializeAsync(1, cancellationToken: Token)).Value);
        await using var locks = new LockService(registers);
        await (await locks.AcquireAsync("door", cancellationToken: Token)).DisposeAsync();
    }

    private static async Task InjectAsync(AilingNodes cluster, string failure)
    {
        switch (failure.Split(' '))
        {
            case ["hung", var what, ..]:
                cluster.HangDisk(what == "disk" ? ["registers", "cluster"] : ["cluster"]);
                break;
            case [var state, "disk"]:
                cluster.BeforeSync = _ => throw new StoreException(state == "full" ? "No space left on device" : "Read-only file system");
                break;
            case [var port, .., ("in" or "out") and var direction]:
                cluster.Closed = (Array.IndexOf(["silo", "gateway", "transport"], port), direction == "in");
                break;
            case ["no", "DNS"]:
                cluster.HasDns = false;
                break;
            default:
                await cluster.ExpireCertificateAsync();
                break;
        }
    }

    private static async Task<ClusterStatus> StatusAsync(NodeSet nodes, int tolerance, string? problem)
    {
        ClusterStatus? status = null;
        await Eventually.IsAsync(
            () => $"tolerance {tolerance} with '{problem}'. {status?.Survives?.Summary} {string.Join(' ', status?.Problems ?? [])}",
            async () =>
            {
                status = await nodes.Services("n2").GetRequiredService<IClusterOperator>().GetStatusAsync(Token);
                var found = status.Problems.SingleOrDefault(one =>
                    one is { Subject: Ailing, Name: "node-not-voting" or "node-unreachable" }
                );
                return status.Survives!.Nodes == tolerance && Regex.IsMatch($"{found?.Name} {found?.Detail}", problem ?? "^ $");
            }
        );
        return status!;
    }
}
