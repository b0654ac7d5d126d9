using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Actors.Log.Locks;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Silo.Tests;

/// <summary>What operators must find in the logs, and on which the entrances must agree.</summary>
[Collection<OperatedCollection>]
public sealed class OperatorFaultTests(OperatedApplication application) : IDisposable
{
    private readonly HttpClient _ada = application.Web("ada");

    public void Dispose()
    {
        application.Bug = null;
        _ada.Dispose();
    }

    [Theory]
    [InlineData("cluster/remove/n4", "", "remove node n4")]
    [InlineData("/page/schedules", "action=remove&name=bills", "remove schedule 'bills'")]
    [InlineData("/page/streams", "action=remove&provider=mail&id=7", "remove failed events 7 of stream provider 'mail'")]
    public async Task A_removal_is_audited(string path, string form, string subject) =>
        Assert.Equal(
            [$"ada: {subject}: refused"],
            await application.AuditOfAsync(() => _ada.PostAsync(path, new StringContent(form, null, "application/x-www-form-urlencoded")))
        );

    [Fact]
    public async Task A_bug_in_an_operation_leaves_its_stack_trace()
    {
        application.Bug = new InvalidOperationException();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await application.Port.GetAsync("schedules")).StatusCode);
        Assert.Single(application.Log.All, line => line.Exception == application.Bug);
    }

    [Fact]
    public async Task A_bug_on_the_cluster_transport_leaves_its_stack_trace()
    {
        application.Bug = new KeyNotFoundException();
        using var body = new StringContent("{}") { Headers = { { Wire.IdentityHeader, Get<MembershipHost>().Identity.Fingerprint } } };
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await application.Port.PostAsync($"/{Wire.Compact}", body)).StatusCode);
        Assert.Single(application.Log.All, line => line.Exception == application.Bug);
    }

    [Fact]
    public async Task A_bug_in_a_routine_leaves_its_stack_trace()
    {
        var (bug, turns) = (new InvalidCastException(), 0);
        var routine = new Routine("test", Get<SweepHealth>().Failures, _ => throw bug) { IsWanted = () => turns++ < 3, Check = default };
        await new Runner(TimeProvider.System, default).RunAsync(routine);
        Assert.Contains(application.Log.All, line => line.Exception == bug);
    }

    [Fact]
    public async Task A_bug_in_a_pass_leaves_its_stack_trace_and_a_missing_quorum_does_not()
    {
        Exception[] failures = [new DivideByZeroException(), new NoQuorumException("Too few.")];
        using var pass = new Pass("test", new WriteOnceOptions(), isUrgent: true, new(TimeProvider.System), default);
        await Get<SweepHealth>()
            .MeasureAsync(pass, async () =>
            {
                await pass.ForEachAsync(failures, Task.FromException);
                return 0;
            });
        Assert.Equal([failures[0]], application.Log.All.Select(line => line.Exception).Intersect(failures));
    }

    [Fact]
    public async Task A_bug_in_a_continuous_backup_leaves_its_stack_trace()
    {
        using var directory = new TempDirectory();
        using var end = new CancellationTokenSource();
        var following = Get<Server.Clustering.IClusterOperator>().BackUpContinuouslyAsync(directory.Path, null, new Broken(end), end.Token);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => following);
        Assert.Contains(application.Log.All, line => line.Exception is RankException);
    }

    [Fact]
    public async Task A_state_with_an_unfinished_transaction_changes_only_on_request()
    {
        var prepared = """{"PendingStates":[{"TransactionManager":{}}]}"""u8.ToArray();
        var open = await ChangeAsync(prepared, null);
        foreach (var bytes in new[] { null, "{}"u8.ToArray() })
            Assert.Contains("unfinished transaction", (await ChangeAsync(bytes, open)).GetProperty("refusal").GetString());
        var (id, etag) = (new GrainStateId(GrainId.Parse("account/ada"), "money"), open.GetProperty("eTag").GetString()!);
        await Assert.ThrowsAsync<Orleans.Storage.InconsistentStateException>(() => Get<IGrainStates>().ClearAsync(id, etag));
        Assert.Equal(JsonValueKind.Null, (await ChangeAsync(prepared, open)).GetProperty("refusal").ValueKind);
        var cleared = await ChangeAsync(null, open, "?ignoreTransactions=true");
        Assert.Contains("unfinished transaction", cleared.GetProperty("warning").GetString());
        var plain = await ChangeAsync("{}"u8.ToArray(), null);
        Assert.Equal(JsonValueKind.Null, plain.GetProperty("refusal").ValueKind);
        Assert.DoesNotContain("unfinished transaction", $"{await ChangeAsync(null, plain)}");

        async Task<JsonElement> ChangeAsync(byte[]? bytes, JsonElement? before, string query = "")
        {
            var change = new
            {
                grain = "account/ada",
                state = "money",
                storage = "Default",
                eTag = before?.GetProperty("eTag"),
                bytes,
            };
            using var answer = await application.Port.PostAsJsonAsync($"states/change{query}", change);
            return await answer.Content.ReadFromJsonAsync<JsonElement>();
        }
    }

    [Fact]
    public async Task No_entrance_shows_a_leader_whose_silo_is_dead()
    {
        await Get<Server.Singletons.LeaderElection>().LocksOf("bills").Leases.AcquireAsync("bills", "gone/1", TimeSpan.FromHours(1));
        Assert.Contains(">gone<", await _ada.GetStringAsync("/page/locks"));
        var (table, now) = (Get<IMembershipTable>(), DateTime.UtcNow);
        var dead = new MembershipEntry
        {
            SiloAddress = SiloAddress.New(IPAddress.Loopback, FreePorts.One(), 1),
            SiloName = "gone",
            HostName = "gone",
            Status = SiloStatus.Dead,
            StartTime = now,
            IAmAliveTime = now,
        };
        Assert.True(await table.InsertRowAsync(dead, (await table.ReadAllAsync()).Version.Next()));
        await Get<IClusterMembershipService>().Refresh(new((await table.ReadAllAsync()).Version.Version));
        Assert.Equal(HttpStatusCode.NotFound, (await application.Port.GetAsync("leaders/bills")).StatusCode);
        Assert.Contains("no node leads", await _ada.GetStringAsync("/page/locks"));
    }

    [Fact]
    public async Task The_port_sees_the_lease_of_a_dead_holder_end()
    {
        await using (var locks = new LockService(Get<IRegisters>()))
            await Eventually.IsAsync("the lock is granted", async () =>
                (await locks.Leases.AcquireAsync("door", "gone", TimeSpan.FromSeconds(1))).Done
            );
        await Eventually.IsAsync("the lock is free", async () =>
            (await application.Port.GetAsync("locks/door")).StatusCode == HttpStatusCode.NotFound
        );
    }

    private T Get<T>()
        where T : notnull => application.Services.GetRequiredService<T>();

    /// <summary>Throws inside the follower, and ends the follower at its report of that.</summary>
    private sealed class Broken(CancellationTokenSource end) : IProgress<Operations.BackupEvent>
    {
        public void Report(Operations.BackupEvent value)
        {
            if (value.Kind != Operations.BackupEventKind.Failed)
                throw new RankException();
            if (value.Message.Contains(new RankException().Message, StringComparison.Ordinal))
                end.Cancel();
        }
    }
}
