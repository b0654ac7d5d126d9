using System.Text;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb;
using Recovery = Actors.Operations.Recovery;

namespace Actors.Server.Tests;

/// <summary>Each state has a floor and one slot. A recovery adds one register, its report.</summary>
public sealed class DamagedRecoveryTests : IDisposable
{
    private const int States = 500;

    private static readonly string[] Three = ["n1", "n2", "n3"];
    private static readonly Proposal State = new(ProposalId.New(), StateRecord.Whole(new byte[1])!);

    private readonly TempDirectory _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task States_that_only_a_damaged_store_has_come_back()
    {
        Write("n1", Three, "old");
        Write("n2", Three, "old", "recent");
        Damage("n2", "log/grains/d/s/old2");
        var (backup, losses) = await RecoverAsync("n1", "n2");
        Assert.Equal((4 * States) + 1, backup.Registers);
        var range = Assert.Single(losses.DamagedRanges);
        Assert.All([range.First, range.Last], bound => Assert.StartsWith("log/grains/d/s/old", bound));
        Assert.Contains($"- n2, from '{range.First}' to '{range.Last}'", losses.ToString());
        Assert.Matches("only n3 had.* 1 damaged key range of n2", string.Join(' ', losses.Missing()));
        Assert.DoesNotContain("grains/", Encoding.UTF8.GetString(losses.ToRegister().Value.Chosen!.Value.Bytes.Span));
    }

    [Fact]
    public async Task A_single_node_with_lost_floors_gives_each_state_once()
    {
        Write("n1", ["n1"], "old");
        Damage("n1", "log-floor/");
        Assert.Equal((2 * States) + 1, (await RecoverAsync("n1")).Backup.Registers);
    }

    [Fact]
    public async Task A_store_that_has_lost_its_owner_is_known_by_the_membership()
    {
        Write("n1", Three, "old");
        Damage("n1", NodeKeys.Owner.Value);
        var (backup, losses) = await RecoverAsync("n1");
        Assert.Equal(["n2", "n3"], losses.Lost);
        Assert.InRange(backup.Registers, (2 * States) - 100, (2 * States) + 1);
    }

    [Fact]
    public async Task A_node_whose_membership_is_damaged_is_not_told_to_start()
    {
        Write("n1", ["n1"], "old");
        Damage("n1", NodeKeys.Owner.Value, "cluster");
        var losses = (await RecoverAsync("n1")).Losses;
        Assert.Equal(["n1"], losses.Damaged);
        Assert.Empty(losses.DamagedRanges);
        Assert.Empty(losses.Missing());
    }

    [Fact]
    public async Task An_undamaged_majority_is_still_refused()
    {
        Array.ForEach(Three, node => Write(node, Three, "old"));
        Damage("n3", "log-floor/");
        Assert.StartsWith("n1 and n2 have everything", (await Assert.ThrowsAsync<BackupException>(() => RecoverAsync(Three))).Message);
    }

    private Task<Recovery> RecoverAsync(params string[] nodes) =>
        BackupFiles.RecoverAsync(
            new MemoryStream(),
            [.. nodes.Select(node => Path.Combine(_files.Path, node))],
            null,
            TestContext.Current.CancellationToken
        );

    private void Damage(string node, string key, string store = "registers")
    {
        var table = Files.With(Path.Combine(_files.Path, node, store), key).Single(file => Path.GetExtension(file) == ".sst");
        Files.FlipBit(table, File.ReadAllBytes(table).AsSpan().IndexOf(Encoding.UTF8.GetBytes(key)));
    }

    private void Write(string node, string[] nodes, params string[] groups)
    {
        foreach (var name in (string[])["cluster", "registers"])
        {
            using var store = RocksDbRegisterStore.Open(Path.Combine(_files.Path, node, name), node, new() { Compress = false });
            StoreOwner.Claim(store, node, new ClusterLayout(nodes, nodes.Length));
            var slots =
                from prefix in groups
                from number in Enumerable.Range(0, States)
                select new SlotKey($"grains/d/s/{prefix}{number}", 100);
            foreach (var slot in name == "registers" ? slots : [])
                store.Write(
                    [new(slot.FloorKey, TrimmedSlot.FloorState(slot)), new(slot.Key, AcceptorState.Initial with { Chosen = State })],
                    durable: false
                );
            store.Reopen();
        }
    }
}
