using Actors.Settings;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Streaming.Tests;

public sealed class StreamSettingsTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_key_that_is_no_option_gets_a_warning(bool isSilo)
    {
        var (builder, log) = (Host.CreateEmptyApplicationBuilder(null), new LogLines());
        builder.Logging.AddProvider(log);
        builder.Configuration.AddInMemoryCollection(
            typeof(WriteOnceStreamOptions)
                .GetProperties()
                .Select(option => option.Name)
                .Concat(["ProviderType", "Retension"])
                .Select(key => KeyValuePair.Create($"Orleans:Streaming:events:{key}", (string?)"WriteOnce"))
        );
        _ = isSilo ? builder.UseOrleans() : builder.UseOrleansClient();
        using var host = builder.Build();
        host.Services.GetRequiredService<SettingWarnings>().ValidateConfiguration();
        Assert.EndsWith("Did you mean Orleans:Streaming:events:Retention?", Assert.Single(log.All).Text);
    }

    [Fact]
    public void The_retention_may_have_more_than_two_gibibytes()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection([
            new("Orleans:Streaming:events:ProviderType", "WriteOnce"),
            new("Orleans:Streaming:events:RetentionBytes", "10000000000"),
        ]);
        using var host = builder.UseOrleans().Build();
        Assert.Equal(10_000_000_000, host.Services.GetOptionsByName<WriteOnceStreamOptions>("events").RetentionBytes);
    }
}
