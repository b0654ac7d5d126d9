using System.Net;
using Actors.Protocol.Node.Identity;
using Actors.Server.Hosting;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;

namespace Actors.Testing;

/// <summary>Nodes with <c>UseWriteOnce</c>, as in production: on real directories.</summary>
internal sealed class NodeSet : SiloHosts
{
    private readonly TempDirectory _data = new();

    public NodeSet(int nodes = 3) =>
        Nodes = FreePorts.Cluster(nodes).Split(',').Select(node => node.Split('=')).ToDictionary(node => node[0], node => node[1]);

    /// <summary>The formats of a release that adds one.</summary>
    public static FormatRange WithNextFormat { get; } = new(FormatRange.Present.Min, FormatRange.Present.Max + 1);

    /// <summary>The only place where the nodes are listed.</summary>
    public IReadOnlyDictionary<string, string> Nodes { get; private set; }

    /// <summary>Lists one more node, which the cluster has yet to add.</summary>
    public void Extend(string node) => Nodes = new Dictionary<string, string>(Nodes) { [node] = FreePorts.Cluster(nodes: 1).Split('=')[1] };

    public string DataOf(string node) => Path.Combine(_data.Path, node);

    /// <summary>All that a node must be told.</summary>
    public void Fill(WriteOnceNodeOptions options, string node)
    {
        options.Node = node;
        foreach (var (name, address) in Nodes)
            options.Nodes[name] = address;
        options.DataDirectory = DataOf(node);
    }

    public Task StartAsync(Action<ISiloBuilder, string> configure) =>
        StartAsync(node => Build(builder => builder.UseOrleans(silo => configure(silo, node))));

    public Task StartAsync(Func<string, IHost> build) => Task.WhenAll(Nodes.Keys.Select(node => StartAsync(node, build(node))));

    /// <summary>Starts three nodes, of which the first two read a format that is yet to come. <see cref="UpgradeAsync"/> lets it
    /// begin.</summary>
    public async Task StartBeforeNextFormatAsync(Func<string, IHost> build)
    {
        // The cluster begins in the latest format of the nodes that set it up.
        await Task.WhenAll(StartAsync("n2", Later(build("n2"))), StartAsync("n3", build("n3")));
        await StartAsync("n1", Later(build("n1")));

        static IHost Later(IHost host)
        {
            host.Services.GetRequiredService<MembershipHost>().Formats = WithNextFormat;
            return host;
        }
    }

    /// <summary>Lets the next format begin, and waits until the registers of all nodes are in it.</summary>
    public Task UpgradeAsync()
    {
        foreach (var node in Nodes.Keys)
            Services(node).GetRequiredService<MembershipHost>().Clients.SilenceMax = TimeSpan.Zero;
        Services("n3").GetRequiredService<MembershipHost>().Formats = WithNextFormat;
        return Eventually.IsAsync("the next format begins", () =>
            Task.FromResult(Nodes.Keys.All(node => Services(node).GetRequiredService<RegisterHost>().Format == WithNextFormat.Max))
        );
    }

    /// <summary>Starts a silo beside the nodes.</summary>
    public Task StartGuestAsync(string guest, Action<ISiloBuilder>? configure = null) => StartAsync(guest, BuildGuest(guest, configure));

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

    public override Task KillAsync(string silo)
    {
        Services(silo).GetRequiredService<ISiloMembership>().Abandon();
        return base.KillAsync(silo);
    }

    /// <summary>Stops all nodes, as for maintenance. What they have stored stays.</summary>
    public Task StopAsync() => Task.WhenAll(Running.Select(StopAsync));

    /// <summary>Deletes what all nodes have stored: the next start sets up another cluster under the same names.</summary>
    public void Forget()
    {
        foreach (var node in Nodes.Keys)
            Directory.Delete(DataOf(node), recursive: true);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _data.Dispose();
    }
}
