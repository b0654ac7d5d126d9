using System.Collections.Concurrent;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Testing;

/// <summary>Silos on real sockets in this process, by name: for tests that need more than <see cref="TestClusters"/> offers.</summary>
public abstract class SiloHosts : IAsyncDisposable
{
    private static readonly DateTime FirstGeneration = new(2022, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private readonly ConcurrentDictionary<string, IHost> _running = [];
    private readonly ConcurrentDictionary<string, int> _generations = [];

    protected ICollection<string> Running => _running.Keys;

    public static IHost Build(Action<IHostApplicationBuilder> configure, IEnumerable<KeyValuePair<string, string?>>? settings = null)
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Configuration.AddInMemoryCollection(settings);
        builder.Logging.ClearProviders();
        builder.Services.AddSmallCaches().AddSingleton<IFatalErrorHandler, SurvivedErrors>();
        configure(builder);
        builder.Services.AddSharedServices();
        return builder.Build();
    }

    public IServiceProvider Services(string silo) => _running[silo].Services;

    public async Task StartAsync(string silo, IHost host)
    {
        try
        {
            await host.StartAsync(TestContext.Current.CancellationToken).WaitAsync(TimeSpan.FromMinutes(5));
        }
        catch
        {
            await ((IAsyncDisposable)host).DisposeAsync();
            throw;
        }
        _running[silo] = host;
    }

    /// <summary>Stops a silo as for maintenance.</summary>
    public Task StopAsync(string silo) => StopAsync(silo, abruptly: false);

    public async Task StopAsync(string silo, bool abruptly)
    {
        Assert.True(_running.TryRemove(silo, out var host), $"{silo} does not run.");
        _generations[silo] = host.Services.GetService<ILocalSiloDetails>()?.SiloAddress.Generation ?? 0;
        try
        {
            await host.StopAsync(new CancellationToken(canceled: abruptly));
        }
        catch (OperationCanceledException) when (abruptly) { }
        await ((IAsyncDisposable)host).DisposeAsync();
    }

    /// <summary>Stops a silo without goodbye, as if its machine had lost power.</summary>
    public virtual Task KillAsync(string silo) => StopAsync(silo, abruptly: true);

    /// <summary>Deletes the stores of a silo that has stopped. A new store takes the silo's generation from the clock, in seconds, and a
    /// silo in this process restarts faster than that. So this waits until the clock has passed the last generation.</summary>
    public Task LoseDiskAsync(string silo, params string[] directories)
    {
        foreach (var directory in directories)
            Directory.Delete(directory, recursive: true);
        return Eventually.IsAsync("the clock passes the last generation", () =>
            Task.FromResult(DateTime.UtcNow >= FirstGeneration.AddSeconds(_generations[silo] + 1))
        );
    }

    /// <summary>Without goodbye, which takes seconds.</summary>
    public virtual async ValueTask DisposeAsync()
    {
        await Task.WhenAll(Running.Select(KillAsync));
        GC.SuppressFinalize(this);
    }
}
