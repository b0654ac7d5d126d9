using Actors.Log.Moves;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;
using StackExchange.Redis;

namespace Actors.Server.Tests;

/// <summary>An application that comes from other providers, as docs/move.md says.</summary>
public sealed class ComeFromRedisTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Grains_go_on_with_the_states_and_reminders_that_they_had_in_Redis_and_can_go_back()
    {
        using var server = await RedisServer.StartAsync();
        await using var nodes = new NodeSet();
        var redis = new ConfigurationOptions { EndPoints = { server.EndPoint } };
        await nodes.StartAsync(
            (silo, name) =>
                silo.UseRedisReminderService(o => o.ConfigurationOptions = redis)
                    .AddRedisGrainStorage("old", o => o.ConfigurationOptions = redis)
                    .UseWriteOnce(o => nodes.Fill(o, name))
                    .UseWriteOnceReminders()
                    .AddWriteOnceGrainStorageAsDefault(o => o.MoveFrom = "old")
        );
        var services = nodes.Services("n1");
        var carts = Enumerable.Range(0, 10).Select(i => services.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>($"{i}")).ToList();
        var old = services.GetRequiredKeyedService<IGrainStorage>("old");
        foreach (var cart in carts)
            await old.WriteStateAsync("state", cart.GetGrainId(), new GrainState<CartState>(new CartState { Items = 2 }));

        Assert.Equal(3, await carts[0].AddAsync(1));
        var ids = carts.Select(cart => cart.GetGrainId()).ToAsyncEnumerable();
        var move = nodes.Services("n2").GetRequiredKeyedService<IGrainStorageMove>("Default");
        Assert.Equal(new MoveCounts { Grains = 10, MovedIn = 9 }, await move.SweepAsync<CartState>("state", ids, null, Token));
        Assert.Equal(new MoveCounts { Grains = 10 }, await move.SweepAsync<CartState>("state", ids, null, Token));
        // What the old configuration would find if the application went back now.
        Assert.Equal(4, await carts[1].AddAsync(2));
        var copies = await Task.WhenAll(carts.Take(3).Select(ItemsInOldAsync));
        Assert.Equal([3, 4, 2], copies);

        var tables = services.GetServices<IReminderTable>().ToList();
        Assert.Same(services.GetRequiredService<IReminderTable>(), tables[1]);
        await tables[0].StartAsync(Token);
        await tables[0]
            .UpsertRow(
                new()
                {
                    GrainId = carts[0].GetGrainId(),
                    ReminderName = "daily",
                    Period = TimeSpan.FromDays(1),
                }
            );
        foreach (var reminder in (await tables[0].ReadRows(0, 0)).Reminders)
            await tables[1].UpsertRow(reminder);
        var moved = Assert.Single((await tables[1].ReadRows(0, 0)).Reminders);
        Assert.Equal("daily", moved.ReminderName);
        moved.Period = TimeSpan.FromDays(7);
        await tables[0].UpsertRow(moved);
        Assert.Equal(moved.Period, Assert.Single((await tables[0].ReadRows(0, 0)).Reminders).Period);

        async Task<int> ItemsInOldAsync(ICartGrain cart)
        {
            var copy = new GrainState<CartState>(new CartState());
            await old.ReadStateAsync("state", cart.GetGrainId(), copy);
            return copy.State!.Items;
        }
    }

    [Theory]
    [InlineData("Default")]
    [InlineData("nowhere")]
    public async Task A_storage_to_move_from_must_exist_and_be_another_one(string from)
    {
        await using var nodes = new NodeSet();
        using var host = NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(o => nodes.Fill(o, "n1")).AddWriteOnceGrainStorageAsDefault(o => o.MoveFrom = from)
            )
        );
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => host.StartAsync(Token));
        Assert.Contains($"MoveFrom is '{from}'", failure.ToString(), StringComparison.Ordinal);
    }
}
