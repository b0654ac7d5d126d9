using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Polly;
using Polly.Registry;

namespace Actors.Server.Tests;

public sealed class RepeatedLinesTests
{
    [Fact]
    public void The_watchdog_warns_of_no_stall_while_a_silo_starts()
    {
        var (options, time) = (new LoggerFilterOptions(), new FakeTimeProvider());
        RepeatedLines.LeaveOut(options, time);
        var logs = options.Rules.Single(rule => rule.CategoryName == "Orleans.Runtime.Watchdog").Filter!;

        Assert.False(logs(null, null, LogLevel.Warning));
        Assert.True(logs(null, null, LogLevel.Error));
        time.Advance(TimeSpan.FromMinutes(2));
        Assert.True(logs(null, null, LogLevel.Warning));
    }

    [Theory]
    [InlineData("Orleans.Placement", false)]
    [InlineData("payments", true)]
    public void Polly_logs_the_retries_of_the_application_but_not_those_of_a_placement(string pipeline, bool isLogged)
    {
        var log = new LogLines();
        using var host = SiloHosts.Build(builder =>
            builder
                .UseOrleans(silo => silo.UseLocalhostClustering().AddWriteOnce(_ => { }))
                .Services.AddLogging(logging => logging.AddProvider(log))
                .AddResiliencePipeline("retry", retry => retry.AddRetry(new() { Delay = TimeSpan.Zero }).Name = pipeline)
        );
        var retries = host.Services.GetRequiredService<ResiliencePipelineProvider<string>>().GetPipeline("retry");

        Assert.Throws<TimeoutException>(() => retries.Execute(() => throw new TimeoutException()));

        Assert.Equal(isLogged, log.All.Any(line => line.Category == "Polly"));
    }

    [Fact]
    public void No_line_warns_that_a_silo_waits_for_others_that_stop()
    {
        var goodbye = new Goodbye();
        using var services = new ServiceCollection()
            .AddLogging(logging => logging.AddProvider(new LogLines()))
            .PostConfigure<LoggerFilterOptions>(options => RepeatedLines.LeaveOutGoodbye(options, goodbye))
            .BuildServiceProvider();
        var logger = services.GetRequiredService<ILoggerFactory>().CreateLogger("Orleans.Runtime.SiloLifecycleSubject");

        Assert.True(logger.IsEnabled(LogLevel.Warning));
        goodbye.HasBegun = true;
        Assert.False(logger.IsEnabled(LogLevel.Warning));
        Assert.True(logger.IsEnabled(LogLevel.Error));
    }

    /// <summary>Orleans warns of each silo whose name was in the cluster before, as the name of a node always was.</summary>
    [Theory]
    [InlineData(LogLevel.Information)]
    [InlineData(LogLevel.Error)]
    public void No_line_warns_that_a_node_has_started_again(LogLevel least)
    {
        var time = new FakeTimeProvider();
        using var services = new ServiceCollection()
            .AddLogging(logging => logging.AddProvider(new LogLines()).AddFilter("Orleans", least))
            .PostConfigure<LoggerFilterOptions>(options => RepeatedLines.LeaveOut(options, time))
            .BuildServiceProvider();
        var logger = services.GetRequiredService<ILoggerFactory>().CreateLogger("Orleans.Runtime.MembershipService.MembershipTableManager");

        Assert.False(logger.IsEnabled(LogLevel.Warning));
        Assert.True(logger.IsEnabled(LogLevel.Error));
        time.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(least < LogLevel.Warning, logger.IsEnabled(LogLevel.Warning));
        Assert.Equal(least < LogLevel.Warning, logger.IsEnabled(LogLevel.Information));
    }
}
