using Actors.Log.Locks;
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

    /// <summary>As a program: says who holds a lock, waits for it, and says how that went.</summary>
    public static async Task WaitForLockAsync(string nodes, string name)
    {
        using var client = await ConnectAsync(nodes);
        var locks = new LockService(client.Services.GetRequiredService<IRegisters>(), HeldLocks.Service);
        await Eventually.IsAsync("the nodes answer", async () =>
        {
            var found = locks.Leases.FindAsync(name);
            await ((Task)found).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            if (found.IsCompletedSuccessfully)
                Console.WriteLine(await found is null ? "free" : "held");
            return found.IsCompletedSuccessfully;
        });
        // A release may go on waiting for a lock when the nodes refuse it. A register tells why.
        var taken = locks.AcquireAsync(name);
        string? end = null;
        // Without a deadline: a whole upgrade comes first, and the test ends this process.
        while (end is null)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(500));
            var decided = taken.IsCompletedSuccessfully ? Task.CompletedTask : DecideAsync(client);
            await decided.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            end = taken.IsCompletedSuccessfully ? "taken" : (decided.Exception?.InnerException as InvalidOperationException)?.Message;
        }
        Console.Write(end);
    }

    /// <summary>As a program: decides a register, and says how that went.</summary>
    public static async Task<string> RunAsync(string nodes)
    {
        using var client = await ConnectAsync(nodes);
        try
        {
            await DecideAsync(client);
            return "decided";
        }
        catch (InvalidOperationException refusal)
        {
            return refusal.Message;
        }
    }
}
