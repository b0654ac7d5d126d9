using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests.Settings;

/// <summary>Settings on the list of problems.</summary>
public sealed class SettingProblemsTests : IAsyncDisposable
{
    private const string Secret = "hunter2";

    private readonly SettingsWorld _world = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("Mail", $$"""{ "Password": {{Secret}} }""", "config/Mail", false)]
    [InlineData("Orleans/ClusterId", Secret, "Orleans:ClusterId of 'config/'", false)]
    [InlineData("Pool/Workers", Secret, "Pool of 'config/'", false)]
    [InlineData("Pool/Workers", Secret, "Pool of 'config/'", true)]
    [InlineData("Pool", """{ "Workers": -1 }""", "Pool of 'config/'", false)]
    [InlineData("Logging/LogLevel/Default", Secret, "LoggerFilterOptions of 'config/'", false)]
    public async Task A_rejected_setting_is_listed_without_its_value_until_it_is_deleted(
        string key,
        string value,
        string subject,
        bool monitors
    )
    {
        using var host = Build();
        if (monitors)
            _ = host.Services.GetRequiredService<IOptionsMonitor<Pool>>();
        await host.StartAsync(Token);
        await _world.SetAsync($"config/{key}", value);
        var rejected = Assert.Single(await UntilAsync(host, subject));
        Assert.Equal(ProblemNames.SettingRejected, rejected.Kind);
        Assert.DoesNotContain(Secret, $"{rejected}", StringComparison.Ordinal);
        await _world.Map.RemoveAsync($"config/{key}", cancellationToken: Token);
        await UntilAsync(host);
        await host.StopAsync(Token);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_start_that_has_fallen_back_is_listed_until_the_settings_change()
    {
        await _world.SetAsync("config/Port", "25");
        await _world.RunAsync();
        await _world.RunAsync(_ => _world.SetAsync("config/Port", Secret));
        using (var failing = _world.Build(builder => builder.Services.AddOptions<Mail>().Bind(builder.Configuration).ValidateOnStart()))
            await Assert.ThrowsAsync<InvalidOperationException>(() => failing.StartAsync(Token));

        using var host = Build();
        await host.StartAsync(Token);
        Assert.Contains("Port", Assert.Single(await UntilAsync(host, "start with 'config/'")).Detail, StringComparison.Ordinal);
        await _world.SetAsync("config/Port", "587");
        await UntilAsync(host);
        await host.StopAsync(Token);
    }

    private IHost Build() =>
        _world.Build(builder =>
        {
            builder.Logging.AddConfiguration(builder.Configuration.GetSection("Logging"));
            builder.Services.AddOptions<Pool>().BindConfiguration("Pool").Validate(pool => pool.Workers >= 0);
            // They are wrong without the map.
            builder.Services.AddOptions<Mail>().BindConfiguration("Unused").Validate(mail => mail.Port > 0);
        });

    private static async Task<IReadOnlyList<Finding>> UntilAsync(IHost host, params string[] subjects)
    {
        IReadOnlyList<Finding> found = [];
        await Eventually.IsAsync($"the list has [{string.Join(", ", subjects)}]", async () =>
            (found = await host.Services.GetRequiredService<IProblemSource>().FindProblemsAsync(Token))
                .Select(finding => finding.Subject)
                .SequenceEqual(subjects)
        );
        return found;
    }

    private sealed class Pool
    {
        public int Workers { get; set; }
    }

    private sealed class Mail
    {
        public int Port { get; set; }
    }
}
