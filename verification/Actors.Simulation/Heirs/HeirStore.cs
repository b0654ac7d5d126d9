using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Testing;

namespace Actors.Simulation.Heirs;

/// <summary>One store of a running node, with its acceptors and its gate.</summary>
internal sealed class HeirStore
{
    private readonly string _node;
    private readonly ClusterLayout _first;

    /// <param name="node">The name of its node.</param>
    /// <param name="kind">See <see cref="StoreIds"/>.</param>
    /// <param name="disk">It loses what was not synced.</param>
    /// <param name="first">The initial layout of this kind.</param>
    /// <param name="present">The configuration that the node begins with.</param>
    public HeirStore(string node, string kind, MemoryDisk disk, ClusterLayout first, ClusterConfiguration present)
    {
        (_node, Kind, _first, Files) = (node, kind, first, disk.Open());
        (Layout, Succession) = (present.LayoutOf(kind, first), present.SuccessionOf(kind, first));
        Acceptors = new AcceptorEngine(Files, new StoreMark(Files.RaiseIncarnation(), Files.Sequence), present.Epoch, Awaited);
        Gate.Close("It is starting.");
    }

    public string Kind { get; }
    public IRegisterStore Files { get; }
    public AcceptorEngine Acceptors { get; }
    public VotingGate Gate { get; } = new();
    public ClusterLayout Layout { get; private set; }
    public Succession? Succession { get; private set; }
    public InheritanceRecord? Inherited => InheritanceRecord.Of(Files.Read);

    /// <summary>The registers that it has yet to inherit while it votes on the others; null if there are none.</summary>
    public Predicate<RegisterKey>? Awaited => Succession?.AwaitedBy(_node, Inherited);

    /// <summary>Whether it is an heir, and has not finished.</summary>
    public bool MustInherit =>
        Succession?.Inherits(_node) == true && !(Inherited is { IsWhole: true } noted && noted.Epoch == Layout.Epoch);

    public void Move(ClusterConfiguration next)
    {
        (Layout, Succession) = (next.LayoutOf(Kind, _first), next.SuccessionOf(Kind, _first));
        Acceptors.Move(_node, Layout, Awaited);
    }

    public AcceptorReply Answer(RegisterKey key, AcceptorMessage message) => Acceptors.Process([new(key, message)], default).Replies[0];
}
