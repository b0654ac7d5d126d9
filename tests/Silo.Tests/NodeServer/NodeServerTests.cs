using System.Net;
using Actors.Server.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Storage;

namespace Actors.Silo.Tests;

/// <summary><c>actors-node</c> in a process of its own, which has no class of these tests.</summary>
public sealed class NodeServerTests : IDisposable
{
    private readonly TempDirectory _data = new();

    public interface ITally : IGrainWithIntegerKey
    {
        Task<int> AddAsync();
    }

    public void Dispose() => _data.Dispose();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_holds_the_state_of_a_guest_and_runs_nothing_of_it()
    {
        var cluster = FreePorts.Cluster(1);
        await using var node = await StartAsync(cluster, "--api");
        using var guest = await JoinAsync(node);
        var grains = guest.Services.GetRequiredService<IGrainFactory>();
        Assert.Equal(1, await grains.GetGrain<ITally>(-1).AddAsync());

        // Orleans' own package brings the class of this grain.
        for (var key = 0; key < 20; key++)
            await grains.GetGrain<IMemoryStorageGrain>(key).ReadStateAsync<int>("any");
        Assert.Equal(
            [guest.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress],
            (await grains.GetGrain<IManagementGrain>(0).GetSimpleGrainStatistics())
                .Where(count => count.GrainType.Contains("MemoryStorageGrain", StringComparison.Ordinal))
                .Select(count => count.SiloAddress)
        );

        // A gateway reads each call, and that of the node could not read these.
        using var client = new HostBuilder()
            .UseOrleansClient(orleans => orleans.UseWriteOnce((WriteOnceClientOptions options) => options.Nodes["n1"] = cluster[3..]))
            .Build();
        await client.StartAsync();
        for (var key = 0; key < 20; key++)
            Assert.Equal(1, await client.Services.GetRequiredService<IGrainFactory>().GetGrain<ITally>(key).AddAsync());
        await client.StopAsync();
        await guest.StopAsync();

        Assert.Equal(HttpStatusCode.Created, (await node.Client.PutAsync("outcome", "shipped")).StatusCode);
        Assert.Contains("write_once_decisions_total", await node.Client.GetStringAsync("/metrics"));
        Assert.Equal("ready", await node.Client.GetStringAsync("/health/rollout"));
        Assert.Equal("ready", await node.Client.GetStringAsync("/health/ready?wait=soon"));
        Assert.Equal(HttpStatusCode.BadRequest, (await node.Client.GetAsync("/health/ready?rollout=1&wait=soon")).StatusCode);
        Assert.Contains("tally", await node.Client.GetStringAsync("/dashboard/grains"));
        await RequireRefusalAsync(node, "Host", "other.example", HttpStatusCode.MisdirectedRequest, "foreign-host");
        await RequireRefusalAsync(node, "Origin", "http://other.example", HttpStatusCode.Forbidden, "foreign-page");
        await node.StopAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_client_that_has_met_only_the_server_finds_the_classes_of_a_guest()
    {
        var cluster = FreePorts.Cluster(1);
        await using var node = await StartAsync(cluster);
        using var client = new HostBuilder()
            .UseOrleansClient(orleans => orleans.UseWriteOnce((WriteOnceClientOptions options) => options.Nodes["n1"] = cluster[3..]))
            .Build();
        await client.StartAsync();
        var grains = client.Services.GetRequiredService<IGrainFactory>();
        Assert.Throws<Orleans.Runtime.Messaging.ConnectionFailedException>(() => grains.GetGrain<ITally>(1));
        Assert.Equal(2, client.Services.GetRequiredService<IOptions<TypeManagementOptions>>().Value.TypeMapRefreshInterval.TotalSeconds);

        using var guest = await JoinAsync(node);

        await Eventually.IsAsync("the grain answers", async () => await Record.ExceptionAsync(CallAsync) is null);
        await client.StopAsync();
        await guest.StopAsync();
        await node.StopAsync();

        Task CallAsync() => grains.GetGrain<ITally>(1).AddAsync();
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(false), InlineData(true)]
    public async Task It_answers_probes_and_stops_while_it_waits_for_its_peers(bool byCtrlC)
    {
        await using var node = await SiloProcess.StartBuildLiveAsync(SiloProcess.Server, _data.Path, FreePorts.Cluster(3), "--node", "n1");
        await Eventually.IsAsync("it names those that it waits for", async () =>
        {
            using var answer = await node.Client.GetAsync("/health/ready");
            return (await answer.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, "starting")).ToString().Contains("n3");
        });
        await (byCtrlC ? node.InterruptAsync() : node.StopAsync());
    }

    [Fact(Timeout = Hang.AfterMs, Explicit = true)]
    public async Task It_starts_again_when_it_was_declared_dead()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "There the process ends.");
        var cluster = FreePorts.Cluster(3);
        var nodes = await Task.WhenAll(
            ((string[])["n1", "n2", "n3"]).Select(name =>
                SiloProcess.StartBuildAsync(SiloProcess.Server, Path.Combine(_data.Path, name), cluster, "--node", name)
            )
        );
        await using SiloProcess first = nodes[0],
            second = nodes[1],
            third = nodes[2];
        using var guest = await JoinAsync(first);
        var members = guest.Services.GetRequiredService<IClusterMembershipService>();
        Task Until(SiloStatus status) =>
            Eventually.IsAsync($"n3 is {status}", () =>
                Task.FromResult(
                    members
                        .CurrentSnapshot.Members.Values.Where(member => member.Name == "n3")
                        .MaxBy(member => member.SiloAddress.Generation)
                        ?.Status == status
                )
            );
        await Until(SiloStatus.Active);
        third.Pause();
        await Until(SiloStatus.Dead);
        third.Continue();
        await Until(SiloStatus.Active);
        await guest.StopAsync();
        await third.StopAsync();
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("--urls=http://0.0.0.0:0", "can be reached from other machines")]
    [InlineData("--listen=0.0.0.0", "where other machines reach it")]
    [InlineData("--Orleans:Messaging:ResponseTimeout=x", "Orleans:Messaging:ResponseTimeout")]
    [InlineData("--node=n7", "does not have this node, 'n7'")]
    [InlineData("--tls-ca=missing.pem", "Tls")]
    [InlineData("--Orleans:Reminders:Table=x", "Reminders provider")]
    [InlineData("--Logging:Console:MaxQueueLength=-1", "is invalid")]
    [InlineData("--Logging:loglevel:Orleans.Runtime=x", "Orleans.Runtime must be one of")]
    [InlineData("--Kestrel:Endpoints:A:Uri=x", "Kestrel:Endpoints")]
    public async Task Wrong_settings_end_it_without_a_stack(string setting, string message)
    {
        var (code, _, errors) = await SiloProcess.RunBuildAsync(
            SiloProcess.Server,
            [
                .. FreePorts.Cluster(3).Split(',').Select(node => $"--Orleans:Clustering:Nodes:{node}"),
                "--Orleans:Clustering:Node=n1",
                "--Urls=http://127.0.0.1:0",
                $"--data={_data.Path}",
                setting,
            ]
        );
        Assert.Contains(message, errors);
        Assert.DoesNotContain("   at ", errors);
        Assert.Equal(2, code);
    }

    private static async Task RequireRefusalAsync(SiloProcess node, string header, string value, HttpStatusCode status, string type)
    {
        using var request = node.Client.Request(HttpMethod.Put, "/registers/foreign", new StringContent("value"));
        request.Headers.Add(header, value);
        using var answer = await node.Client.SendAsync(request);
        await answer.RequireProblemAsync(status, type);
    }

    /// <summary>Starts an application with the settings that the server has printed.</summary>
    private static async Task<IHost> JoinAsync(SiloProcess node)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddCommandLine([.. node.Output.Split(' ', '\n').Where(word => word.StartsWith("--Orleans:"))]);
        builder.UseOrleans(silo =>
            silo.UseWriteOnceLocalhost()
                .Configure<ClusterOptions>(options => options.ServiceId = "shop")
                .Configure<EndpointOptions>(options => (options.SiloPort, options.GatewayPort) = (FreePorts.One(), FreePorts.One()))
        );
        var guest = builder.Build();
        await guest.StartAsync();
        return guest;
    }

    private Task<SiloProcess> StartAsync(string cluster, params string[] more) =>
        SiloProcess.StartBuildAsync(SiloProcess.Server, _data.Path, cluster, ["--node", "n1", "--acceptors", "1", .. more]);

    public sealed class Tally : Grain<int>, ITally
    {
        public async Task<int> AddAsync()
        {
            State++;
            await WriteStateAsync();
            return State;
        }
    }
}
