using Actors.Infrastructure;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>Grain state on real nodes and a guest: one version is read, and one stays.</summary>
public sealed class LastVersionTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task The_acceptors_tell_the_last_version_and_a_deactivation_trims_the_others()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, name) => silo.UseWriteOnce(options => nodes.Fill(options, name)));
        var cart = nodes.Services("n1").GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>("last");
        var log = new SlotKey($"grains/Default/state/{Uri.EscapeDataString(cart.GetGrainId().ToString())}", 0);
        var hosts = nodes.Nodes.Keys.Select(node => nodes.Services(node).GetRequiredService<RegisterHost>()).ToList();
        for (var items = 1; items <= 3; items++)
            Assert.Equal(items, await cart.AddAsync(1));
        await cart.DeactivateAsync();

        await nodes.StartGuestAsync("guest");
        foreach (var silo in new[] { "n2", "guest" })
        {
            var registers = (ILogRegisters)nodes.Services(silo).GetRequiredService<IRegisters>();
            await Eventually.IsAsync($"{silo} reads the last version", async () =>
                await registers.ReadLastAsync(log, Token) is { Kind: OutcomeKind.Decided, Slot: 2 } && registers.ReadsLast
            );
        }

        Assert.Equal(4, await cart.AddAsync(1));
        await cart.DeactivateAsync();
        await Eventually.IsAsync("one version is left", () => Task.FromResult(hosts.Any(host => host.FloorOf(log) == 3)));
        Assert.Equal(5, await cart.AddAsync(1));
    }
}
