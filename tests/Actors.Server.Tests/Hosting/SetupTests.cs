using Actors.Protocol.Node.Identity;
using Actors.Server.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>What the one call makes of a host, before it starts.</summary>
public sealed class SetupTests
{
    [Fact]
    public void The_second_call_adds_its_options_only()
    {
        using var data = new TempDirectory();
        using var host = Build(silo =>
            silo.UseWriteOnce(o => Fill(o, data.Path)).UseWriteOnce(o => o.Acceptors = 5).AddWriteOnceGrainStorageAsDefault()
        );
        Assert.Equal(5, host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value.Acceptors);
        Assert.Single(host.Services.GetServices<IBoundStore>());
        Assert.Single(host.Services.GetServices<IMembershipTable>());
        Assert.Single(host.Services.GetKeyedServices<IGrainStorage>("Default"));
    }

    [Fact]
    public void Parts_that_are_used_alone_may_be_there_already()
    {
        using var data = new TempDirectory();
        using var host = Build(silo =>
            silo.UseWriteOnceClustering(o => o.MessageTimeout = TimeSpan.FromSeconds(3)).UseWriteOnce(o => Fill(o, data.Path))
        );
        Assert.Single(host.Services.GetServices<IMembershipTable>());
        var clustering = host.Services.GetRequiredService<IOptions<Actors.Server.Clustering.Hosting.WriteOnceClusteringOptions>>().Value;
        Assert.Equal(TimeSpan.FromSeconds(3), clustering.MessageTimeout);
        Assert.Equal("[::1]:7102", clustering.Nodes["n1"]);
        Assert.Equal("10.0.0.2:7112", clustering.Nodes["n2"]);
    }

    [Fact]
    public void A_node_list_is_written_once()
    {
        using var data = new TempDirectory();
        using var host = Build(silo => silo.UseWriteOnce(o => Fill(o, data.Path)));
        Assert.Equal(
            ["n1", "n2", "n3", "n4", "n5"],
            host.Services.GetRequiredService<IOptions<Actors.Server.Hosting.WriteOnceOptions>>().Value.Nodes
        );
        Assert.Equal("n1", host.Services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName);
        var endpoints = host.Services.GetRequiredService<IOptions<EndpointOptions>>().Value;
        Assert.Equal((7100, 7101), (endpoints.SiloPort, endpoints.GatewayPort));
        Assert.Equal("[::1]:7100", endpoints.SiloListeningEndpoint?.ToString());
    }

    /// <summary>They count for the messages of its own grains too.</summary>
    [Fact]
    public void The_limits_of_messages_are_those_of_the_application()
    {
        using var data = new TempDirectory();
        using var silo = Build(silo => silo.UseWriteOnce(o => Fill(o, data.Path)));
        using var client = NodeSet.Build(builder =>
            builder.UseOrleansClient(client => client.UseWriteOnce(o => o.Nodes["n1"] = "10.0.0.1:7100"))
        );
        using var own = Build(silo =>
            silo.Configure<SiloMessagingOptions>(o => o.MaxMessageBodySize = 1024).UseWriteOnce(o => Fill(o, data.Path))
        );
        var orleans = Limits(new SiloMessagingOptions());
        Assert.Equal(orleans, Limits(silo.Services.GetRequiredService<IOptions<SiloMessagingOptions>>().Value));
        Assert.Equal(orleans, Limits(client.Services.GetRequiredService<IOptions<ClientMessagingOptions>>().Value));
        Assert.Equal(1024, own.Services.GetRequiredService<IOptions<SiloMessagingOptions>>().Value.MaxMessageBodySize);

        static (int, int) Limits(MessagingOptions options) => (options.MaxMessageBodySize, options.MaxMessageHeaderSize);
    }

    [Fact]
    public void A_client_asks_for_gateways_often_unless_its_application_sets_the_period()
    {
        var (often, own) = (TimeSpan.FromSeconds(2), new GatewayOptions().GatewayListRefreshPeriod);
        (string, string)[] configured =
        [
            ("Orleans:Clustering:ProviderType", "WriteOnce"),
            ("Orleans:Clustering:Nodes:n1", "10.0.0.1:7100"),
        ];
        Assert.Equal(often, PeriodOf(client => Use(client)));
        Assert.Equal(often, PeriodOf(client => client.UseWriteOnceClustering(o => o.Nodes.Add("10.0.0.1:7102"))));
        Assert.Equal(often, PeriodOf(_ => { }, configured));
        Assert.Equal(own, PeriodOf(client => Set(Use(client))));
        Assert.Equal(own, PeriodOf(client => Use(Set(client))));
        Assert.Equal(own, PeriodOf(_ => { }, [.. configured, ("Orleans:Gateway:GatewayListRefreshPeriod", $"{own}")]));

        IClientBuilder Set(IClientBuilder client) => client.Configure<GatewayOptions>(o => o.GatewayListRefreshPeriod = own);

        static IClientBuilder Use(IClientBuilder client) => client.UseWriteOnce(o => o.Nodes["n1"] = "10.0.0.1:7100");

        static TimeSpan PeriodOf(Action<IClientBuilder> client, params (string Key, string Value)[] settings)
        {
            using var host = NodeSet.Build(builder =>
            {
                foreach (var (key, value) in settings)
                    builder.Configuration[key] = value;
                builder.UseOrleansClient(client);
            });
            return host.Services.GetRequiredService<IOptions<GatewayOptions>>().Value.GatewayListRefreshPeriod;
        }
    }

    [Fact]
    public void Checks_of_the_application_under_the_same_names_are_its_own()
    {
        using var data = new TempDirectory();
        using var host = NodeSet.Build(builder =>
        {
            builder.Services.AddHealthChecks().AddWriteOnceNode(tags: ["ready"]).AddCheck("quorum", () => HealthCheckResult.Degraded());
            builder.UseOrleans(silo => silo.UseWriteOnce(o => Fill(o, data.Path)));
        });
        var checks = host.Services.GetRequiredService<IOptions<HealthCheckServiceOptions>>().Value.Registrations;
        Assert.Equal(["node", "quorum"], checks.Select(check => check.Name).Order());
        Assert.Equal("ready", checks.Single(check => check.Name == "node").Tags.Single());
    }

    [Theory]
    [InlineData("Orleans:GrainStorage:carts:ProviderType", "WriteOnce", "silo.UseWriteOnce(...)")]
    public async Task Grain_storage_alone_says_what_to_add(string key, string value, string expected)
    {
        using var host = NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseLocalhostClustering()), [new(key, value)]);
        var refusal = await Assert.ThrowsAsync<OrleansConfigurationException>(() => host.StartAsync(TestContext.Current.CancellationToken));
        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_grain_storage_has_options_of_its_own()
    {
        var serializer = new JsonGrainStorageSerializer(null!);
        using var host = NodeSet.Build(
            builder =>
            {
                builder.Services.AddKeyedSingleton<IGrainStorageSerializer>("own", serializer);
                builder.UseOrleans(silo =>
                    silo.UseLocalhostClustering().AddWriteOnceGrainStorage("others", o => o.StateBytesMax = 17 * 1024 * 1024)
                );
            },
            [
                new("Orleans:GrainStorage:carts:ProviderType", "WriteOnce"),
                new("Orleans:GrainStorage:carts:StateBytesMax", "100000"),
                new("Orleans:GrainStorage:carts:SerializerKey", "own"),
            ]
        );
        var options = host.Services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>();
        Assert.Equal((100_000, serializer), (options.Get("carts").StateBytesMax, options.Get("carts").GrainStorageSerializer));
        Assert.NotSame(serializer, options.Get("others").GrainStorageSerializer);
        Assert.Equal(16 * 1024 * 1024, options.Get("Default").StateBytesMax);
        Assert.Contains(host.Services.GetServices<IConfigurationValidator>(), validator =>
            Record.Exception(validator.ValidateConfiguration) is { Message: var message } && message.Contains("is 17825792")
        );
    }

    [Theory]
    [InlineData("Acceptors", "three", "Orleans:Clustering:Acceptors is 'three', which is not a valid number.")]
    [InlineData("ListenAddress", "everywhere", "Orleans:Clustering:ListenAddress is 'everywhere', which is not a valid IP address.")]
    [InlineData(
        "CompactWithin",
        "24:00:00",
        "Orleans:Clustering:CompactWithin is '24:00:00', which is not a valid time (d.hh:mm:ss): a day is 1.00:00:00."
    )]
    public void A_setting_that_cannot_be_read_is_named(string key, string value, string expected)
    {
        using var host = NodeSet.Build(
            builder => builder.UseOrleans(),
            [new("Orleans:Clustering:ProviderType", "WriteOnce"), new($"Orleans:Clustering:{key}", value)]
        );
        var refusal = Assert.Throws<OrleansConfigurationException>(() =>
            host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value
        );
        Assert.Equal(expected, refusal.Message);
    }

    [Fact]
    public void Votes_false_alone_makes_a_guest_of_the_local_node()
    {
        using var host = NodeSet.Build(
            builder => builder.UseOrleans(silo => silo.UseWriteOnceLocalhost()),
            [new("Orleans:Clustering:Votes", "false")]
        );
        var options = host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value;
        Assert.Equal((false, "127.0.0.1:7100"), (options.Votes, Assert.Single(options.Nodes).Value));
    }

    [Fact]
    public void A_client_needs_no_ProviderType()
    {
        using var host = NodeSet.Build(builder => builder.UseOrleansClient(), [new("Orleans:Clustering:Nodes:n1", "127.0.0.1:7110")]);
        Assert.Equal("127.0.0.1:7110", host.Services.GetRequiredService<IOptions<WriteOnceClientOptions>>().Value.Nodes["n1"]);
    }

    [Fact]
    public void A_section_of_another_provider_needs_its_ProviderType()
    {
        var refusal = Assert.Throws<OrleansConfigurationException>(() =>
            NodeSet.Build(builder => builder.UseOrleans(), [new("Orleans:Clustering:ServiceKey", "redis")])
        );
        Assert.Contains("has no ProviderType, and Orleans:Clustering:ServiceKey is not", refusal.Message, StringComparison.Ordinal);
    }

    /// <summary>The cluster would keep the merged list.</summary>
    [Theory]
    [InlineData("a b", true)]
    [InlineData("n1 n4", true)]
    [InlineData("n1 n2", false)]
    [InlineData("n1 n2 n3 n4", false)]
    public void A_list_of_nodes_that_two_files_make_up_is_told_with_both_files(string production, bool isTold)
    {
        using var data = new TempDirectory();
        var (log, ports) = (new LogLines(), 7100);
        using var host = NodeSet.Build(
            builder =>
            {
                AddJson("appsettings.json", "n1 n2 n3");
                AddJson("appsettings.Production.json", production);
                builder.Logging.AddProvider(log);
                builder.UseOrleans();

                void AddJson(string name, string nodes)
                {
                    var list = nodes.Split(' ').Select(node => $"\"{node}\":\"127.0.0.1:{ports += 10}\"");
                    var file = Path.Combine(data.Path, name);
                    File.WriteAllText(file, """{"Orleans":{"Clustering":{"Nodes":{""" + string.Join(',', list) + "}}}}");
                    builder.Configuration.AddJsonFile(file);
                }
            },
            [
                new("Orleans:Clustering:ProviderType", "WriteOnce"),
                new("Orleans:Clustering:Node", "n1"),
                new("Orleans:Clustering:DataDirectory", data.Path),
            ]
        );
        _ = host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value;
        var told = log.All.Where(line => line.Level == LogLevel.Warning).ToList();
        Assert.Equal(isTold ? 1 : 0, told.Count);
        Assert.All(told, line => Assert.Matches("n1, n2, n3 from .*'appsettings.json'.* from .*'appsettings.Production.json'", line.Text));
    }

    [Fact]
    public void Registers_can_be_injected_by_key()
    {
        using var data = new TempDirectory();
        using var host = Build(silo => silo.UseWriteOnce(o => Fill(o, data.Path)));
        Assert.True(host.Services.GetRequiredService<IServiceProviderIsKeyedService>().IsKeyedService(typeof(IRegisters), "WriteOnce"));
    }

    private static IHost Build(Action<ISiloBuilder> configure) => NodeSet.Build(builder => builder.UseOrleans(configure));

    private static void Fill(WriteOnceNodeOptions options, string data)
    {
        (options.Node, options.DataDirectory) = ("n1", data);
        options.Nodes["n1"] = "[::1]:7100";
        for (var node = 2; node <= 5; node++)
            options.Nodes[$"n{node}"] = $"10.0.0.{node}:{7090 + 10 * node}";
    }
}
