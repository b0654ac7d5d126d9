using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;

namespace Actors.Feeds.Tests;

/// <summary>A real feed, whose table has bad rows, another owner or the columns of release 0.6.</summary>
public sealed class TableStoryTests(PostgresServer server) : IAsyncLifetime
{
    private const string Feed = "items";

    private static readonly PostgreSql.FeedTables Tables = new(null, Feed);

    private Database _database = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _database = await server.NewDatabaseAsync();

    public ValueTask DisposeAsync() => default;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Beside_many_bad_states_a_write_an_erasure_and_a_swap_arrive()
    {
        await using var cluster = await DeployAsync();
        await SetAsync(cluster, "a=1 b=2 c=3 erased=4 stale=5");
        await HasAsync(cluster, "a=1 b=2 c=3 erased=4 stale=5");
        await _database.QueryAsync("create unique index by_number on items (((plain_state #>> '{}')::int))");
        await Parallel.ForAsync(0, 1200, (key, _) => new(cluster.SetAsync($"item/bad{key}", key < 20 ? "3" : "secret")));
        await SetAsync(cluster, "stale=x a=2 erased= good=6");
        await HasAsync(cluster, "a=1 b=2 c=3 good=6 stale=5", "erased", "good");
        await SetAsync(cluster, "b=1");
        await cluster.Feeds().RebuildAsync(Feed, Token);
        await HasAsync(cluster, "a=2 b=1 c=3 good=6 stale=5", "a", "b");
        await cluster.HasProblemAsync("feed-refused", "1,201 states");
        await cluster.HasProblemAsync("feed-refused", "SQLSTATE 22P02, in the expression of by_number");

        await _database.QueryAsync("drop index by_number");
        await cluster.Feeds().WaitAsync(Feed, Token);
        Assert.Equal(["1205"], await _database.QueryAsync("select count(*) from items"));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_test_cluster_takes_the_table_of_another_test_but_that_of_production_only_on_demand()
    {
        foreach (var rows in (string[])["a=1", "b=2"])
        {
            await using var test = await DeployAsync();
            await SetAsync(test, rows);
            await HasAsync(test, rows);
        }
        await _database.QueryAsync("update items_feed set owner = 'production/1'");
        await using (var stranger = await DeployAsync())
        {
            var foreign = await stranger.HasProblemAsync("feed-foreign", "actors feed adopt");
            Assert.Equal(["feed", "adopt", "items"], await Pasted.ArgumentsAsync(foreign, "actors "));
            Assert.Equal("b=2", await RowsAsync());
            await SetAsync(stranger, "c=3");
            await stranger.Feeds().AdoptAsync(Feed, Token);
            await HasAsync(stranger, "c=3");
        }
        await using var adopter = await DeployAsync(adopts: true);
        await HasAsync(adopter, "");
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_role_that_may_not_alter_the_tables_goes_on_and_a_notice_has_the_SQL()
    {
        await CreateEarlierAsync("create user feeder; grant select, insert, update, delete on items, items_feed to feeder");
        await using var cluster = await DeployAsync(";Username=feeder");
        await SetAsync(cluster, "a=1");
        await HasAsync(cluster, "a=1");
        await using (var stranger = await DeployAsync())
            await stranger.HasProblemAsync("feed-foreign", "names no owner");
        Assert.Equal(["False"], await _database.QueryAsync("select to_jsonb(items) ? 'plain_state' from items"));
        var upgrade = string.Join("; ", Tables.Upgrade);
        await cluster.HasProblemAsync("feed-target-outdated", upgrade);
        await _database.QueryAsync(upgrade);
        await HasAsync(cluster, "a=1");
        Assert.Equal(["\"1\""], await _database.QueryAsync("select plain_state from items"));
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs)]
    [InlineData(
        """
            create table history (like items);
            create function keep() returns trigger language plpgsql as 'begin insert into history select new.*; return null; end';
            create trigger keep after insert or update on items for each row execute function keep()
            """
    )]
    [InlineData("create publication reports for table items")]
    [InlineData("create publication reports for all tables", "False")]
    public async Task A_table_whose_rows_are_copied_gets_no_column_unasked(string copy, string hasOwner = "True")
    {
        await CreateEarlierAsync(copy);
        await using var cluster = await DeployAsync();
        await HasAsync(cluster, "");
        Assert.Empty(await _database.QueryAsync("select attname from pg_attribute where attname = 'plain_state'"));

        await SetAsync(cluster, "a=1");
        await HasAsync(cluster, "a=1");
        await cluster.HasProblemAsync("feed-target-outdated", "triggers");
        Assert.Equal([hasOwner], await _database.QueryAsync("select to_jsonb(items_feed) ->> 'owner' is not null from items_feed"));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task An_old_row_that_cannot_be_deleted_holds_up_no_wait_for_another_grain()
    {
        await using var cluster = await DeployAsync();
        await SetAsync(cluster, "a=1");
        await HasAsync(cluster, "a=1");
        await _database.QueryAsync(
            """
            insert into items values ('Default', 'item', 'old', 'state', 1, null, '0');
            create table holder as select * from items where id = 'old';
            alter table holder add foreign key (type, id, state_name, storage) references items
            """
        );
        await cluster.Feeds().RebuildAsync(Feed, Token);
        await cluster.HasProblemAsync("feed-behind", "SQLSTATE 23503");
        Task[] held = [cluster.Feeds().WaitAsync(Feed, Token), cluster.Feeds().WaitAsync(Feed, GrainId.Parse("item/old"), Token)];

        foreach (var row in (string[])["a=2", "a=3"])
        {
            await SetAsync(cluster, row);
            await HasAsync(cluster, $"{row} old=0", "a");
        }
        Assert.DoesNotContain(held, wait => wait.IsCompleted);

        await _database.QueryAsync("drop table holder");
        await Task.WhenAll(held);
        Assert.Equal("a=3", await RowsAsync());
    }

    private async Task CreateEarlierAsync(string setup) =>
        await _database.QueryAsync(
            $"""
            {Tables.CreateStates}; {Tables.CreateMark};
            alter table items drop plain_state; alter table items_feed drop owner, drop plain_version, drop version_sum; {setup}
            """
        );

    private static async Task SetAsync(InProcessTestCluster cluster, string rows)
    {
        foreach (var row in rows.Split(' ').Select(row => row.Split('=')))
            await cluster.SetAsync($"item/{row[0]}", row[1] is "" ? null : row[1]);
    }

    private async Task HasAsync(InProcessTestCluster cluster, string rows, params string[] keys)
    {
        await (
            keys is []
                ? cluster.Feeds().WaitAsync(Feed, Token)
                : Task.WhenAll(keys.Select(key => cluster.Feeds().WaitAsync(Feed, GrainId.Create("item", key), Token)))
        );
        Assert.Equal(rows, await RowsAsync());
    }

    private async Task<string> RowsAsync() =>
        string.Join(' ', await _database.QueryAsync("select id || '=' || (state #>> '{}') from items order by id"));

    private Task<InProcessTestCluster> DeployAsync(string settings = "", bool adopts = false) =>
        TestClusters.DeployAsync(
            silo =>
                silo.Services.AddPostgreSqlStateFeed(Feed, "", _database.Connection + settings)
                    .Configure<StateFeedOptions>(Feed, o => o.AdoptsTarget = adopts),
            silos: 1
        );
}
