using Microsoft.Extensions.Configuration;

namespace Actors.Server.Tests.Settings;

/// <summary>The file with the settings of the last run.</summary>
public sealed class SettingsCopyTests : IDisposable
{
    private readonly TempDirectory _data = new();

    public void Dispose() => _data.Dispose();

    [Theory]
    [InlineData("", null)]
    [InlineData("""{"Prefix":"config/","Settings":{"Mail:Port":"2""", null)]
    [InlineData("""{"Prefix":"other/","Settings":{"Mail:Port":"25"}}""", null)]
    [InlineData("""{"Prefix":"config/","Settings":{"Mail:Port":"25"}}""", "25")]
    [InlineData("""{"Prefix":"config/","Settings":{"Mail:Port":"25","mail:port":"26"}}""", "26")]
    [InlineData("""{"Prefix":"config/","Settings":{"Mail:Port":"\ud800"}}""", null)]
    [InlineData("""{"Prefix":"config/","Settings":{"\ud800":"25"}}""", null)]
    public void A_process_starts_whatever_is_in_it(string content, string? port)
    {
        var file = Path.Combine(_data.Path, "settings.json");
        File.WriteAllText(file, content);
        Assert.Equal(port, new ConfigurationBuilder().AddWriteOnceMap("config/", file).Build()["Mail:Port"]);
    }
}
