using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb;

namespace Actors.Server.Tests;

/// <summary>Of six nodes, those of the third zone are lost. The rest is refused only if it can still decide a change.</summary>
public sealed class StoresLeftTests : IDisposable
{
    private static readonly Dictionary<string, string> Zones = Enumerable.Range(0, 6).ToDictionary(i => $"n{i + 1}", i => $"z{i / 2}");

    private readonly TempDirectory _files = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Two_zones_have_everything(bool isOneNew) =>
        Assert.Contains("have everything", Assert.Throws<BackupException>(() => Open(null, isOneNew, hasVoted: true)).Message);

    [Theory]
    [InlineData(3, false)]
    [InlineData(null, true)]
    public void They_are_too_few_while_acceptors_leave_or_a_new_store_waits_for_its_binding(int? remaining, bool isOneNew)
    {
        using var left = Open(remaining, isOneNew, hasVoted: false);
        Assert.Equal(["n1", "n2", "n3", "n4"], left.Nodes);
    }

    public void Dispose() => _files.Dispose();

    private StoresLeft Open(int? remaining, bool isOneNew, bool hasVoted)
    {
        var layout = new ClusterLayout(Zones.Keys, 5, epoch: 9, FormatRange.V16, remaining, Zones);
        var inherited = InheritanceRecord.Begin(layout.Epoch, since: null) with { HasRegisters = true, IsWhole = true };
        foreach (var node in layout.Nodes.Take(4))
        {
            using var store = RocksDbRegisterStore.Open(Path.Combine(_files.Path, node, "registers"), node);
            StoreOwner.Claim(store, node, layout);
            if (isOneNew && node == "n1")
                store.Note(NodeKeys.OwnInheritance, AcceptorState.Initial with { Chosen = inherited.ToProposal() });
            if (hasVoted)
                store.Write([new(new RegisterKey("x"), AcceptorState.Initial with { Promised = Ballot.Owner })], durable: true);
        }
        return new StoresLeft(layout.Nodes.Take(4).Select(node => Path.Combine(_files.Path, node)));
    }
}
