using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Backups;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Server.Tests;

/// <summary>Two logs are closed for the first generation, whose list has one of them. Only n1 has applied it.</summary>
public sealed class PurgedBackupTests
{
    private const string Purged = "grains/d/s/purged",
        Spared = "grains/d/s/spared";

    private static readonly Proposal List = new(ProposalId.New(), PurgeList.Encode([Purged])!);

    private static readonly Row[] Closed =
    [
        .. new[] { Purged, Spared }.SelectMany(log =>
            (Row[])
                [
                    new(new SlotKey(log, 0).FloorKey, TrimmedSlot.FloorState(new SlotKey(log, 1))),
                    Decided(new SlotKey(log, 1).Key, StateRecord.Cleared),
                    Decided(new SlotKey(log, 2).Key, StateRecord.Closed(1)),
                ]
        ),
    ];

    /// <summary>A backup draws it.</summary>
    private static RegisterKey Identity => new SlotKey(RosterLogs.Drawn, 0).Key;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Floors come first. If the backup went back a generation when n1 drops out, it would have slots without them.</summary>
    [Fact]
    public async Task A_backup_stays_in_the_latest_generation_and_its_restore_begins_without_purges()
    {
        var layout = new ClusterLayout(["n1", "n2", "n3"], 3);
        using BackupNodes old = new(layout, TimeProvider.System),
            restored = new(layout, TimeProvider.System);
        var large = new RegisterValue(new byte[RegisterValue.MaxBytes], "");
        foreach (var disk in old.Disks.Values)
            disk.Open().Write([.. Closed, .. Enumerable.Range(0, 8).Select(i => Decided(new SlotKey("between", i).Key, large))], true);
        Apply(old.Disks["n1"].Open());
        await Task.WhenAll(old.StartAsync(), restored.StartAsync());

        var pages = new List<StorePage>();
        var backups = new ClusterBackups(
            RequestsTo(old, (node, path) => node != "n1" || path != Wire.FrozenPage || pages.Count == 0),
            old.Parts["n2"],
            TimeProvider.System
        );
        var backup = await old.BeginOnAllAsync(backups);
        do pages.Add(PageCodec.Decode(await backups.ReadAsync(backup.Id, pages.LastOrDefault()?.Upto, Token)));
        while (pages[^1].Upto is not null);

        Assert.DoesNotContain("n1", backup.Sources);
        Assert.Equal(
            KeysOf(Spared),
            pages.SelectMany(page => page.Registers).Select(row => row.Key).Where(key => !key.Value.Contains("between") && key != Identity)
        );
        Assert.All(pages, page => Assert.Equal(0, page.Generation));

        var restores = new ClusterRestores(RequestsTo(restored, (_, _) => true), restored.Parts["n2"], () => null, TimeProvider.System);
        var attempt = await restores.BeginAsync(backup.Id, FormatRange.V16, isDrill: false, Token);
        foreach (var page in pages)
            await restores.RestoreAsync(attempt.Id, page, Token);
        await restores.EndAsync(attempt.Id, Token);
        Assert.All(restored.Nodes.Values, node =>
            Assert.Equal(StateRecord.Cleared, node.Inspect(new SlotKey(Spared, 2).Key).Chosen!.Value)
        );
    }

    [Fact]
    public void A_recovery_has_the_new_life_without_the_floor_of_the_old_one()
    {
        using var files = new TempDirectory();
        var layout = new ClusterLayout(["n1", "n2", "n3", "n4", "n5"], 3);
        var written = Decided(new SlotKey(Purged, 0).Key, StateRecord.Whole(new byte[1])!);
        var directories = WriteStores(files, layout, store => store.Write([written], durable: true));

        using var left = new StoresLeft(directories);
        var keys = left.Read().SelectMany(page => page.Registers).Select(row => row.Key);
        Assert.Equal(KeysOf(Spared).Append(written.Key).Order(), keys);
        Assert.Equal((0, 1), (left.FloorOf(new SlotKey(Purged, 0)), left.FloorOf(new SlotKey(Spared, 0))));
    }

    /// <summary>Of three nodes, the two would be a majority, but the older store could not vote.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public async Task A_recovery_names_a_store_that_has_missed_two_purges(int nodes)
    {
        using var files = new TempDirectory();
        var layout = new ClusterLayout(Enumerable.Range(1, nodes).Select(number => $"n{number}"), 3);
        var directories = WriteStores(files, layout, store => new StorePurges(new AcceptorMemory(store)).Apply(2, PurgeList.Empty));

        var losses = (await new RecoverJob(directories, null, TimeProvider.System).WriteAsync(new MemoryStream(), Token)).Losses;

        Assert.Equal(["n2"], losses.WithoutStates);
        Assert.Contains("No grain state was taken from n2", losses.ToString(), StringComparison.Ordinal);
    }

    /// <summary>The data directories of n1, which has applied the purge and then does more, and of n2, which has missed it.</summary>
    private static string[] WriteStores(TempDirectory files, ClusterLayout layout, Action<RocksDbRegisterStore> afterPurge)
    {
        string[] directories = [Path.Combine(files.Path, "n1"), Path.Combine(files.Path, "n2")];
        foreach (var directory in directories)
        {
            var node = Path.GetFileName(directory);
            using var store = RocksDbRegisterStore.Open(Path.Combine(directory, "registers"), node);
            StoreOwner.Claim(store, node, layout);
            store.Write(Closed, durable: true);
            if (node != "n1")
                continue;
            Apply(store);
            afterPurge(store);
        }
        return directories;
    }

    private static NodeRequests RequestsTo(BackupNodes nodes, Func<string, string, bool> answers) =>
        new(
            "",
            (node, path, body, _) =>
                answers(node, path) ? Task.Run(() => nodes.Parts[node].AnswerAsync(path, body)) : throw new HttpRequestException("Down."),
            nodes.Parts["n2"],
            TimeProvider.System
        );

    private static void Apply(IRegisterStore store) => new StorePurges(new AcceptorMemory(store)).Apply(1, List);

    private static IEnumerable<RegisterKey> KeysOf(string log) => Closed.Select(row => row.Key).Where(key => PurgeList.LogOf(key) == log);

    private static Row Decided(RegisterKey key, RegisterValue value) =>
        new(key, AcceptorState.Initial with { Chosen = new Proposal(ProposalId.New(), value) });
}
