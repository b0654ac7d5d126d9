using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;
using Actors.Server.Backups;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.Time.Testing;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Server.Tests;

/// <summary>Three stores hold several pages of the same states: n1 as decisions, n2 as fast votes, and n3 as votes for an owner. n1 makes
/// the backup.</summary>
public sealed class UndecodedBackupTests : IDisposable
{
    private const int Floor = 300;

    private readonly TempDirectory _files = new();
    private readonly Dictionary<string, RocksDbRegisterStore> _stores;
    private readonly SortedDictionary<RegisterKey, AcceptorState> _expected = [];
    private readonly List<bool> _wasUndecoded = [];

    public UndecodedBackupTests()
    {
        _stores = ((string[])["n1", "n2", "n3"]).ToDictionary(
            node => node,
            node => RocksDbRegisterStore.Open(Path.Combine(_files.Path, node), node)
        );
        // Otherwise the backup would first draw the cluster's identity.
        var roster = AcceptorState.Initial with { Chosen = new(ProposalId.New(), RosterLogs.NameOf("test")) };
        Write(Expect(new(new SlotKey(RosterLogs.Drawn, 0).Key, roster)), _stores.Keys);
        foreach (var slot in Enumerable.Range(0, 100).Select(state => new SlotKey($"grains/d/s/{state}", Floor)))
        {
            var version = Decided(slot.Key);
            Write(Expect(FloorAt(slot)), _stores.Keys);
            Write(Expect(version), "n1");
            foreach (var (node, ballot) in new[] { ("n2", Ballot.Fast), ("n3", Ballot.Owner) })
                Write(new(slot.Key, new(ballot, new(ballot, version.Value.Chosen!), null)), node);
        }
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Equal_proposals_are_copied()
    {
        Write(new(new("promised"), new(Ballot.Owner, null, null)), "n2");
        Write(Decided(new("node/n1/own")), "n1");
        await AssertBackupAsync();
        Assert.Equal([true], _wasUndecoded.Distinct());
    }

    [Theory]
    [InlineData("log/grains/d/s/50/0000000000000301", false)]
    [InlineData("log/grains/d/s/50/0000000000000301", true)]
    [InlineData("zebra", false)]
    public async Task Only_the_page_of_a_missed_decision_is_merged(string key, bool hasLosingVote)
    {
        Write(Expect(Decided(new(key))), "n2", "n3");
        if (hasLosingVote)
            Write(new(new(key), new(Ballot.Fast, new(Ballot.Fast, Decided(new(key)).Value.Chosen!), null)), "n1");
        await AssertBackupAsync();
        // Digests, values, floors.
        Assert.InRange(_wasUndecoded.Count(isUndecoded => !isUndecoded), 1, 3);
    }

    [Theory]
    [InlineData("grains/d/s/50")]
    [InlineData("events")]
    [InlineData("zebra")]
    public async Task A_trimmed_slot_that_no_store_has_deleted_yet_stays_out(string log)
    {
        Write(Expect(FloorAt(new(log, Floor))), "n3");
        Write(Decided(new SlotKey(log, Floor - 1).Key), _stores.Keys);
        await AssertBackupAsync();
    }

    [Fact]
    public async Task A_backup_continues_behind_pages_of_local_records()
    {
        foreach (var number in Enumerable.Range(0, 60))
            Write(Decided(new($"node/n1/{number}")), _stores.Keys);
        Write(Expect(Decided(new("zebra"))), _stores.Keys);
        await AssertBackupAsync();
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_source_may_drop_out_and_its_purge_still_counts(bool hasPurged)
    {
        var purged = new SlotKey("grains/d/s/90", Floor);
        if (hasPurged)
        {
            new StorePurges(new AcceptorMemory(_stores["n3"])).Apply(1, new(ProposalId.New(), PurgeList.Encode([purged.Log])!));
            Assert.True(_expected.Remove(purged.Key) && _expected.Remove(purged.FloorKey));
        }
        await AssertBackupAsync(dropsOut: "n3");
    }

    public void Dispose()
    {
        foreach (var store in _stores.Values)
            store.Dispose();
        _files.Dispose();
    }

    private static Row Decided(RegisterKey key) =>
        new(key, AcceptorState.Initial with { Chosen = new(ProposalId.New(), new(new byte[10_000], "")) });

    private static Row FloorAt(SlotKey slot) => new(slot.FloorKey, TrimmedSlot.FloorState(slot));

    private Row Expect(Row row) => new(row.Key, _expected[row.Key] = row.Value);

    private void Write(Row row, params IEnumerable<string> nodes)
    {
        foreach (var node in nodes)
            _stores[node].Write([row], durable: false);
    }

    private async Task AssertBackupAsync(string? dropsOut = null)
    {
        using var nodes = new BackupNodes(new(_stores.Keys, 3), TimeProvider.System) { Open = node => _stores[node] };
        await nodes.StartAsync();
        var pages = new List<StorePage>();
        // The clock of the requests stands still, so no answer is too late.
        var requests = new NodeRequests("n1", AskAsync, nodes.Parts["n1"], new FakeTimeProvider());
        var backups = new ClusterBackups(requests, nodes.Parts["n1"], TimeProvider.System);
        var backup = await nodes.BeginOnAllAsync(backups);
        do pages.Add(PageCodec.Decode(await backup.ReadAsync(pages.LastOrDefault()?.Upto, Token)));
        while (pages[^1].Upto is not null);
        Assert.Equal(_expected.ToList(), pages.SelectMany(page => page.Registers).ToList());

        Task<byte[]> AskAsync(string node, string path, byte[] body, CancellationToken cancellationToken)
        {
            if (node is "n2" && path is Wire.FrozenPage)
                _wasUndecoded.Add(WireJson.Read(body, WireJson.Default.FrozenPageRequest).IsUndecoded);
            return node == dropsOut && pages.Count > 0
                ? throw new HttpRequestException("Down.")
                : nodes.Parts[node].AnswerAsync(path, body);
        }
    }
}
