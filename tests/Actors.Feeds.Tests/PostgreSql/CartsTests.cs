using Carts;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Actors.Feeds.Tests;

/// <summary>The sample, with a real feed.</summary>
public sealed class CartsTests(PostgresServer server)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_index_finds_the_carts_over_100_euros_and_a_lost_table_is_filled_again()
    {
        var database = await server.NewDatabaseAsync();
        await using var cluster = await TestClusters.DeployAsync(
            silo => silo.Services.AddPostgreSqlStateFeed("carts", "cart", database.Connection),
            silos: 1
        );
        var (grains, feeds) = (cluster.Grains("n1"), cluster.Services("n1").GetRequiredService<IStateFeeds>());
        await using var source = NpgsqlDataSource.Create(database.Connection);
        var search = new CartSearch(source, feeds);
        await search.CreateIndexAsync(Token);
        var longName = new string('x', 500);
        foreach (var (cart, euros) in new[] { ("ada", 60m), ("ada", 40.5m), ("bob", 100m), (longName, 200m) })
            await grains.GetGrain<ICart>(cart).AddAsync("lamp\0", euros);
        Assert.Equal([new(longName, 200), new("ada", 100.5m)], await search.OverAsync(100, Token));
        var plan = await database.QueryAsync($"set enable_seqscan = off; explain {CartSearch.Query.Replace("$1", "100")}");
        Assert.Contains(plan, line => line.Contains("carts_by_total", StringComparison.Ordinal));

        await grains.GetGrain<ICart>(longName).ClearAsync();
        Assert.Equal([new("ada", 100.5m)], await search.OverAsync(100, Token));
        foreach (var loss in new[] { "truncate carts", "drop table carts" })
        {
            await database.QueryAsync(loss);
            await grains.GetGrain<ICart>("bob").AddAsync("gift", 0);
            Assert.Equal([new("ada", 100.5m)], await search.OverAsync(100, Token));
        }
    }
}
