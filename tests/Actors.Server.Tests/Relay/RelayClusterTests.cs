using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Register;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>The relay between real silos.</summary>
public sealed class RelayClusterTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory(Timeout = Hang.AfterMs), InlineData(3, true), InlineData(4, false)]
    public async Task A_guest_lets_slots_gather_only_if_each_node_is_an_acceptor_of_all(int count, bool gathers)
    {
        await using var nodes = new NodeSet(count);
        await nodes.StartAsync((silo, name) => silo.UseWriteOnce(o => nodes.Fill(o, name)));
        await nodes.StartGuestAsync("guest");
        var guest = (ILogRegisters)nodes.Services("guest").GetRequiredService<IRegisters>();
        await using var log = guest.Log<string>("orders");
        var slot = await log.AppendAsync("ordered", Token);

        Assert.Equal((true, false), (guest.HasArrived(new SlotKey("orders", slot)), guest.HasArrived(new SlotKey("orders", slot + 1))));
        Assert.Equal(gathers, guest.GatherAsync(new CancellationToken(canceled: true)).IsCanceled);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_follows_a_log_through_a_node_and_then_through_another()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, name) => silo.UseWriteOnce(o => nodes.Fill(o, name)));
        await nodes.StartGuestAsync("guest");
        await using var followed = nodes.Services("guest").GetRequiredService<IRegisters>().Log<string>("orders");
        await using var tail = followed.TailAsync(0, Token).SelectMany(slot => slot.Entries).GetAsyncEnumerator(Token);
        var running = nodes.Nodes.Keys.ToList();

        // The tail has begun before a node is killed.
        await followed.AppendAsync("ordered", Token);
        Assert.True(await tail.MoveNextAsync());
        var next = tail.MoveNextAsync();
        var first = await RelayingAsync();
        running.Remove(first);
        await nodes.KillAsync(first);
        await RelayingAsync();
        await using var log = nodes.Services(running[0]).GetRequiredService<IRegisters>().Log<string>("orders");
        await Eventually.IsAsync("an entry is appended", async () =>
        {
            Task append = log.AppendAsync("shipped", Token);
            await append.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            return append.IsCompletedSuccessfully;
        });

        Assert.True(await next);
        Assert.Equal("shipped", tail.Current);

        async Task<string> RelayingAsync()
        {
            string? found = null;
            await Eventually.IsAsync("a node relays", () => Task.FromResult((found = running.Find(Relays)) is not null));
            return found!;
        }

        bool Relays(string node) => nodes.Services(node).GetRequiredService<RegisterHost>().Relay!.Counts.Keys > 0;
    }
}
