using System.Reflection;
using System.Text;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Serialization;

namespace Actors.Server.Tests;

/// <summary>What a grain throws reaches its caller as what it is.</summary>
[Collection<HealthyCluster>]
public sealed class ExceptionTests(ClusterFixture fixture)
{
    /// <summary>All of the packages: an internal one may travel between nodes.</summary>
    private static IEnumerable<Type> Ours =>
        new[] { "Abstractions", "ClusterClient", "GrainState", "Log", "Protocol", "Runtime", "Server", "Storage.RocksDb" }
            .SelectMany(name => Assembly.Load($"Actors.{name}").GetTypes())
            .Where(type => typeof(Exception).IsAssignableFrom(type) && !type.IsAbstract);

    [Fact]
    public void Every_exception_travels_with_all_that_it_says()
    {
        var builder = Host.CreateApplicationBuilder();
        builder.UseOrleans(silo => silo.UseLocalhostClustering().AddWriteOnce(_ => throw new NotSupportedException(), _ => { }));
        using var host = builder.Build();
        var serializer = host.Services.GetRequiredService<Serializer>();
        var found = Ours.ToList();
        Assert.Contains(typeof(NoQuorumException), found);
        Assert.True(found.Count >= 12, $"There are only {string.Join(", ", found)}.");
        foreach (var type in found)
        {
            var sent = Make(type);
            var received = serializer.Deserialize<Exception>(serializer.SerializeToArray<Exception>(sent));
            Assert.Equal(
                (type, sent.Message, sent.InnerException?.Message),
                (received!.GetType(), received.Message, received.InnerException?.Message)
            );
            if (sent is RegisterException register)
                Assert.Equal(register.Advising("Look."), ((RegisterException)received).Advising("Look."));
            foreach (var property in type.GetProperties(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly))
                Assert.Equal(property.GetValue(sent), property.GetValue(received));
        }
    }

    [Fact]
    public void A_full_disk_is_known_in_another_process_whatever_the_message()
    {
        using var services = new ServiceCollection().AddSerializer().BuildServiceProvider();
        var serializer = services.GetRequiredService<Serializer>();
        var sent = serializer.SerializeToArray<Exception>(new NoQuorumException("Other words.") { LacksRoom = true });
        Assert.True(Assert.IsType<NoQuorumException>(serializer.Deserialize<Exception>(sent)).LacksRoom);
    }

    /// <summary>A node of another version may know more of an exception, or less.</summary>
    [Fact]
    public void An_exception_of_another_version_is_read_as_far_as_it_is_known()
    {
        using var services = new ServiceCollection().AddSerializer().BuildServiceProvider();
        var serializer = services.GetRequiredService<Serializer>();
        var later = serializer.SerializeToArray<Exception>(new LaterException("what happened", "what to do") { More = "more" });
        var received = Assert.IsType<NoQuorumException>(
            serializer.Deserialize<Exception>(Rename(later, LaterException.Name, "actors.no-quorum-exception"))
        );
        Assert.Equal(("what happened what to do", "what happened Look."), (received.Message, received.Advising("Look.")));
        var earlier = serializer.SerializeToArray<Exception>(new NoQuorumException("what happened", "what to do"));
        var read = Assert.IsType<LaterException>(
            serializer.Deserialize<Exception>(Rename(earlier, "actors.no-quorum-exception", LaterException.Name))
        );
        Assert.Equal(("what happened what to do", null), (read.Message, read.More));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task What_a_grain_throws_reaches_its_caller_on_another_node_and_in_a_client()
    {
        var cluster = fixture.Cluster;
        using var client = await cluster.ConnectAsync();
        IGrainFactory[] callers = [cluster.Grains("n1"), client.Services.GetRequiredService<IClusterClient>()];
        foreach (var caller in callers)
        foreach (var (type, sent) in ThrowingGrain.Exceptions)
        {
            var received = await Assert.ThrowsAnyAsync<Exception>(() => caller.GetGrain<IThrowingGrain>("thrower").ThrowAsync(type));
            Assert.Equal(Said(sent), Said(received));
        }

        static IReadOnlyList<string> Said(Exception? exception) =>
            exception is null ? [] : [$"{exception.GetType().Name}: {exception.Message}", .. Said(exception.InnerException)];
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Nodes_that_refuse_each_other_log_no_error_of_the_serializer()
    {
        var log = new LogLines();
        await using var cluster = await SiloCluster.StartAsync(silo: silo => silo.Services.AddSingleton<ILoggerProvider>(log));
        cluster.Disks["n3"].FailsWrites = true;
        for (var i = 0; i < 10 || !log.Has("Node n3 does not vote"); i++)
            await cluster
                .Registers("n1")
                .ProposeAsync(new RegisterKey($"key {i}"), new Proposal(ProposalId.New(), new RegisterValue(default, "")));
        Assert.False(log.Has("CodecNotFound"));
    }

    private static byte[] Rename(byte[] bytes, string from, string to)
    {
        Assert.Equal(from.Length, to.Length);
        var renamed = Encoding.Latin1.GetString(bytes).Replace(from, to, StringComparison.Ordinal);
        Assert.Contains(to, renamed, StringComparison.Ordinal);
        return Encoding.Latin1.GetBytes(renamed);
    }

    private static Exception Make(Type type)
    {
        var constructor = type.GetConstructors().Single();
        return (Exception)constructor.Invoke([.. constructor.GetParameters().Select(parameter => Argument(parameter.ParameterType))]);
    }

    private static object? Argument(Type type) =>
        type == typeof(string) ? "what happened"
        : type == typeof(Exception) ? new UnknownOutcomeException("what was before", inner: new InvalidOperationException("what was first"))
        : Activator.CreateInstance(type);
}
