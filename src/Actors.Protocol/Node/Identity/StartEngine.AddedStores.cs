using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

// The stores that the node's first binding does not name.
internal sealed partial class StartEngine
{
    private readonly StoreHistory _history;
    private Func<IReadOnlyList<Proposal?>, StartStep>? _onRead;

    /// <summary>Reads the inheritance record of the store of the application's registers.</summary>
    public Func<InheritanceRecord?> Inherited { get; init; } = () => null;

    private IEnumerable<(string Name, StoreIds Store)> Added => _stores.Beyond(StoreIds.Decode(_binding!.Value));

    /// <summary>Continues with the winners of <see cref="StartStep.Read"/>, in the order of its keys; null for an undecided one.</summary>
    public StartStep OnRead(IReadOnlyList<Proposal?> winners) => Take(ref _onRead)(winners);

    /// <summary>The node records an added store before its first vote with it.</summary>
    private bool MayHaveVoted(string store) => _noted.Ids.ContainsKey(store);

    /// <summary>Before the start is registered: a store that has voted must be the same.</summary>
    private StartStep VerifyAdded() => BindAdded(new(Added.Where(added => MayHaveVoted(added.Name))), DecideStart);

    /// <summary>After the start is registered, because the check reads configurations. If starting nodes did not vote on these, nodes that
    /// add the store together would wait for each other.</summary>
    private StartStep AdmitAdded()
    {
        if (!Added.Any())
            return Open();
        _gate.Close("The node checks whether a store that was added later may vote.", key => KeySpace.KindOfAny(key) == KeyKind.Identity);
        return Added.Any(added => added.Name == StoreIds.Registers) ? CheckRegisters() : BindNew();
    }

    private StartStep CheckRegisters()
    {
        var hasVoted = MayHaveVoted(StoreIds.Registers);
        var missed = _history.MissedBy(_name, Inherited(), hasVoted);
        if (_history.TakeUnread() is [_, ..] keys)
        {
            _onRead = winners =>
            {
                _history.OnRead(keys, winners);
                return CheckRegisters();
            };
            return new StartStep.Read(keys);
        }
        return missed is { } epoch
            ? RefuseUnfilled(epoch)
            : Decide(NodeKeys.Since(_node, StoreIds.Registers), StoreHistory.Since(hasVoted ? null : _configuration.Epoch), _ => BindNew());
    }

    private StartStep BindNew() =>
        Added.Where(added => !MayHaveVoted(added.Name)).ToList() is [_, ..] unbound
            ? BindAdded(new(unbound), () => Note(NodeKeys.OwnStores(_node), Of(NodeKeys.OwnStores(_node), _stores.Encode()), Open))
            : Open();

    private StartStep BindAdded(Queue<(string Name, StoreIds Store)> added, Func<StartStep> then) =>
        added.TryDequeue(out var one)
            ? Decide(NodeKeys.AddedStore(_node, one.Name), one.Store.Encode(), winner =>
                one.Store.DifferenceTo(StoreIds.Decode(winner.Value)) is { } difference ? RefuseStores(difference) : BindAdded(added, then)
            )
            : then();

    private StartStep RefuseUnfilled(long epoch)
    {
        var reason =
            $"store '{StoreIds.Registers}' has not inherited its share: the node became an acceptor of more registers in epoch {epoch}, "
            + "and ran without that store. Its votes could change what was decided. Stop the node, delete both its stores, start it, and "
            + $"while all other nodes vote, let it inherit what they hold: {ReplaceCommand}";
        _gate.Close(reason);
        return new StartStep.Refuses(reason);
    }
}
