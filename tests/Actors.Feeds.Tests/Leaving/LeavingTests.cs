using System.Collections.Concurrent;
using Actors.Server.Tests;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.EventSourcing.StateStorage;
using Orleans.Storage;
using Orleans.TestingHost;

namespace Actors.Feeds.Tests;

/// <summary>An application that leaves for another storage, as docs/move.md says.</summary>
public sealed class LeavingTests(PostgresServer server)
{
    private const string Feed = "leave",
        New = "new";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Under_load_every_state_moves_to_ADO_NET() => await LeaveAsync(AdoNet(await NewDatabaseAsync()));

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Under_load_every_state_moves_to_Redis()
    {
        using var redis = await RedisServer.StartAsync();
        await LeaveAsync(
            (silo, name) => silo.AddRedisGrainStorage(name, o => o.ConfigurationOptions = new() { EndPoints = { redis.EndPoint } })
        );
    }

    /// <summary>The second cluster knows as little of the first state as one that has purged it, or was restored.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_copy_leaves_although_the_cluster_has_forgotten_its_id_and_an_emptied_storage_is_filled_again()
    {
        var database = await NewDatabaseAsync();
        await using (var first = await DeployAsync(AdoNet(database)))
            await AddAsync(first, "plain/gone", 1);
        Assert.Equal(["gone"], await CopiesAsync(database));
        await using var cluster = await DeployAsync(AdoNet(database));
        await AddAsync(cluster, "plain/kept", 1);
        Assert.Equal(["kept"], await CopiesAsync(database));
        Assert.Empty(await database.QueryAsync("select id_text from states where position('gone' in payload) > 0"));

        await database.QueryAsync("truncate states");
        await AddAsync(cluster, "plain/more", 1);
        Assert.Equal(["kept", "more"], await CopiesAsync(database));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_state_that_the_other_storage_would_lose_is_named_and_the_others_go_on()
    {
        var database = await NewDatabaseAsync();
        using var logs = new LogLines();
        await using var cluster = await DeployAsync(
            (silo, name) => AdoNet(database)(silo.ConfigureLogging(to => to.AddProvider(logs)), name)
        );
        var states = cluster.Services("n1").GetRequiredService<IGrainStates>();
        await AddAsync(cluster, "plain/tom", 1);
        GrainStateId[] ids = [new(GrainId.Parse("twin/tom"), "tally"), new(GrainId.Parse("lost/x"), "y"), new(GrainId.Parse("odd/x"), "z")];
        string[] etags =
        [
            await states.WriteAsync(ids[0], new Tally { Sum = 2 }, null, Token),
            await states.WriteAsync(ids[1], new Tally(), null, Token),
            await states.WriteAsync(ids[2], new Odd { IsOn = false }, null, Token),
        ];
        await AddAsync(cluster, "plain/zoe", 1);
        string[] reasons = ["one row for the states 'tally' of twin/tom and plain/tom", "classOf", "back changed"];
        Assert.All(reasons, reason => Assert.True(logs.Has(reason), reason));
        Assert.Equal(ids.Length, (await cluster.Feeds().ListAsync(Token))[0].SetAside.Count);

        foreach (var (id, etag) in ids.Zip(etags))
            await states.ClearAsync(id, etag, Token);
        await cluster.Feeds().WaitAsync(Feed, Token);
        Assert.Equal(["tom", "zoe"], await CopiesAsync(database));
        var copy = new GrainState<Tally>(new());
        await cluster.Services("n1").GetRequiredKeyedService<IGrainStorage>(New).ReadStateAsync("tally", GrainId.Parse("plain/tom"), copy);
        Assert.Equal(1, copy.State!.Sum);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_leftover_feed_keeps_what_the_application_has_written_since_its_switch()
    {
        var database = await NewDatabaseAsync();
        await using var cluster = await DeployAsync(AdoNet(database));
        var storage = cluster.Services("n1").GetRequiredKeyedService<IGrainStorage>(New);
        string[] keys = ["changed", "cleared", "expired", "untouched", "created"];
        foreach (var key in keys[..^1])
            await AddAsync(cluster, $"plain/{key}", 1);
        foreach (var key in keys.Except(["untouched"]))
            await ChangeCopyAsync(key);

        foreach (var key in keys.OrderBy(key => key is "untouched"))
            await cluster.Grains("n1").GetGrain<ITally>(GrainId.Create("plain", key)).AddAsync(key is "expired" ? -1 : 1);
        await cluster.Feeds().WaitAsync(Feed, GrainId.Parse("plain/untouched"), Token);
        Assert.Equal("7 0 7 2 7", await SumsAsync());
        await cluster.HasProblemAsync("feed-refused", "another writer has changed the copy");

        await cluster.Feeds().AdoptAsync(Feed, Token);
        await cluster.Feeds().WaitAsync(Feed, Token);
        Assert.Equal("2 2 0 2 1", await SumsAsync());

        // A feed of 0.7 drops the head's series, and writes copies without a record.
        await database.QueryAsync(
            "update states set payload = convert_to(replace(convert_from(payload, 'UTF8'), 'Series', 'Unknown'), 'UTF8') "
                + "where id_text = 'page-4096-leave'"
        );
        await ChangeCopyAsync("changed");
        await AddAsync(cluster, "plain/changed", 1);
        Assert.Equal("3 2 0 2 1", await SumsAsync());

        async Task<string> SumsAsync() => string.Join(' ', (await Task.WhenAll(keys.Select(ReadAsync))).Select(copy => copy.State!.Sum));

        async Task ChangeCopyAsync(string key)
        {
            var (grain, copy) = (GrainId.Create("plain", key), await ReadAsync(key));
            copy.State!.Sum = 7;
            await (key is "cleared" ? storage.ClearStateAsync("tally", grain, copy) : storage.WriteStateAsync("tally", grain, copy));
        }

        async Task<GrainState<Tally>> ReadAsync(string key)
        {
            var copy = new GrainState<Tally>(new());
            await storage.ReadStateAsync("tally", GrainId.Create("plain", key), copy);
            return copy;
        }
    }

    [Theory(Explicit = true, Timeout = Hang.AfterMs), InlineData(false), InlineData(true)]
    public async Task The_copy_of_a_renamed_type_leaves_without_its_grain_class(bool isBinary)
    {
        var (database, hasClass) = (await NewDatabaseAsync(), true);
        var nodes = new MemoryCluster(1);
        await using (var before = await StartAsync())
        {
            await before.SetAsync("former/tom", new Tally { Sum = 1 }, "tally");
            await before.Feeds().WaitAsync(Feed, Token);
        }
        hasClass = false;
        await using var cluster = await StartAsync();
        await cluster.SetAsync("plain/tom", new Tally { Sum = 2 }, "tally");
        await cluster.SetAsync<Tally>("former/tom", null, "tally");
        await cluster.Feeds().WaitAsync(Feed, Token);
        Assert.Equal(["tom"], await CopiesAsync(database));
        Assert.Empty(await database.QueryAsync("select id_text from states where position('former' in payload) > 0"));

        Task<InProcessTestCluster> StartAsync() =>
            new InProcessTestClusterBuilder(1)
                .UseWriteOnceInMemory(nodes)
                .ConfigureSilo(
                    (_, silo) =>
                    {
                        AdoNet(database)(silo, New);
                        silo.Services.PostConfigure<ClusterOptions>(o => o.ClusterId = o.ServiceId = "shop");
                        silo.Services.AddGrainStorageStateFeed(Feed, "", New, _ => hasClass ? typeof(Tally) : null);
                        if (isBinary)
                            silo.Services.AddSingleton<IGrainStorageSerializer, OrleansGrainStorageSerializer>();
                    }
                )
                .DeployAsync();
    }

    /// <summary>The recipe of docs/move.md for listing the grains of Orleans' table.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task The_table_of_ADO_NET_keeps_integer_and_Guid_keys_but_not_the_spelling_of_a_string()
    {
        var (database, guid) = (await NewDatabaseAsync(), Guid.NewGuid());
        await using var cluster = await DeployAsync(AdoNet(database));

        Assert.Equal(["0", "-731", "eu"], await ColumnsOfAsync("integer", GrainIdKeyExtensions.CreateIntegerKey(-731, "eu")));
        var halves = (await ColumnsOfAsync("guid", GrainIdKeyExtensions.CreateGuidKey(guid)))[..2].Select(long.Parse);
        Assert.Equal(guid, new Guid([.. halves.SelectMany(BitConverter.GetBytes)]));
        Assert.Equal(await ColumnsOfAsync("padded", IdSpan.Create("00731")), await ColumnsOfAsync("short", IdSpan.Create("731")));
        Assert.Equal(["0", $"{0xada}", ""], await ColumnsOfAsync("word", IdSpan.Create("ada")));

        async Task<string[]> ColumnsOfAsync(string state, IdSpan key)
        {
            var storage = cluster.Services("n1").GetRequiredKeyedService<IGrainStorage>(New);
            await storage.WriteStateAsync(state, GrainId.Create(GrainType.Create("plain"), key), new GrainState<Tally>(new()));
            var rows = await database.QueryAsync($"select concat(id_high, ',', id_low, ',', id_text) from states where type = '{state}'");
            return Assert.Single(rows).Split(',');
        }
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task An_empty_cluster_clears_no_copy_of_production()
    {
        var database = await NewDatabaseAsync();
        await using (var first = await DeployAsync(AdoNet(database)))
            await AddAsync(first, "plain/live", 1);
        await database.QueryAsync("update states set payload = convert_to(replace(convert_from(payload, 'UTF8'), '/memory', ''), 'UTF8')");
        await using var empty = await DeployAsync(AdoNet(database));
        await empty.HasProblemAsync("feed-foreign", "belongs to cluster");
        Assert.Equal(["live"], await CopiesAsync(database));
    }

    [Theory]
    [InlineData("Default", "Default")]
    [InlineData("Default", "nowhere")]
    [InlineData("memory", "Default")]
    [InlineData("moving", "memory")]
    public async Task A_feed_needs_a_storage_in_the_registers_and_another_one(string from, string to)
    {
        var failure = await Assert.ThrowsAnyAsync<Exception>(() =>
            TestClusters.DeployAsync(
                silo =>
                    silo.AddMemoryGrainStorage("memory")
                        .AddWriteOnceGrainStorage("moving", o => o.MoveFrom = "memory")
                        .Services.AddGrainStorageStateFeed(Feed, new() { Storage = from }, to),
                silos: 1
            )
        );
        Assert.Contains("The feed 'leave' copies", failure.ToString(), StringComparison.Ordinal);
    }

    private static async Task LeaveAsync(Action<ISiloBuilder, string> addStorage)
    {
        var sums = new ConcurrentDictionary<GrainId, int>();
        await using (var cluster = await DeployAsync(addStorage, silos: 3))
        {
            var (grains, feeds, calls, goesOn) = (cluster.Grains("n2"), cluster.Feeds(), 0, true);
            string[] types = ["plain", "with/slash", "late", "account", "journal", "subscriber"];
            await feeds.WaitAsync(Feed, Token);
            await feeds.PauseAsync(Feed, Token);
            var callers = Task.WhenAll(types.Append($"{grains.GetGrain<IBox<int>>("x").GetGrainId().Type}").Select(CallAsync));
            await MoreCallsAsync();
            await feeds.RebuildAsync(Feed, Token);
            await feeds.ResumeAsync(Feed, Token);
            await feeds.WaitAsync(Feed, Token);
            await MoreCallsAsync();

            Volatile.Write(ref goesOn, false);
            await callers;
            await grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);
            await Task.WhenAll(feeds.WaitAsync(Feed, Token), feeds.WaitAsync("subscriptions", Token));
            await cluster.KillAllAsync();

            Task MoreCallsAsync()
            {
                var wanted = calls + 200;
                return Eventually.IsAsync("the callers go on", () => Task.FromResult(calls >= wanted || callers.IsCompleted));
            }

            async Task CallAsync(string type)
            {
                for (var random = new Random(1); Volatile.Read(ref goesOn); await Task.Delay(5, Token))
                {
                    var id = GrainId.Create(type, $"k/{random.Next(30)}");
                    sums[id] = await grains.GetGrain<ITally>(id).AddAsync(random.Next(3) == 0 ? -sums.GetValueOrDefault(id) : 1);
                    Interlocked.Increment(ref calls);
                }
            }
        }
        await using var after = await new InProcessTestClusterBuilder(1)
            .ConfigureSilo(
                (_, silo) =>
                {
                    addStorage(Application(silo), "Default");
                    addStorage(silo, "PubSubStore");
                }
            )
            .DeployAsync();
        foreach (var (id, sum) in sums)
            Assert.Equal((id, sum), (id, await after.Grains("n1").GetGrain<ITally>(id).AddAsync(0)));
    }

    private static ISiloBuilder Application(ISiloBuilder silo) =>
        silo.ConfigureServices(services => services.PostConfigure<ClusterOptions>(o => o.ServiceId = "shop"))
            .UseTransactions()
            .AddStateStorageBasedLogConsistencyProviderAsDefault()
            .AddMemoryStreams("events", streams => streams.ConfigurePartitioning(1));

    private static Task<InProcessTestCluster> DeployAsync(Action<ISiloBuilder, string> addStorage, short silos = 1) =>
        TestClusters.DeployAsync(
            silo =>
            {
                addStorage(Application(silo).AddWriteOnceGrainStorage("PubSubStore"), New);
                silo.Services.AddGrainStorageStateFeed(Feed, "", New, ClassOf);
                if (silos > 1)
                    silo.Services.AddGrainStorageStateFeed("subscriptions", new() { Storage = "PubSubStore" }, New);
            },
            silos
        );

    private static Type? ClassOf(GrainStateId id) =>
        $"{id.Grain.Type}" switch
        {
            "journal" => typeof(GrainStateWithMetaData<Tally>),
            "odd" => typeof(Odd),
            _ => null,
        };

    private static Action<ISiloBuilder, string> AdoNet(Database database) =>
        (silo, name) =>
            silo.AddAdoNetGrainStorage(name, o =>
                (o.Invariant, o.ConnectionString) = ("Npgsql", $"{database.Connection};Max Auto Prepare=10;No Reset On Close=true")
            );

    private static async Task AddAsync(InProcessTestCluster cluster, string grain, int amount)
    {
        await cluster.Grains("n1").GetGrain<ITally>(GrainId.Parse(grain)).AddAsync(amount);
        await cluster.Feeds().WaitAsync(Feed, GrainId.Parse(grain), Token);
    }

    private static Task<List<string>> CopiesAsync(Database database) =>
        database.QueryAsync("select id_text from states where type <> 'actors-feed' and payload is not null order by 1");

    private async Task<Database> NewDatabaseAsync()
    {
        var database = await server.NewDatabaseAsync();
        await database.QueryAsync(await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "postgres.sql"), Token));
        return database;
    }

    [GenerateSerializer]
    public sealed class Odd
    {
        [Id(0)]
        public bool IsOn { get; set; } = true;
    }
}
