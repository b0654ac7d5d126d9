using System.Collections.Concurrent;
using System.Net;
using Actors.Server.Hosting;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

namespace Actors.Testing;

/// <summary>An application of three processes, each a silo and a node, as its own code sets them up; here they are hosts of one
/// process.</summary>
internal sealed class NodeSet : IAsyncDisposable
{
    private readonly TempDirectory _data = new();
    private readonly ConcurrentDictionary<string, IHost> _running = [];

    public NodeSet() =>
        Nodes = FreePorts.Cluster(nodes: 3).Split(',').Select(node => node.Split('=')).ToDictionary(node => node[0], node => node[1]);

    /// <summary>The only place where the nodes are listed.</summary>
    public IReadOnlyDictionary<string, string> Nodes { get; }

    public string DataOf(string node) => Path.Combine(_data.Path, node);

    /// <summary>All that a node must be told.</summary>
    public void Fill(WriteOnceNodeOptions options, string node)
    {
        options.Node = node;
        foreach (var (name, address) in Nodes)
            options.Nodes[name] = address;
        options.DataDirectory = DataOf(node);
    }

    public IServiceProvider Services(string node) => _running[node].Services;

    public Task StartAsync(Action<ISiloBuilder, string> configure) =>
        StartAsync(node => Build(builder => builder.UseOrleans(silo => configure(silo, node))));

    /// <summary>Starts all nodes. If one came late, a new cluster changes its format afterwards, and no test expects that.</summary>
    public async Task StartAsync(Func<string, IHost> build)
    {
        await Task.WhenAll(Nodes.Keys.Select(node => StartAsync(node, build(node))));
        var nodes = Nodes.Keys.Select(node => Services(node).GetService<MembershipHost>()).OfType<MembershipHost>().ToList();
        if (!nodes.TrueForAll(HasFormat))
            await Eventually.IsAsync("all vote in their latest format", () =>
                Task.FromResult(nodes.TrueForAll(node => HasFormat(node) && node.NotVotingReason is null))
            );

        bool HasFormat(MembershipHost node) => node.Configuration.Format >= nodes.Min(each => each.Formats.Max);
    }

    /// <summary>Starts one node.</summary>
    public async Task StartAsync(string node, IHost host)
    {
        await host.StartAsync(TestContext.Current.CancellationToken);
        _running[node] = host;
    }

    /// <summary>Starts a silo beside the nodes.</summary>
    public async Task StartGuestAsync(string guest, Action<ISiloBuilder>? configure = null)
    {
        var host = BuildGuest(guest, configure);
        try
        {
            await host.StartAsync(TestContext.Current.CancellationToken);
        }
        catch
        {
            await ((IAsyncDisposable)host).DisposeAsync();
            throw;
        }
        _running[guest] = host;
    }

    public IHost BuildGuest(string guest, Action<ISiloBuilder>? configure = null) =>
        Build(builder =>
            builder.UseOrleans(silo =>
            {
                silo.Configure<SiloOptions>(options => options.SiloName = guest);
                silo.ConfigureEndpoints(IPAddress.Loopback, FreePorts.One(), FreePorts.One());
                silo.UseWriteOnce(options =>
                {
                    options.Votes = false;
                    foreach (var (name, address) in Nodes)
                        options.Nodes[name] = address;
                });
                configure?.Invoke(silo);
            })
        );

    /// <summary>Stops a silo as for maintenance.</summary>
    public async Task StopAsync(string silo)
    {
        Assert.True(_running.TryRemove(silo, out var host));
        await StopAsync(host, CancellationToken.None);
    }

    /// <summary>Stops a silo without goodbye, as if its machine had lost power.</summary>
    public async Task KillAsync(string silo)
    {
        Assert.True(_running.TryRemove(silo, out var host));
        host.Services.GetRequiredService<ISiloMembership>().Abandon();
        await StopAsync(host, new CancellationToken(canceled: true));
    }

    /// <summary>Stops all nodes, as for maintenance. What they have stored stays.</summary>
    public async Task StopAsync()
    {
        await Task.WhenAll(_running.Values.Select(host => StopAsync(host, CancellationToken.None)));
        _running.Clear();
    }

    /// <summary>Deletes what all nodes have stored: the next start sets up another cluster under the same names.</summary>
    public void Forget()
    {
        foreach (var node in Nodes.Keys)
            Directory.Delete(DataOf(node), recursive: true);
    }

    public static IHost Build(Action<IHostApplicationBuilder> configure, IEnumerable<KeyValuePair<string, string?>>? settings = null)
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Configuration.AddInMemoryCollection(settings);
        builder.Logging.ClearProviders();
        builder.Services.AddSmallCaches().AddSingleton<IFatalErrorHandler, SurvivedErrors>();
        configure(builder);
        return builder.Build();
    }

    /// <summary>Without goodbye, which takes seconds.</summary>
    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_running.Keys.Select(KillAsync));
        _data.Dispose();
    }

    private static async Task StopAsync(IHost host, CancellationToken cancellationToken)
    {
        try
        {
            await host.StopAsync(cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // In a hurry.
        }
        await ((IAsyncDisposable)host).DisposeAsync();
    }
}
