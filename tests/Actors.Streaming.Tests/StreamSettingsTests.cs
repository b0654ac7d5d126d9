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
}
