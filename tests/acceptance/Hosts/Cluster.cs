using System.Collections.Concurrent;
using System.Diagnostics;
using Xunit.Sdk;

namespace Actors.Acceptance;

/// <summary>The running processes of a host: its silos, and others such as the follower of its continuous backups.</summary>
internal sealed class Cluster(Host host) : IAsyncDisposable
{
    public const string Follower = "follower",
        Backups = "backups";

    private readonly ConcurrentDictionary<string, Service> _services = new();

    public Host Host => host;

    public ClusterLog Log { get; } = new(host.PathOf("log"));

    public string[] Silos => [.. _services.Keys.Intersect([.. host.Nodes, .. host.Guests]).Order()];

    public string[] Applications => [.. Silos.Where(silo => !host.IsServer(silo))];

    public async Task SetUpAsync()
    {
        Directory.CreateDirectory(host.PathOf(""));
        string[] silos = [.. host.Nodes, .. host.Guests];
        if (host.UsesTls)
        {
            await this.ActorsAsync("certificates", "init");
            await this.ActorsAsync("certificates", "operator", "ada");
            await Task.WhenAll(silos.Select(silo => this.ActorsAsync("certificates", "node", silo)));
        }
        Start(silos);
        await ReadyAsync();
        StartFollower();
    }

    public void StartFollower() => Run(Follower, host.Tool("backup", Backups, "--follow", "--every=5s"));

    /// <summary>Starts silos, and gives the nodes among them further options.</summary>
    public void Start(string[] silos, params string[] ofNodes)
    {
        foreach (var silo in silos)
            Run(silo, host.Silo(silo, host.Nodes.Contains(silo) ? ofNodes : []));
    }

    public void Run(string name, ProcessStartInfo start) => _services[name] = new(start, line => Log.Add(name, line));

    public Task ReadyAsync() => Task.WhenAll(Silos.Select(silo => this.GetAsync("health/ready", silo)));

    public Task KillAsync(string[] names) => EndAsync(names, process => process.Kill());

    /// <summary>Sends SIGTERM, and demands the exit code 0.</summary>
    public async Task StopAsync(string[] names) => Assert.All(await EndAsync(names, Signals.Terminate), code => Assert.Equal(0, code));

    /// <summary>Repeats assertions until they hold. Throws their last failure after <see cref="Hang.OfWait"/>, and gives up at once if a
    /// process has crashed.</summary>
    public async Task UntilAsync(Func<Task> assert)
    {
        var waited = Stopwatch.StartNew();
        while (true)
        {
            RequireNoCrash();
            try
            {
                await assert();
                return;
            }
            catch (Exception exception)
                when (exception is XunitException or IOException or HttpRequestException or TaskCanceledException
                    && waited.Elapsed < Hang.OfWait
                )
            {
                // An attempt may start a process, so a long wait must not keep the cores busy.
                await Task.Delay(TimeSpan.FromSeconds(0.5) + (waited.Elapsed / 10));
            }
        }
    }

    public Task UntilAsync(Action assert) => UntilAsync(() => Task.Run(assert));

    public Task LoggedAsync(string pattern, int since = 0) =>
        UntilAsync(() => Assert.True(Log.Find(pattern, since).Count > 0, $"No process has logged '{pattern}'."));

    public async ValueTask DisposeAsync() => await Task.WhenAll(_services.Values.Select(each => each.EndAsync(process => process.Kill())));

    private Task<int[]> EndAsync(string[] names, Action<Process> signal)
    {
        RequireNoCrash();
        return Task.WhenAll(
            names.Select(name => _services.TryRemove(name, out var each) ? each.EndAsync(signal) : throw new KeyNotFoundException(name))
        );
    }

    private void RequireNoCrash()
    {
        if (_services.FirstOrDefault(each => each.Value.HasCrashed) is ({ } name, var service))
            throw new InvalidOperationException($"{name} has ended by itself, with exit code {service.ExitCode.Result}.");
    }
}
