using System.Text;
using Actors.Feeds.PostgreSql;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Actors.Feeds.Tests;

public sealed class PostgreSqlTargetTests(PostgresServer server) : IAsyncLifetime
{
    private readonly List<PostgreSqlTarget> _targets = [];
    private Database _database = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _database = await server.NewDatabaseAsync();

    public async ValueTask DisposeAsync()
    {
        foreach (var target in _targets)
            await target.DisposeAsync();
    }

    [Fact]
    public async Task A_former_leader_brings_back_neither_an_old_value_nor_an_erased_id()
    {
        var (former, leader) = (await OpenAsync(), await OpenAsync());
        await SendAsync(former, 1, State("ada", "1"), State("bob", "1"));
        foreach (var version in new[] { 3, 4 })
            await SendAsync(leader, version, State("ada", null), State("bob", "2"), State("never", null));
        await Assert.ThrowsAsync<InvalidOperationException>(() => SendAsync(former, 2, State("ada", "1"), State("bob", "1")));
        await former.RemoveOlderAsync(1, Token);
        Assert.Equal(["(Default,cart,bob,state,4,,2,,,2)"], await _database.QueryAsync("select carts::text from carts"));
        Assert.Equal(4, await former.GetVersionAsync(Token));
    }

    [Fact]
    public async Task Of_two_batches_at_the_same_time_the_later_one_counts()
    {
        var (former, leader) = (await OpenAsync(), await OpenAsync());
        for (var version = 1; version < 100; version += 2)
        {
            var late = SendAsync(former, version, State($"{version}", "1"));
            await SendAsync(leader, version + 1, State($"{version}", null));
            await Record.ExceptionAsync(() => late);
        }
        Assert.Empty(await IdsAsync());
    }

    [Fact]
    public async Task The_end_of_a_list_removes_the_rows_that_it_did_not_have()
    {
        var target = await OpenAsync();
        await SendAsync(target, 1, State("ada", "1"), State("bob", "1"));
        await SendAsync(target, 2, State("bob", "1"));
        await target.RemoveOlderAsync(2, Token);
        Assert.Equal(["bob"], await IdsAsync());
        await target.RemoveOlderAsync(3, Token);
        Assert.Equal(2, await target.GetVersionAsync(Token));
    }

    [Fact]
    public async Task Each_state_arrives_as_jsonb_or_with_its_exact_bytes()
    {
        var (deep, digits) = (new string('[', 1000) + new string(']', 1000), new string('9', 1000));
        (string Stored, string Shown, bool IsExact)[] cases =
        [
            ("\"'); drop table carts; -- $1\"", "\"'); drop table carts; -- $1\"", true),
            (@"""\\u0000 \ud83d\uDE00""", @"""\\u0000 😀""", true),
            ("null", "null", true),
            (deep, deep, true),
            (digits, digits, true),
            ("1E+1000", $"1{new string('0', 1000)}", true),
            (@"{""\u0000"":""\\\u0000""}", "{\"\ufffd\": \"\\\\\ufffd\"}", false),
            (@"""\udc00\uD800\ud83d\ude00""", "\"\ufffd\ufffd😀\"", false),
            .. new[] { "1e999999", "1e-99999999999", new string('9', 200_000), $"[{deep}]", "", "NaN", "1 2", "\"\0\"", "\ufeff{}" }.Select(
                stored => (stored, "", false)
            ),
        ];
        var binary = new ChangedState(IdOf("binary"), new byte[] { 0x22, 0xff, 0x22 });
        await SendAsync(await OpenAsync(), 1, [.. cases.Select((each, index) => State($"{index:00}", each.Stored)), binary]);
        Assert.Equal([.. cases.Select(each => each.Shown), ""], await _database.QueryAsync("select state from carts order by id"));
        Assert.Equal(
            [.. cases.Select(each => each.IsExact ? "" : Hex(each.Stored)), "22FF22"],
            await _database.QueryAsync("select exact_state from carts order by id")
        );
    }

    [Fact]
    public async Task Each_id_has_a_row_of_its_own_and_leaves_it()
    {
        var (target, noise) = (await OpenAsync(), new Random(1).GetHexString(60_000));
        await SendAsync(target, 1, State("a\0", "1"));
        string[] odd = ["a\0", (await IdsAsync())[0], $"{noise}1", $"{noise}2", $"a{string.Concat(Enumerable.Repeat("😀", 200))}"];
        GrainStateId[] ids =
        [
            .. odd.Concat(["a\ufffd", "NULL", "'\"{,}\\", "a/b"]).Select(IdOf),
            new(GrainId.Create(noise[..600], noise[600..1200]), noise[1200..1800], noise[1800..2400]),
            new(GrainId.Create("cart", "a"), noise, "\0"),
            new(GrainId.Create("with/slash", "a"), "state"),
        ];
        await SendAsync(target, 2, [.. ids.Select(id => new ChangedState(id, "1"u8.ToArray()))]);
        Assert.Equal(ids.Length, (await IdsAsync()).Count);
        var exact = await _database.QueryAsync("select exact_grain from carts where exact_grain is not null");
        Assert.Equal(odd.Select(key => Hex($"cart/{key}")).Order(), exact.Order());
        await SendAsync(target, 3, [.. ids.Select(id => new ChangedState(id with { Grain = GrainId.Parse($"{id.Grain}") }, null))]);
        Assert.Empty(await IdsAsync());
    }

    [Fact]
    public async Task Names_are_taken_as_they_are()
    {
        const string Name = "A.b\"; drop -- $1 @x ' \\ ü";
        await _database.QueryAsync("create schema \"My shop\"");
        await SendAsync(await OpenAsync(tables: new("My shop", Name)), 1, State("ada", "1"));
        var tables = await _database.QueryAsync("select tablename from pg_tables where schemaname = 'My shop' order by 1");
        Assert.Equal([Name, $"{Name}_feed"], tables);
        Assert.All(["", "a\0", new string('ü', 30)], name => Assert.Throws<ArgumentException>("table", () => new FeedTables(null, name)));
    }

    [Theory]
    [InlineData("drop table carts")]
    [InlineData("drop table carts_feed")]
    [InlineData("truncate carts; insert into carts values ('', '', '', '', 0)")]
    [InlineData("truncate carts, carts_feed")]
    [InlineData("update carts set version = 1; cluster carts using carts_pkey")]
    [InlineData("delete from carts")]
    [InlineData("update carts_feed set version = 1")]
    public async Task A_table_that_has_lost_rows_is_behind(string loss)
    {
        var target = await OpenAsync();
        await SendAsync(target, 2, State("ada", "1"));
        await _database.QueryAsync(loss);
        // A former leader that looks first hides nothing.
        await OpenAsync();
        await Assert.ThrowsAsync<InvalidOperationException>(() => target.RemoveOlderAsync(1, Token));
        await Assert.ThrowsAsync<InvalidOperationException>(() => SendAsync(target, 3));
        Assert.True(await target.GetVersionAsync(Token) < 2);
        await SendAsync(target, 4, State("ada", "1"));
        Assert.Equal(4, await target.GetVersionAsync(Token));
    }

    [Fact]
    public async Task The_table_of_another_feed_or_of_the_application_is_refused_and_so_is_another_encoding()
    {
        await OpenAsync();
        await RefusesAsync("belongs to the feed 'carts'", () => OpenAsync("other"));
        await _database.QueryAsync("create table orders (type text, version bigint)");
        await RefusesAsync("column", async () => await SendAsync(await OpenAsync(tables: new(null, "orders")), 1));
        _database = await server.NewDatabaseAsync("LATIN1");
        await RefusesAsync("LATIN1", () => OpenAsync());

        static async Task RefusesAsync(string reason, Func<Task> call) =>
            Assert.Contains(reason, (await Assert.ThrowsAnyAsync<Exception>(call)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tables_that_exist_need_only_the_privileges_for_rows()
    {
        await OpenAsync();
        await _database.QueryAsync("create user clerk; grant select, insert, update, delete on carts, carts_feed to clerk");
        _database = new($"{_database.Connection};Username=clerk");
        await SendAsync(await OpenAsync(), 1, State("ada", "1"));
        Assert.Equal(["ada"], await IdsAsync());
    }

    [Theory]
    [InlineData("vacuum full carts")]
    [InlineData("alter table carts add total numeric generated always as (plain_state::numeric) stored")]
    public async Task A_rewritten_table_has_lost_nothing(string rewrite)
    {
        var target = await OpenAsync();
        await SendAsync(target, 1, State("ada", "1"), State("bob", "1"), State("cy", "1"), State("old", "1"));
        await SendAsync(target, 2, State("ada", "2"), State("bob", null), State("cy", "2"));
        await target.RemoveOlderAsync(2, Token);
        await _database.QueryAsync(rewrite);
        Assert.Equal(2, await target.GetVersionAsync(Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Old_rows_leave_in_steps_that_have_versions_and_fit_the_timeout_and_a_held_row_keeps_no_other()
    {
        var target = await OpenAsync();
        await SendAsync(target, 1, [.. Enumerable.Range(0, 1500).Select(key => State($"{key}", "1"))]);
        await _database.QueryAsync(
            """
            create function slow() returns trigger language plpgsql as $$ begin
                if (select count(*) from gone) > 200 then raise query_canceled; end if;
                if exists (select from gone where id = '1') then raise restrict_violation; end if;
                return null; end $$;
            create trigger slow after delete on carts referencing old table as gone execute function slow()
            """
        );
        var (removal, version) = (new RowRemoval(2, [IdOf("7")]), 1L);
        await Assert.ThrowsAsync<StateRefusedException>(async () =>
        {
            while (!await target.RemoveStepAsync(removal, new("carts", ++version, []), Token))
                Assert.Equal(version, await target.GetVersionAsync(Token));
        });
        Assert.Equal(["1", "7"], await IdsAsync());
    }

    [Theory]
    [InlineData("create unique index one on carts (coalesce(plain_state, '0'))", "select count(*) from carts")]
    [InlineData(
        "create unique index one on carts (state); alter table carts add note int; update carts set note = 1",
        "select sum(note) from carts"
    )]
    public async Task Rows_swap_unique_values_and_a_true_duplicate_is_named(string setup, string count)
    {
        var target = await OpenAsync();
        await SendAsync(target, 1, State("ada", "1"), State("bob", "2"), State("cy", "3"));
        await _database.QueryAsync(setup);
        ChangedState[] swap = [State("ada", "2"), State("bob", "1")];
        var refusal = await Assert.ThrowsAsync<StateRefusedException>(() => SendAsync(target, 2, [.. swap, State("dan", "3")]));
        Assert.Equal(("SQLSTATE 23505, constraint one", IdOf("dan")), (refusal.Message, Assert.Single(refusal.States)));
        await SendAsync(target, 3, swap);
        Assert.Equal(["2", "1", "3"], await _database.QueryAsync("select plain_state from carts order by id"));
        Assert.Equal(["3"], await _database.QueryAsync(count));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_locked_row_is_refused()
    {
        var target = await OpenAsync();
        await SendAsync(target, 1, State("ada", "1"));
        await using var user = new NpgsqlConnection(_database.Connection);
        await user.OpenAsync(Token);
        await using var locking = new NpgsqlCommand("begin; select from carts for update", user);
        await locking.ExecuteNonQueryAsync(Token);
        Assert.Contains("55P03", (await Assert.ThrowsAsync<StateRefusedException>(() => SendAsync(target, 2, State("ada", "2")))).Message);
        await SendAsync(target, 3, State("bob", "1"));
    }

    [Fact]
    public async Task One_refusal_names_all_bad_states_of_a_batch()
    {
        var target = await OpenAsync();
        await _database.QueryAsync("create index on carts ((plain_state::int))");
        ChangedState[] bad = [.. Enumerable.Range(0, 600).Select(key => State($"{key}", "{}"))];
        var refusal = await Assert.ThrowsAsync<StateRefusedException>(() => SendAsync(target, 1, [.. bad, State("\0'\"", "1")]));
        Assert.Equal(bad.Select(state => state.Id), refusal.States);
        Assert.Empty(await IdsAsync());
    }

    [Fact]
    public async Task Of_two_clusters_that_find_a_new_table_only_the_first_writes_it()
    {
        var (first, second) = (await OpenAsync(), await OpenAsync());
        await first.HandleAsync(new("carts", 1, []) { Owner = "a" }, Token);
        await Assert.ThrowsAsync<InvalidOperationException>(() => second.HandleAsync(new("carts", 2, []) { Owner = "b" }, Token));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Of_several_hosts_the_primary_gets_the_rows()
    {
        await using var standby = await server.StartStandbyAsync();
        _database = new($"{_database.Connection};Host={standby.Address},{server.Address}");
        await SendAsync(await OpenAsync(), 1, State("ada", "1"));
        Assert.Equal(1, await _targets[0].GetVersionAsync(Token));
    }

    [Theory]
    [InlineData("Host=127.0.0.1", true)]
    [InlineData("Host=127.0.0.1;Tcp Keepalive=false", false)]
    [InlineData("Host=/run/postgresql", false)]
    public void A_TCP_connection_has_a_keepalive_by_default(string connection, bool has)
    {
        var settings = new NpgsqlConnectionStringBuilder(connection);
        PostgreSqlFeedServiceCollectionExtensions.KeepAlive(settings);
        Assert.Equal(has, settings.TcpKeepAlive);
    }

    private static string Hex(string text) => Convert.ToHexString(Encoding.UTF8.GetBytes(text));

    private static GrainStateId IdOf(string key) => new(GrainId.Create("cart", key), "state");

    private static ChangedState State(string key, string? json) =>
        json is null ? new(IdOf(key), null) : new(IdOf(key), Encoding.UTF8.GetBytes(json));

    private static Task SendAsync(PostgreSqlTarget target, long version, params ChangedState[] states) =>
        target.HandleAsync(new("carts", version, states), Token);

    private Task<List<string>> IdsAsync() => _database.QueryAsync("select id from carts order by id");

    private async Task<PostgreSqlTarget> OpenAsync(string feed = "carts", FeedTables? tables = null)
    {
        _targets.Add(new(feed, tables ?? new(null, "carts"), NpgsqlDataSource.Create(_database.Connection)));
        await _targets[^1].GetVersionAsync(Token);
        return _targets[^1];
    }
}
