using System.Net;
using Microsoft.Extensions.Hosting;

namespace Actors.Bench.Systems.Actors;

/// <summary>Silos of this process, each a node of ours.</summary>
internal sealed class LocalSilos : IAsyncDisposable
{
    private const int BasePort = 7500,
        PortsPerSilo = 10;

    private readonly string _directory;
    private readonly List<IHost> _hosts;

    private LocalSilos(string directory, Action<ISiloBuilder> configure, int count)
    {
        _directory = directory;
        var nodes = Enumerable.Range(0, count).ToList();
        var addresses = nodes.ConvertAll(node => $"{IPAddress.Loopback}:{BasePort + (node * PortsPerSilo)}");
        _hosts = nodes.ConvertAll(node => ActorsHosts.Silo(node, addresses, Path.Combine(directory, ActorsHosts.NameOf(node)), configure));
    }

    /// <summary>The services of the first silo, which all callers use.</summary>
    public IServiceProvider Services => _hosts[0].Services;

    /// <summary>The services of each silo.</summary>
    public IEnumerable<IServiceProvider> All => _hosts.Select(host => host.Services);

    /// <summary>Starts a new cluster.</summary>
    /// <param name="directory">Where the data goes; empty.</param>
    /// <param name="configure">What the silos have besides.</param>
    /// <param name="cancellationToken">Ends the start.</param>
    /// <param name="count">How many silos.</param>
    public static async Task<LocalSilos> StartAsync(
        string directory,
        Action<ISiloBuilder> configure,
        CancellationToken cancellationToken,
        int count = 3
    )
    {
        var silos = new LocalSilos(directory, configure, count);
        try
        {
            await Task.WhenAll(silos._hosts.Select(host => host.StartAsync(cancellationToken)));
            return silos;
        }
        catch
        {
            await silos.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_hosts.Select(host => host.StopAsync(CancellationToken.None)));
        foreach (var host in _hosts)
            await ((IAsyncDisposable)host).DisposeAsync();
        Directory.Delete(_directory, recursive: true);
    }
}
