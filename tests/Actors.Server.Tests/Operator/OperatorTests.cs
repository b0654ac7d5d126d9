using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Operations;
using Actors.Protocol.Scheduling;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests;

/// <summary>What each node answers operators, and what a guest has a node do.</summary>
public sealed class OperatorTests(OperatedNodes cluster) : IClassFixture<OperatedNodes>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private HttpClient Node => field ??= OperatedNodes.CallerOf(cluster.Nodes.Nodes["n2"]);

    private IRegisters Registers => cluster.Nodes.Services("n1").GetRequiredService<IRegisters>();

    [Fact]
    public async Task Any_node_shows_the_cluster()
    {
        ClusterStatus? status = null;
        await Eventually.IsAsync("all vote, and the guest and its host are known", async () =>
            (status = await Node.GetFromJsonAsync<ClusterStatus>("cluster", Token))!.Nodes.All(node => node.Votes)
            && status.GuestHosts.Count > 0
        );
        Assert.Equal(cluster.Nodes.Nodes, status!.Nodes.ToDictionary(node => node.Name, node => node.Address!));
        Assert.Equal(("default", true, 3, 2), (status.ClusterId, status.Decides, status.Acceptors, status.ClassicQuorum));
        Assert.Equal(["guest"], status.Guests);
        Assert.Equal(Dns.GetHostName(), status.GuestHosts["guest"]);
        Assert.All(status.Nodes, node => Assert.True(node is { Version: not null, VotesSince: not null, StoreBytes: > 0, FreeBytes: > 0 }));
    }

    [Fact]
    public async Task A_node_has_in_one_answer_what_a_maintainer_asks_for()
    {
        var report = await Node.GetFromJsonAsync<JsonElement>("support", Token);
        Assert.StartsWith(".NET", report.GetProperty("versions").GetProperty("dotnet").GetString(), StringComparison.Ordinal);
        Assert.Equal(
            cluster.Nodes.DataOf("n2"),
            report.GetProperty("configuration").GetProperty("dataDirectory").GetString() is { } data ? Path.GetDirectoryName(data) : null
        );
        Assert.Equal(3, report.GetProperty("status").GetProperty("nodes").GetArrayLength());
        Assert.Equal(3, report.GetProperty("figures").GetArrayLength());
        Assert.Contains(report.GetProperty("log").EnumerateArray(), line =>
            line.GetString()!.Contains("Node n2 votes", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_change_that_is_refused_says_why_and_the_log_names_who_asked()
    {
        using var votes = await Node.PostAsync("cluster/replace/n3", null, Token);
        await RefusedAsync(votes, HttpStatusCode.Conflict, "not-replaceable", "n3 votes: its stores are not lost.");
        using var unknown = await Node.PostAsync("cluster/replace/n9", null, Token);
        await RefusedAsync(unknown, HttpStatusCode.NotFound, "node-not-found", "The nodes are n1, n2, n3.");
        await Eventually.IsAsync("it is in the log", () =>
            Task.FromResult(
                cluster.Log.All.Any(line =>
                    line.Text.Contains("\"caller\":\"ada@laptop\"", StringComparison.Ordinal)
                    && line.Text.Contains("\"path\":\"/v1/operator/cluster/replace/n3\",\"status\":409", StringComparison.Ordinal)
                )
            )
        );
    }

    /// <summary>A page cannot have a browser send a header of its own to another server.</summary>
    [Fact]
    public async Task A_caller_without_a_name_is_refused()
    {
        using var page = OperatedNodes.CallerOf(cluster.Nodes.Nodes["n2"], isNamed: false);
        using var answer = await page.PostAsync("cluster/replace/n3", null, Token);
        await RefusedAsync(answer, HttpStatusCode.BadRequest, "malformed-request", "actors-operator");
    }

    [Theory]
    [InlineData("nothing", HttpStatusCode.NotFound, "not-found")]
    [InlineData("cluster/backups/1", HttpStatusCode.NotFound, "not-found")]
    [InlineData("cluster/backups/6f1b1f0e-4f3a-4c55-9f0e-3a1d2c4b5a69", HttpStatusCode.NotFound, "not-found")]
    [InlineData("registers/none", HttpStatusCode.NotFound, "undecided")]
    [InlineData("locks/none", HttpStatusCode.NotFound, "lock-free")]
    [InlineData("leaders/none", HttpStatusCode.NotFound, "lock-free")]
    public async Task What_is_not_there_is_named(string path, HttpStatusCode status, string type)
    {
        using var answer = await Node.GetAsync(path, Token);
        await RefusedAsync(answer, status, type);
    }

    [Fact]
    public async Task Operators_read_and_propose_registers()
    {
        using var won = await Node.PutAsync("registers/orders%2F17", new StringContent("shipped"), Token);
        Assert.Equal(HttpStatusCode.Created, won.StatusCode);
        using var lost = await Node.PutAsync("registers/orders/17", new StringContent("cancelled"), Token);
        Assert.Equal((HttpStatusCode.OK, "shipped"), (lost.StatusCode, await lost.Content.ReadAsStringAsync(Token)));
        using var read = await Node.GetAsync("registers/orders/17", Token);
        Assert.Equal("shipped", await read.Content.ReadAsStringAsync(Token));
        Assert.Equal("text/plain; charset=utf-8", read.Content.Headers.ContentType?.ToString());
        Assert.Equal(won.Headers.ETag, read.Headers.ETag);
        var acceptors = await Node.GetFromJsonAsync<JsonElement>("registers/orders/17/acceptors", Token);
        Assert.Equal(3, acceptors.GetProperty("acceptors").GetArrayLength());
        using var reserved = await Node.PutAsync("registers/log/x/1", new StringContent("forged"), Token);
        await RefusedAsync(reserved, HttpStatusCode.Forbidden, "reserved-key");
    }

    [Fact]
    public async Task Operators_list_watch_and_change_the_map()
    {
        var node = new OperatorClient(Node);
        var item = new MapItem { Key = "operated/%2F ä", ValueBase64 = [0xFF] };
        var added = await node.SetAsync(item, new MapCondition(null, IsAbsent: true), Guid.NewGuid(), Token);
        Assert.Equal((true, false), (added.Done, added.Existed));
        var late = await node.SetAsync(item, new MapCondition(added.Version + 1, IsAbsent: false), Guid.NewGuid(), Token);
        Assert.Equal((false, added.Version), (late.Done, late.Version));
        var never = item with { Key = "operated/never" };
        Assert.False((await node.SetAsync(never, new MapCondition(1, IsAbsent: true), Guid.NewGuid(), Token)).Done);
        var listed = Assert.Single((await node.CallAsync(MapOperations.List, new("operated/", Limit: 10), Token)).Items);
        Assert.Equal((item.Key, "/w==", added.Version), (listed.Key, Convert.ToBase64String(listed.ToBytes()), listed.Version));
        await foreach (var change in node.WatchMapAsync("operated/", after: null, Token))
            if (change is not null)
            {
                Assert.Equal((KeyValueChangeKind.Present, item.Key), (change.Kind, change.Key));
                break;
            }
        Assert.True((await node.RemoveAsync(item.Key, added.Version, Guid.NewGuid(), Token)).Existed);
        Assert.False((await node.RemoveAsync(item.Key, null, Guid.NewGuid(), Token)).Existed);
    }

    [Fact]
    public async Task Operators_see_logs_locks_and_leaders()
    {
        await using var log = Registers.Log<string>("news/today");
        await log.AppendAsync("a", Token);
        await log.AppendAsync("b", Token);
        var lines = (await Node.GetStringAsync("logs/news/today?from=1", Token)).Split('\n');
        Assert.Equal(["""{"slot":1,"entries":["b"]}""", ""], lines);
        Assert.Equal(lines, (await Node.GetStringAsync("logs/news/today?from=-1", Token)).Split('\n'));

        await using var locks = new LockService(Registers);
        await using var held = await locks.AcquireAsync("door", cancellationToken: Token);
        var shown = await Node.GetFromJsonAsync<JsonElement>("locks/door", Token);
        Assert.Equal(held.Token, shown.GetProperty("token").GetInt64());

        await Eventually.IsAsync("a node leads", async () =>
        {
            using var answer = await Node.GetAsync("leaders/jobs", Token);
            return answer.IsSuccessStatusCode
                && cluster.Nodes.Nodes.ContainsKey((await answer.Content.ReadFromJsonAsync<Leader>(Token))!.Node);
        });
    }

    [Fact]
    public async Task Operators_learn_that_there_is_no_such_stream_provider()
    {
        using var unknown = await Node.PostAsync("streams/other/failures/1/send", null, Token);
        await RefusedAsync(unknown, HttpStatusCode.NotFound, "not-found", "'other'");
    }

    [Fact]
    public async Task Operators_run_pause_and_resume_schedules()
    {
        Assert.Equal(HttpStatusCode.Accepted, await SteerAsync("run"));
        await Eventually.IsAsync("it has run", async () => await ShowAsync() is { Occurrences: [{ State: OccurrenceState.Done }, ..] });
        Assert.Equal(HttpStatusCode.Accepted, await SteerAsync("pause"));
        Assert.True((await ShowAsync()).Paused);
        Assert.Equal(HttpStatusCode.Accepted, await SteerAsync("resume"));
        Assert.Equal((2028, 2, 29), (await ShowAsync()).Next is { } next ? (next.Year, next.Month, next.Day) : default);
        using var unknown = await Node.PostAsync("schedules/other/run", null, Token);
        await RefusedAsync(unknown, HttpStatusCode.NotFound, "not-found", "'other'");
        using var done = await Node.PostAsync("schedules/report/cancel", null, Token);
        await RefusedAsync(done, HttpStatusCode.NotFound, "not-found", "has its result already");
        Assert.Equal(HttpStatusCode.BadRequest, await SteerAsync("cancel?planned=soon"));

        async Task<ScheduleStatus> ShowAsync() =>
            Assert.Single((await Node.GetFromJsonAsync<IReadOnlyList<ScheduleStatus>>("schedules", Token))!);

        async Task<HttpStatusCode> SteerAsync(string action)
        {
            using var answer = await Node.PostAsync($"schedules/report/{action}", null, Token);
            return answer.StatusCode;
        }
    }

    [Fact]
    public async Task A_stream_provider_that_the_node_lacks_is_refused_and_not_taken_for_one_without_failures()
    {
        using var node = new OperatorClient(OperatedNodes.CallerOf(cluster.Nodes.Nodes["n2"]));
        Assert.Empty(await node.GetStreamFailuresAsync(null, Token));
        var refused = await Assert.ThrowsAsync<RefusedException>(() => node.GetStreamFailuresAsync("evnets", Token));
        Assert.Contains("no stream provider 'evnets'", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_guest_has_a_node_do_it()
    {
        var guest = cluster.Nodes.Services("guest").GetRequiredService<IClusterOperator>();
        Assert.Equal(["n1", "n2", "n3"], (await guest.GetStatusAsync(Token)).Nodes.Select(node => node.Name));
        Assert.Equal("n3 votes: its stores are not lost.", await guest.ReplaceAsync("n3", cancellationToken: Token));
        using var backup = new MemoryStream();
        var written = await guest.BackUpAsync(backup, cancellationToken: Token);
        var nodes = cluster.Nodes.Nodes.Keys.Select(name => cluster.Nodes.Services(name).GetRequiredService<RegisterHost>());
        var measured = nodes.Max(host => host.Node.Metrics!.ObserveBackupTime().Single().Value);
        Assert.InRange(measured, written.TakenAt.ToUnixTimeSeconds(), long.MaxValue);
        backup.Position = 0;
        Assert.Equal(written, await BackupFiles.VerifyAsync(backup, cancellationToken: Token));
        backup.Position = 0;
        var refused = await Assert.ThrowsAsync<BackupException>(() => guest.RestoreAsync(backup, cancellationToken: Token));
        Assert.Contains("The node is in use", refused.Message, StringComparison.Ordinal);
    }

    /// <summary>It answers before its silo serves, and before it has met the others.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_that_waits_for_the_others_says_so()
    {
        await using var nodes = new NodeSet();
        using var host = NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(o =>
                {
                    nodes.Fill(o, "n1");
                    o.StartTimeout = TimeSpan.Zero;
                })
            )
        );
        using var enough = new CancellationTokenSource();
        var starting = host.StartAsync(enough.Token);
        using var caller = OperatedNodes.CallerOf(nodes.Nodes["n1"]);
        await Eventually.IsAsync("it says what it waits for", async () =>
        {
            try
            {
                var status = (await caller.GetFromJsonAsync<ClusterStatus>("cluster", Token))!;
                return status is { Decides: false, Nodes: [{ State: NodeState.Refusing, Problem: { } problem }, { Answers: false }, _] }
                    && problem.Contains("waits for 2 of 3 nodes", StringComparison.Ordinal);
            }
            catch (HttpRequestException)
            {
                return false;
            }
        });
        await enough.CancelAsync();
        await Assert.ThrowsAnyAsync<Exception>(() => starting);
    }

    private static async Task RefusedAsync(HttpResponseMessage answer, HttpStatusCode status, string type, string detail = "")
    {
        var problem = await answer.Content.ReadFromJsonAsync<JsonElement>(Token);
        Assert.Equal((status, type), (answer.StatusCode, problem.GetProperty("type").GetString()));
        Assert.Contains(detail, problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }
}
