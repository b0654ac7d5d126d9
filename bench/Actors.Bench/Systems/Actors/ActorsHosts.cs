using System.Reflection;
using Actors.ClusterClient.Tls;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

namespace Actors.Bench.Systems.Actors;

/// <summary>The silos and Orleans clients that this program hosts itself.</summary>
internal static class ActorsHosts
{
    /// <summary>That of <c>Silo</c>.</summary>
    public const string ClusterId = "actors";

    // A gateway that was lost is tried again no sooner than this, as in the command line client.
    private static readonly TimeSpan GatewayRefresh = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>The version of this build, without its commit.</summary>
    public static string Release =>
        typeof(ActorsHosts).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion.Split('+')[0];

    public static string NameOf(int node) => $"n{node + 1}";

    /// <param name="node">Which node the silo is, from 0.</param>
    /// <param name="addresses">The addresses of all nodes, on a network that no other machine reaches.</param>
    /// <param name="directory">Its data.</param>
    /// <param name="configure">What it has besides.</param>
    public static IHost Silo(int node, IReadOnlyList<string> addresses, string directory, Action<ISiloBuilder> configure)
    {
        CompleteSocketsInline();
        return Silo(silo => configure(silo.UseNode(node, addresses, directory)));
    }

    /// <summary>As <c>Silo</c> does, and as docs/configuration.md advises. The runtime reads it when it creates the first socket.</summary>
    public static void CompleteSocketsInline() => Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");

    public static IHost Silo(Action<ISiloBuilder> configure)
    {
        // Otherwise each silo watches the working directory for new settings, and so every write to the stores.
        var builder = Host.CreateApplicationBuilder(["--hostBuilder:reloadConfigOnChange=false"]);
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<IHostLifetime, QuietLifetime>();
        builder.UseOrleans(silo => configure(silo.Configure<ClusterOptions>(options => options.ClusterId = options.ServiceId = ClusterId)));
        return builder.Build();
    }

    public static ISiloBuilder UseNode(this ISiloBuilder silo, int node, IReadOnlyList<string> addresses, string directory) =>
        silo.UseWriteOnce(options =>
        {
            (options.Node, options.DataDirectory, options.Insecure) = (NameOf(node), directory, true);
            foreach (var (other, address) in addresses.Index())
                options.Nodes[NameOf(other)] = address;
        });

    /// <param name="nodes">The addresses at which the nodes name the gateways.</param>
    /// <param name="tls">Its certificate; null without TLS.</param>
    public static IHost Client(IEnumerable<string> nodes, ClusterTlsOptions? tls) =>
        new HostBuilder()
            .UseOrleansClient(client =>
                client
                    .UseWriteOnceClustering(options =>
                    {
                        foreach (var node in nodes)
                            options.Nodes.Add(node);
                        options.Tls = tls;
                    })
                    .Configure<ClusterOptions>(options => options.ClusterId = options.ServiceId = ClusterId)
                    .Configure<GatewayOptions>(options => options.GatewayListRefreshPeriod = GatewayRefresh)
                    .UseConnectionRetryFilter(
                        async (_, cancellationToken) =>
                        {
                            await Task.Delay(RetryDelay, cancellationToken);
                            return true;
                        }
                    )
            )
            .ConfigureServices(services => services.AddSingleton<IHostLifetime, QuietLifetime>())
            .Build();
}
