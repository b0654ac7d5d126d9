using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests;

/// <summary>The settings of applications that use the release go on with this build.</summary>
public sealed class ReleasedSettingsTests
{
    private const string Clustering = "Orleans:Clustering:",
        WriteOnce = "WriteOnce";

    [Fact]
    public void Settings_stay()
    {
        var silo = new AskedSettings(
            ($"{Clustering}ProviderType", WriteOnce),
            ($"{Clustering}Nodes:n1", "127.0.0.1:7100"),
            ($"{Clustering}Tls:CaFile", "ca.pem"),
            ("Orleans:GrainStorage:carts:ProviderType", WriteOnce),
            ("Orleans:GrainDirectory:places:ProviderType", WriteOnce),
            ("Orleans:Reminders:ProviderType", WriteOnce)
        );
        using (
            var host = NodeSet.Build(builder =>
            {
                builder.Configuration.Add(silo);
                builder.UseOrleans();
            })
        )
        {
            // All settings are read before the missing ones are reported.
            _ = Record.Exception(() => host.Services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value);
            _ = Record.Exception(() => host.Services.GetRequiredService<IOptionsMonitor<WriteOnceGrainStorageOptions>>().Get("carts"));
        }
        var client = new AskedSettings(
            ($"{Clustering}ProviderType", WriteOnce),
            ($"{Clustering}Nodes:n1", "127.0.0.1:7100"),
            ($"{Clustering}Tls:CaFile", "ca.pem")
        );
        using (
            var host = NodeSet.Build(builder =>
            {
                builder.Configuration.Add(client);
                builder.UseOrleansClient();
            })
        )
            _ = host.Services.GetRequiredService<IOptions<WriteOnceClientOptions>>().Value;
        Released.Require("application-settings.txt", [.. Asked("silo", silo), .. Asked("client", client)]);
    }

    /// <summary>The keys in the sections of providers. All others are Orleans' own.</summary>
    private static IEnumerable<string> Asked(string by, AskedSettings settings) =>
        settings
            .Keys.Where(key => key.StartsWith("Orleans:", StringComparison.Ordinal) && key.Count(':'.Equals) > 1)
            .Select(key => $"{by} {key}");
}
