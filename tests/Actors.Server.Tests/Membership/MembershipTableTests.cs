using Actors.Server.Clustering;
using Actors.Server.Membership;

namespace Actors.Server.Tests;

/// <summary>What Orleans demands of every membership table, here with each call through another node where that is harder.</summary>
public sealed class MembershipTableTests : IAsyncLifetime
{
    private BareNodes _nodes = null!;

    public async ValueTask InitializeAsync() => _nodes = await BareNodes.StartAsync();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    private WriteOnceMembershipTable N1 => _nodes.Table("n1");

    private WriteOnceMembershipTable N2 => _nodes.Table("n2");

    private WriteOnceMembershipTable N3 => _nodes.Table("n3");

    [Fact]
    public async Task An_empty_table_has_version_0_and_an_etag()
    {
        var data = await N1.ReadAll();
        Assert.Equal(0, data.Version.Version);
        Assert.False(string.IsNullOrEmpty(data.Version.VersionEtag));
        Assert.Empty(data.Members);
    }

    [Fact]
    public async Task An_inserted_row_is_read_whole_through_any_node()
    {
        var entry = Member.New(SiloStatus.Active);
        entry.AddSuspector(Member.New().SiloAddress, DateTime.UtcNow);
        (entry.RoleName, entry.UpdateZone, entry.FaultZone) = ("role", 3, 4);
        Assert.True(await N1.InsertRow(entry, (await N2.ReadAll()).Version.Next()));
        foreach (var table in new[] { N1, N2, N3 })
        {
            var all = await table.ReadAll();
            Assert.Equal(1, all.Version.Version);
            var read = Assert.Single(all.Members).Item1;
            // Each node dates a heartbeat by its own clocks, which it reads one after the other.
            Assert.Equal(entry.StartTime, read.StartTime, TimeSpan.FromMinutes(1));
            Assert.Equal(entry.IAmAliveTime, read.IAmAliveTime, TimeSpan.FromMinutes(1));
            (read.StartTime, read.IAmAliveTime) = (entry.StartTime, entry.IAmAliveTime);
            Assert.Equal(entry.ToFullString(), read.ToFullString());
            var row = await table.ReadRow(entry.SiloAddress);
            Assert.Equal(all.Version, row.Version);
            Assert.Equal(all.Members[0].Item2, Assert.Single(row.Members).Item2);
            Assert.Empty((await table.ReadRow(Member.New().SiloAddress)).Members);
        }
    }

    [Fact]
    public async Task An_insert_with_a_stale_version_a_wrong_etag_or_a_present_row_changes_nothing()
    {
        var (entry, first) = (Member.New(), (await N1.ReadAll()).Version);
        Assert.True(await N1.InsertRow(entry, first.Next()));
        Assert.False(await N1.InsertRow(entry, first.Next()));
        Assert.False(await N1.InsertRow(Member.New(), first.Next()));
        Assert.False(await N2.InsertRow(Member.New(), first.Next()));
        var second = (await N2.ReadAll()).Version;
        Assert.False(await N3.InsertRow(Member.New(), new TableVersion(second.Version + 1, "stale")));
        Assert.False(await N3.InsertRow(Member.New(), new TableVersion(second.Version + 2, second.VersionEtag)));
        Assert.False(await N3.InsertRow(entry, second.Next()));
        var data = await N3.ReadAll();
        Assert.Equal(second, data.Version);
        Assert.Equal(entry.SiloAddress, Assert.Single(data.Members).Item1.SiloAddress);
    }

    [Fact]
    public async Task A_row_is_updated_together_with_the_version_or_not_at_all()
    {
        var (entry, other) = (Member.New(), Member.New());
        await InsertAsync(N1, entry);
        await InsertAsync(N2, other);
        var before = await N1.ReadAll();
        var etag = before.TryGet(entry.SiloAddress)!.Item2;
        entry.Status = SiloStatus.Active;

        Assert.False(await N1.UpdateRow(entry, etag, new TableVersion(2, "1")));
        Assert.False(await N1.UpdateRow(entry, "stale", before.Version.Next()));
        Assert.False(await N1.UpdateRow(Member.New(), etag, before.Version.Next()));
        Assert.Equal(SiloStatus.Joining, (await N2.ReadAll()).TryGet(entry.SiloAddress)!.Item1.Status);

        Assert.True(await N1.UpdateRow(entry, etag, before.Version.Next()));
        var after = await N3.ReadAll();
        Assert.Equal(before.Version.Version + 1, after.Version.Version);
        Assert.Equal(SiloStatus.Active, after.TryGet(entry.SiloAddress)!.Item1.Status);
        Assert.NotEqual(etag, after.TryGet(entry.SiloAddress)!.Item2);
        Assert.Equal(before.TryGet(other.SiloAddress)!.Item2, after.TryGet(other.SiloAddress)!.Item2);
        Assert.False(await N2.UpdateRow(entry, etag, after.Version.Next()));
    }

    [Fact]
    public async Task Of_20_inserts_against_one_version_one_wins_and_retried_all_get_in()
    {
        var version = (await N1.ReadAll()).Version.Next();
        WriteOnceMembershipTable[] tables = [N1, N2, N3];
        var entries = Enumerable.Range(0, 20).Select(_ => Member.New()).ToList();
        var won = await Task.WhenAll(entries.Select((entry, i) => tables[i % 3].InsertRow(entry, version)));
        Assert.Single(won, true);
        Assert.Equal(1, (await N1.ReadAll()).Version.Version);

        await Task.WhenAll(entries.Where((_, i) => !won[i]).Select((entry, i) => InsertAsync(tables[i % 3], entry)));
        foreach (var table in tables)
        {
            var data = await table.ReadAll();
            Assert.Equal(20, data.Version.Version);
            Assert.Equal(20, data.Members.Count);
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Silos_that_wait_for_their_turn_get_in_at_once()
    {
        var joined = await Task.WhenAll(
            Enumerable
                .Range(0, 12)
                .Select(async i =>
                {
                    var name = $"n{(i % 3) + 1}";
                    await new JoinTurns(_nodes[name], new StoppedWatch()).TakeAsync(TestContext.Current.CancellationToken);
                    return await _nodes.Table(name).InsertRow(Member.New(), (await _nodes.Table(name).ReadAll()).Version.Next());
                })
        );
        Assert.DoesNotContain(false, joined);
    }

    [Fact]
    public async Task I_am_alive_is_seen_through_every_node_and_moves_no_version_and_no_etag()
    {
        var entry = Member.New(SiloStatus.Active);
        await InsertAsync(N1, entry);
        var before = await N1.ReadAll();
        foreach (var table in new[] { N2, N3 })
            await table.ReadAll();
        var alive = DateTime.UtcNow;
        await N2.UpdateIAmAlive(new MembershipEntry { SiloAddress = entry.SiloAddress, IAmAliveTime = alive });
        foreach (var table in new[] { N1, N2, N3 })
        {
            var data = await table.ReadAll();
            Assert.Equal(before.Version, data.Version);
            Assert.Equal(before.Members[0].Item2, data.Members[0].Item2);
            Assert.InRange(data.Members[0].Item1.IAmAliveTime, alive, DateTime.UtcNow);
        }
    }

    [Fact]
    public async Task A_node_that_was_down_learns_who_is_alive_when_it_starts()
    {
        var entry = Member.New(SiloStatus.Active, daysAgo: 1);
        await InsertAsync(N1, entry);
        await _nodes.StopAsync("n3");
        var alive = DateTime.UtcNow;
        await N1.UpdateIAmAlive(new MembershipEntry { SiloAddress = entry.SiloAddress, IAmAliveTime = alive });
        await _nodes.StartAsync("n3");
        Assert.InRange((await N3.ReadAll()).Members[0].Item1.IAmAliveTime, alive.AddSeconds(-2), DateTime.UtcNow);
    }

    /// <summary>Orleans tells the other silos of each change. With this one as the latest version, they would never learn that the silo is
    /// declared dead: its grains and reminders would be lost until the next change.</summary>
    [Fact]
    public async Task What_an_abandoned_silo_writes_is_older_than_what_the_others_know()
    {
        var (entry, empty) = (Member.New(SiloStatus.Active), (await N1.ReadAll()).Version);
        Assert.True(await N1.InsertRow(entry, empty.Next()));
        _nodes["n1"].Abandon();

        var known = await N1.ReadAll();
        var next = known.Version.Next();
        // It may be said twice, while the silo is writing.
        _nodes["n1"].Abandon();
        entry.Status = SiloStatus.Stopping;
        Assert.True(await N1.UpdateRow(entry, known.Members[0].Item2, next));
        Assert.True(next.Version < empty.Version + 1);
        Assert.Equal(SiloStatus.Active, (await N2.ReadAll()).Members[0].Item1.Status);
    }

    [Fact]
    public async Task Dead_silos_are_cleaned_up_by_the_date_of_their_last_heartbeat_or_vote()
    {
        foreach (var status in Enum.GetValues<SiloStatus>())
            await InsertAsync(N1, Member.New(status, daysAgo: 10));
        var (recent, beating, declared) = (
            Member.New(SiloStatus.Dead),
            Member.New(SiloStatus.Dead, daysAgo: 10),
            Member.New(SiloStatus.Dead, daysAgo: 10)
        );
        declared.AddSuspector(Member.New().SiloAddress, DateTime.UtcNow);
        foreach (var silo in new[] { recent, beating, declared })
            await InsertAsync(N2, silo);
        // A node hears of the lives of silos that it knows to be in the table.
        var before = await N3.ReadAll();
        await N2.UpdateIAmAlive(new MembershipEntry { SiloAddress = beating.SiloAddress, IAmAliveTime = DateTime.UtcNow });

        await N3.CleanupDefunctSiloEntries(DateTimeOffset.UtcNow.AddDays(-3));
        var after = await N1.ReadAll();
        Assert.Equal(before.Version.Version + 1, after.Version.Version);
        var removed = Assert.Single(before.Members, row => after.TryGet(row.Item1.SiloAddress) is null).Item1;
        Assert.Equal(SiloStatus.Dead, removed.Status);
        Assert.All([recent, beating, declared], silo => Assert.NotNull(after.TryGet(silo.SiloAddress)));

        await N3.CleanupDefunctSiloEntries(DateTimeOffset.UtcNow.AddDays(-3));
        Assert.Equal(after.Version, (await N1.ReadAll()).Version);
    }

    [Fact]
    public void Silos_that_come_and_go_leave_the_rows_of_those_that_died_last()
    {
        var table = MemberTable.Empty.Insert(Member.New(SiloStatus.Active, daysAgo: 9))!;
        for (var i = 0; i < 2 * MemberTable.DeadMax; i++)
            table = table.Insert(Member.New(SiloStatus.Dead))!;
        table = table.Insert(Member.New())!;
        Assert.Equal(
            [1, .. Enumerable.Range(MemberTable.DeadMax + 2, MemberTable.DeadMax + 1)],
            table.Rows.Select(row => row.ChangedAt).Order()
        );
    }

    [Fact]
    public async Task A_cluster_is_deleted_by_its_id_and_no_other()
    {
        await InsertAsync(N1, Member.New());
        await N2.DeleteMembershipTableEntries("another");
        Assert.Single((await N1.ReadAll()).Members);
        await N2.DeleteMembershipTableEntries("test");
        var data = await N3.ReadAll();
        Assert.Empty(data.Members);
        await InsertAsync(N3, Member.New());
        Assert.Equal(data.Version.Version + 1, (await N1.ReadAll()).Version.Version);
    }

    /// <summary>On a busy machine, a majority may be silent for longer than a call tries.</summary>
    internal static Task InsertAsync(WriteOnceMembershipTable table, MembershipEntry entry) =>
        Eventually.IsAsync("the row is in", async () =>
        {
            try
            {
                MembershipTableData rows;
                do rows = await table.ReadAll();
                while (rows.TryGet(entry.SiloAddress) is null && !await table.InsertRow(entry, rows.Version.Next()));
                return true;
            }
            catch (ClusteringException)
            {
                return false;
            }
        });

    /// <summary>No patience ends, however busy the machine is.</summary>
    private sealed class StoppedWatch : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }
}
