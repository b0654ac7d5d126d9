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

    /// <summary>Starts all nodes, of which the last one reads only an earlier format until <see cref="UpgradeAsync"/>.</summary>
    public Task StartInFormatAsync(int format, Action<ISiloBuilder>? configure = null) =>
        StartAsync(node =>
        {
            var host = Build(builder =>
                builder.UseOrleans(silo =>
                {
                    silo.UseWriteOnce(options => Fill(options, node));
                    configure?.Invoke(silo);
                })
            );
            if (node == Nodes.Keys.Last())
                host.Services.GetRequiredService<MembershipHost>().Formats = new(FormatRange.V3, format);
            return host;
        });

    /// <summary>Lets the latest format begin, and waits until the registers of all nodes are in it.</summary>
    public Task UpgradeAsync()
    {
        foreach (var node in Nodes.Keys)
            Services(node).GetRequiredService<MembershipHost>().Clients.SilenceMax = TimeSpan.Zero;
        Services(Nodes.Keys.Last()).GetRequiredService<MembershipHost>().Formats = FormatRange.Present;
        return Eventually.IsAsync("the latest format begins", () =>
            Task.FromResult(Nodes.Keys.All(node => Services(node).GetRequiredService<RegisterHost>().Format == FormatRange.Present.Max))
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
