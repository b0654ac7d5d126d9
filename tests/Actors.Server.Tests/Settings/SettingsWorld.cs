using System.Text;
using Actors.Log.KeyValues;
using Actors.Server.Settings;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests.Settings;

/// <summary>A map in memory, and the hosts that take their settings from it and share a copy.</summary>
internal sealed class SettingsWorld : IAsyncDisposable
{
    private readonly TempDirectory _data = new();
    private readonly MemoryRegisters _registers = new();

    public SettingsWorld() => Map = new KeyValueMap(_registers);

    public KeyValueMap Map { get; }

    public LogLines Log { get; } = new();

    public string Prefix { get; init; } = "config/";

    public string Copy => Path.Combine(_data.Path, "settings.json");

    public IEnumerable<string> Warnings => Log.All.Where(line => line.Level == LogLevel.Warning).Select(line => line.Text);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public Task SetAsync(string key, string value) => Map.SetAsync(key, Encoding.UTF8.GetBytes(value), cancellationToken: Token);

    public IHost Build(Action<IHostApplicationBuilder>? configure = null) =>
        NodeSet.Build(builder =>
        {
            builder.Configuration.AddWriteOnceMap(Prefix, Copy);
            builder.Logging.AddProvider(Log);
            builder.Services.AddSingleton<IRegisters>(_registers);
            builder.Services.AddSingleton(TimeProvider.System);
            MapSettingsFeed.Add(builder.Services, _ => ["127.0.0.1:7100"]);
            configure?.Invoke(builder);
        });

    /// <summary>Starts a host, and stops it once it has all changes, also those that are made meanwhile.</summary>
    public async Task<IConfiguration> RunAsync(Func<IConfiguration, Task>? meanwhile = null)
    {
        using var host = Build();
        var settings = host.Services.GetRequiredService<IConfiguration>();
        await host.StartAsync(Token);
        await CatchUpAsync(settings);
        if (meanwhile is not null)
        {
            await meanwhile(settings);
            await CatchUpAsync(settings);
        }
        await host.StopAsync(Token);
        return settings;
    }

    public async Task CatchUpAsync(IConfiguration settings)
    {
        var mark = $"{Guid.NewGuid()}";
        await SetAsync($"{Prefix}/Mark".Replace("//", "/", StringComparison.Ordinal), mark);
        await Eventually.IsAsync("the host has all changes", () => Task.FromResult(settings.AsEnumerable().Any(s => s.Value == mark)));
    }

    public async ValueTask DisposeAsync()
    {
        await Map.DisposeAsync();
        _data.Dispose();
    }
}
