using System.Net;
using System.Reflection;
using Actors.Testing;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using TempDirectory = Actors.Testing.TempDirectory;

namespace Actors.AspireTests;

/// <summary>The sample <c>Orders</c>, started by Aspire's own orchestrator.</summary>
public sealed class WriteOnceClusterTests
{
    private const int Ports = 50;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true)]
    public async Task Decisions_outlast_a_restart_of_three_nodes_their_change_to_servers_and_a_restart_of_those()
    {
        using var store = new TempDirectory();
        var port = FreePorts.Consecutive(Ports);
        await RunAsync(store.Path, port, Nodes, async application =>
        {
            Assert.Equal(HttpStatusCode.OK, await PostAsync(application, "orders-n1", "/orders/17/ship"));
            Assert.Equal(HttpStatusCode.Conflict, await PostAsync(application, "orders-n2", "/orders/17/cancel"));
        });
        await RunAsync(store.Path, port, Nodes, async application =>
            Assert.Equal(HttpStatusCode.Conflict, await PostAsync(application, "orders-n3", "/orders/17/cancel"))
        );
        await RunAsync(store.Path, port, Servers, async application =>
        {
            Assert.Equal(HttpStatusCode.Conflict, await PostAsync(application, "orders-g1", "/orders/17/cancel"));
            Assert.Equal(HttpStatusCode.OK, await PostAsync(application, "orders-g1", "/orders/18/ship"));
            Assert.Equal(HttpStatusCode.Conflict, await PostAsync(application, "orders-g2", "/orders/18/cancel"));
        });
        await RunAsync(store.Path, port, Servers, async application =>
            Assert.Equal(HttpStatusCode.Conflict, await PostAsync(application, "orders-g1", "/orders/18/cancel"))
        );
        var folders = Directory.GetDirectories(Path.Combine(store.Path, ".aspire", "orders"));
        Assert.Equal(["n1", "n2", "n3"], folders.Select(Path.GetFileName).Order());
        Assert.All(folders, folder => Assert.NotEmpty(Directory.EnumerateFileSystemEntries(folder)));

        WriteOnceCluster Nodes(IDistributedApplicationBuilder builder) => builder.AddWriteOnceCluster<Orders>("orders", port: port);

        WriteOnceCluster Servers(IDistributedApplicationBuilder builder) =>
            builder.AddWriteOnceServers<Orders>("orders", port: port, command: PathOf("Server"));
    }

    /// <summary>Runs an app host until its silos have done something.</summary>
    private static async Task RunAsync(
        string store,
        int port,
        Func<IDistributedApplicationBuilder, WriteOnceCluster> add,
        Func<DistributedApplication, Task> use
    )
    {
        var orchestrator = PathOf("dcpclipath");
        Assert.SkipUnless(OperatingSystem.IsLinux() && File.Exists(orchestrator), $"'{orchestrator}' does not run here");
        // The silos of the previous app host may still be stopping.
        await Eventually.IsAsync("the ports are free", () => Task.FromResult(Enumerable.Range(port, Ports).All(FreePorts.IsFree)));
        await using var builder = DistributedApplicationTestingBuilder.Create();
        builder.Configuration["Aspire:Store:Path"] = store;
        // It does not start, and must have a path.
        builder.Configuration["DcpPublisher:DashboardPath"] = "none";
        var log = new LogLines();
        // Thousands of lines would share the standard output with the results.
        builder.Services.AddLogging(logging => logging.ClearProviders().AddProvider(log));
        var orders = add(builder);
        await using var application = await builder.BuildAsync(Token);
        await application.StartAsync(Token);
        try
        {
            foreach (var silo in (IResourceBuilder<IResource>[])[.. orders.Nodes, .. orders.Servers, .. orders.Guests])
                await application.ResourceNotifications.WaitForResourceHealthyAsync(silo.Resource.Name, Token);
        }
        catch (DistributedApplicationException exception)
        {
            // It does not say why; what the processes have printed does.
            Assert.Fail(string.Join('\n', log.All.Select(line => $"{line}").Prepend(exception.Message)));
        }
        await use(application);
    }

    private static async Task<HttpStatusCode> PostAsync(DistributedApplication application, string silo, string path)
    {
        using var client = application.CreateHttpClient(silo, "http");
        using var answer = await client.PostAsync(path, null, Token);
        return answer.StatusCode;
    }

    private static string PathOf(string name) =>
        typeof(WriteOnceClusterTests).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(data => data.Key == name).Value!;

    /// <summary>What an app host has for each project that it references.</summary>
    private sealed class Orders : IProjectMetadata
    {
        public string ProjectPath => PathOf("Orders");

        public bool SuppressBuild => true;
    }
}
