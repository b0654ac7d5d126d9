using Actors.Node.Configuration;
using Microsoft.Extensions.Configuration;

namespace Actors.Silo.Tests;

/// <summary>How <c>actors-node</c> reads its command line.</summary>
public sealed class NodeSettingsTests
{
    [Fact]
    public async Task Options_and_keys_set_what_an_application_reads()
    {
        var (read, settings) = await ReadAsync(
            "--Orleans:Clustering:Node=n2 --node n1 --cluster n1=a.example:7100,n2=[::1]:7100 --Orleans:ClusterId shop --tls-ca ca.pem"
                + " --backups /backups"
        );
        Assert.Equal(("n1", "shop"), (read["Orleans:Clustering:Node"], read["Orleans:ClusterId"]));
        Assert.Equal("[::1]:7100", read["Orleans:Clustering:Nodes:n2"]);
        Assert.Equal(Path.Combine("data", "n1"), read["Orleans:Clustering:DataDirectory"]);
        Assert.Equal(["https://127.0.0.1:5080"], settings.Http.Urls);
        Assert.Contains("a.example", settings.Http.AllowedHosts);
        Assert.False(settings.Api);
        Assert.Equal("/backups", settings.Backups);
        Assert.Empty(NodeSettings.UnknownKeys(read));
    }

    [Fact]
    public void A_list_in_one_setting_may_have_spaces_and_a_last_comma()
    {
        var read = new ConfigurationManager();
        read.AddInMemoryCollection([new(NodeSettings.NodesKey, "n1 = a:7100, n2=b:7100, ")]);
        NodeSettings.From(read, new Dictionary<string, string?>());
        var nodes = read.GetSection(NodeSettings.NodesKey);
        Assert.Equal(["n1=a:7100", "n2=b:7100"], nodes.GetChildren().Select(node => $"{node.Key}={node.Value}"));
        Assert.Null(nodes.Value);
    }

    [Fact]
    public async Task Mistyped_keys_and_those_of_the_demo_are_named() =>
        Assert.Equal(
            ["Orleans:Clusterin", "Actors:Node"],
            NodeSettings.UnknownKeys((await ReadAsync("--Orleans:Clusterin:Node=n1 --Actors:Node=n1 --Orleans:ServiceId=shop")).Read)
        );

    [Theory]
    [InlineData("--Orleans:Clustering:Votes=false", "Orleans:Clustering:Votes=false is for an application")]
    [InlineData("--Orleans:Clustering:ProviderType=Redis", "ProviderType=Redis is for an application")]
    [InlineData("--Orleans:Reminders:ProviderType=WriteOnce", "Orleans:Reminders:ProviderType=WriteOnce is for an application")]
    [InlineData("--cluster n1=a:7100,N1=b:7100", "'N1' is named twice")]
    [InlineData("--Orleans:Clustering:Nodes:a=a:7100 --cluster n1=b:7100", "does not name 'a'")]
    [InlineData("--cluster a:7100", "name=host:port")]
    [InlineData("--Orleans:Clustering:DataDirectory=", "must name a directory")]
    [InlineData("--Actors:Api=yes", "true or false")]
    [InlineData("--http-connections 0", "above 0")]
    public async Task A_wrong_setting_is_named(string arguments, string message) =>
        Assert.Contains(message, (await Assert.ThrowsAsync<SettingsException>(() => ReadAsync(arguments))).Message);

    private static async Task<(IConfiguration Read, NodeSettings Settings)> ReadAsync(string arguments)
    {
        var (configuration, settings) = (new ConfigurationManager(), (NodeSettings?)null);
        await new NodeCommand().RunAsync(arguments.Split(' '), given =>
        {
            settings = NodeSettings.From(configuration, given);
            return Task.FromResult(0);
        });
        return (configuration, settings!);
    }
}
