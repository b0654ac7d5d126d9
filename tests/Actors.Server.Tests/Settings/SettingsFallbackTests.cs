using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Server.Tests.Settings;

/// <summary>A host that cannot start with its newest settings.</summary>
public sealed class SettingsFallbackTests : IAsyncLifetime
{
    private readonly SettingsWorld _world = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>A start has succeeded with 4, and then the value became wrong.</summary>
    public async ValueTask InitializeAsync()
    {
        await _world.SetAsync("config/Workers", "4");
        await _world.RunAsync();
        await _world.RunAsync(_ => _world.SetAsync("config/Workers", "8 x"));
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_start_after_a_failed_one_falls_back_until_the_value_is_corrected()
    {
        await Assert.ThrowsAsync<InvalidOperationException>(StartAsync);
        Assert.Equal("4", await StartAsync());
        var warning = Assert.Single(_world.Warnings);
        Assert.Contains("the last settings of 'config/' with which a start succeeded", warning, StringComparison.Ordinal);
        Assert.Contains("Workers", warning, StringComparison.Ordinal);
        Assert.Equal("4", await StartAsync());

        await _world.RunAsync(async settings =>
        {
            Assert.Equal("8 x", settings["Workers"]);
            await _world.SetAsync("config/Workers", "8");
        });
        _world.Log.All.Clear();
        Assert.Equal("8", await StartAsync());
        Assert.Empty(_world.Warnings);
    }

    /// <summary>The host has started before the service throws.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_background_service_that_fails_at_once_fails_the_start()
    {
        var begins = new TaskCompletionSource<string>();
        using (var host = _world.Build(builder => builder.Services.AddHostedService(_ => new Worker(begins.Task))))
        {
            await host.StartAsync(Token);
            begins.SetResult("8 x");
            await host.WaitForShutdownAsync(Token);
        }
        Assert.Equal("4", await StartAsync());
        Assert.Contains("FormatException", Assert.Single(_world.Warnings), StringComparison.Ordinal);
    }

    /// <summary>The program catches the exception, so the process does not learn whether the cluster was the cause.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_hosted_service_that_cannot_use_a_value_fails_two_starts(bool isDisposedOf)
    {
        using var first = await FailAsync();
        using var second = await FailAsync();
        Assert.Equal("4", await StartAsync());

        async Task<IHost> FailAsync()
        {
            var host = _world.Build(builder => builder.Services.AddHostedService<Starter>());
            await Assert.ThrowsAsync<InvalidOperationException>(() => host.StartAsync(Token));
            if (isDisposedOf)
                host.Dispose();
            return host;
        }
    }

    /// <summary>Starts a host that validates its options, and returns the value with which it did.</summary>
    private async Task<string?> StartAsync()
    {
        using var host = _world.Build(builder => builder.Services.AddOptions<Pool>().Bind(builder.Configuration).ValidateOnStart());
        var workers = host.Services.GetRequiredService<IConfiguration>()["Workers"];
        await host.StartAsync(Token);
        await host.StopAsync(Token);
        return workers;
    }

    private sealed class Pool
    {
        public int Workers { get; set; }
    }

    private sealed class Starter(IConfiguration settings) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.FromResult(settings.Get<Pool>());

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class Worker(Task<string> workers) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken) => _ = int.Parse(await workers, provider: null);
    }
}
