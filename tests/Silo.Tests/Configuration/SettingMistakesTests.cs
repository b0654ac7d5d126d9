using Actors.Silo.Configuration;
using Microsoft.Extensions.Configuration;

namespace Actors.Silo.Tests;

public sealed class SettingMistakesTests
{
    [Theory]
    [InlineData("Actors:Acceptor", "Did you mean Actors:Acceptors?")]
    [InlineData("Actors:DataDirectory", "Did you mean Actors:Data?")]
    [InlineData("Actors:Tls:KeyFil", "Did you mean Actors:Tls:KeyFile?")]
    [InlineData("Actors:Urls", "Did you mean Urls?")]
    [InlineData("Quotas:Lock:Keys", "Did you mean Quotas:Locks?")]
    [InlineData("Actors:Callers", "'~' is taken literally")]
    public void A_mistake_is_named(string key, string warning) =>
        Assert.Contains(warning, Assert.Single(SettingMistakes.In(Of(new AskedSettings((key, "~/x"))))));

    [Fact]
    public void No_key_that_is_read_is_one()
    {
        var asked = new AskedSettings();
        _ = SiloSettings.From(Of(asked));
        Assert.Contains("Quotas:Map:Bytes", asked.Keys);
        Assert.Empty(SettingMistakes.In(Of(new AskedSettings([.. asked.Keys.Select(key => (key, "1"))]))));
    }

    private static IConfiguration Of(AskedSettings settings) => new ConfigurationBuilder().Add(settings).Build();
}
