using System.Net.Sockets;
using System.Text;

namespace Actors.Testing;

/// <summary>Three nodes in a process of their own, for all tests that only talk to it; each uses keys of its own.</summary>
public sealed class SharedSilo : IAsyncLifetime
{
    private readonly TempDirectory _data = new(),
        _manager = new();
    private Socket? _notified;
    private SiloProcess? _process;

    /// <summary>All nodes, each as NAME=HOST:PORT.</summary>
    public string Cluster { get; } = FreePorts.Cluster(3);

    public string Url => Process.Url;

    internal SiloProcess Process => _process!;

    internal string Data => _data.Path;

    internal HttpClient Client => Process.Client;

    /// <summary>What the process has told systemd by the time it was ready; empty where there is no systemd.</summary>
    internal string Notification { get; private set; } = "";

    /// <summary>A process for one test.</summary>
    public static async Task<SharedSilo> StartAsync()
    {
        var silo = new SharedSilo();
        await silo.InitializeAsync();
        return silo;
    }

    /// <summary>The process, once all of its nodes run and vote, whatever the test before did to them.</summary>
    internal async Task<SiloProcess> HealedAsync()
    {
        await Client.HealAsync();
        return Process;
    }

    public async ValueTask InitializeAsync()
    {
        if (!OperatingSystem.IsLinux())
        {
            _process = await SiloProcess.StartAsync(_data.Path, Cluster);
            return;
        }
        var manager = Path.Combine(_manager.Path, "notify");
        _notified = new(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        _notified.Bind(new UnixDomainSocketEndPoint(manager));
        _process = await SiloProcess.StartWithAsync([$"NOTIFY_SOCKET={manager}"], _data.Path, Cluster);
        var told = new byte[4096];
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        Notification = Encoding.UTF8.GetString(told, 0, await _notified.ReceiveAsync(told, patience.Token));
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _notified?.Dispose();
        _manager.Dispose();
        _data.Dispose();
    }
}
