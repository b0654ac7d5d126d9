using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Upgrade.Tests;

/// <summary>An Orleans client, which is a proposer of its own.</summary>
internal static class UpgradeClient
{
    /// <param name="nodes">All nodes, each as NAME=HOST:PORT.</param>
    public static async Task<IHost> ConnectAsync(string nodes)
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Logging.ClearProviders();
        builder.UseOrleansClient(client =>
            client.UseWriteOnce(options =>
            {
                foreach (var node in nodes.Split(','))
                    options.Nodes[node.Split('=')[0]] = node.Split('=')[1];
            })
        );
        var host = builder.Build();
        await host.StartAsync();
        return host;
    }

    public static async Task DecideAsync(IHost client)
    {
        var value = $"{Guid.NewGuid()}";
        var register = client.Services.GetRequiredService<IRegisters>().WriteOnce<string>($"clients/{value}");
        Assert.Equal(value, (await register.TryInitializeAsync(value)).Value);
    }
}
