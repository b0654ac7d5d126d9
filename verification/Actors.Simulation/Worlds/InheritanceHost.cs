using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Purges;

namespace Actors.Simulation.Worlds;

/// <summary>What a node does around its <see cref="InheritanceSweep"/>: asks the others for pages, again and again, and has its store take
/// each step. Lives until its node crashes or moves on.</summary>
internal sealed class InheritanceHost
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20),
        Patience = TimeSpan.FromSeconds(3);

    private readonly World _world;
    private readonly SimulatedNode _node;
    private readonly SeededRandom _random;
    private InheritanceSweep _sweep;
    private int _asked;

    public InheritanceHost(World world, SimulatedNode node)
    {
        (_world, _node) = (world, node);
        _random = world.Plan.Stream($"inheritance {node.Name}/{node.Life}");
        _sweep = NewSweep();
        node.After(TimeSpan.Zero, Ask);
    }

    // Longer than a round trip of this world.
    private TimeSpan AskTimeout => TimeSpan.FromMilliseconds(Math.Max(50, 4 * _world.Plan.Latency.TotalMilliseconds));

    // Each epoch leaves some rows, and a move to zones has many.
    private int PageRowsMax => _world.Plan.Zones is null ? 4 : 40;

    private int PartRowsMax => _world.Plan.Zones is null ? 3 : 10;

    private bool IsOver => _node.Inheriting != this;

    private InheritanceSweep NewSweep() =>
        _world.Boundary.Sweep(_node.Present.Succession!, _node.Name, InheritanceRecord.Of(_node.Store.Read));

    private void Ask()
    {
        if (IsOver)
            return;
        // It crashed after the last step.
        if (_sweep.IsOver)
        {
            Bind();
            return;
        }
        var (round, after, size) = (++_asked, _sweep.After, 1 + _random.Next(PageRowsMax));
        var pages = new Dictionary<string, StorePage>();
        var sources = _node.Present.Succession!.Sources;
        // With zones, few sources may be enough, and which ones matters.
        var takesFirst = _world.Plan.Zones is not null;
        if (sources.Contains(_node.Name))
        {
            if (ReadOwnPage(after, size) is not { } own)
            {
                _node.After(Pause, Ask);
                return;
            }
            pages[_node.Name] = own;
        }
        foreach (var name in sources.Where(name => name != _node.Name))
            _world.Ask(_node, name, other =>
                GivesPages(other) && ReadPage(other, after, size) is { } page ? () => OnPage(name, page) : null
            );
        _node.After(AskTimeout, End);

        void OnPage(string name, StorePage page)
        {
            if (round != _asked)
                return;
            pages[name] = page;
            if (pages.Count == sources.Count || (takesFirst && _sweep.IsEnough(pages.Keys)))
                End();
        }

        void End()
        {
            if (round != _asked || IsOver)
                return;
            _asked++;
            try
            {
                if (pages.Values.DistinctBy(page => page.Generation).Count() > 1)
                    _world.Count("heirs during a purge");
                if (_sweep.Take(_world.Boundary.OnPages(PageUse.Inheritance, pages)) is { } step)
                    Store(step);
                else
                    _node.After(Pause, Ask);
            }
            catch (InvariantException exception)
            {
                _world.Report("Invariant", exception.Message);
            }
        }
    }

    /// <summary>Called on the other node: one that has not moved could still vote in the epoch before, and one that does not vote lacks
    /// something.</summary>
    private bool GivesPages(SimulatedNode other) =>
        _world.Boundary.GivesPages(other.Present.Epoch == _node.Present.Epoch)
        && _world.Boundary.IsSource(other, _world.Changes.MayVote(other) && other.NotVotingReason is null);

    private StorePage? ReadPage(SimulatedNode other, RegisterKey? after, int size)
    {
        if (other.Present != _node.Present)
            _world.Report(
                "Epoch",
                $"{_node.Name} inherits in epoch {_node.Present.Epoch} from {other.Name}, which is in epoch {other.Present.Epoch}"
            );
        try
        {
            var page = StoreGeneration.ReadPage(other.Disk, after, size);
            foreach (var (key, state) in page.Registers)
                _world.Changes.OnShown(other, other.Present.Epoch, key, state.Accepted);
            return _world.Plan.Zones is null ? page : _node.Present.Succession!.PageFor(_node.Name, page);
        }
        catch (StoreException)
        {
            ReadBack(other.Disk);
            return null;
        }
    }

    private StorePage? ReadOwnPage(RegisterKey? after, int size)
    {
        try
        {
            var page = StoreGeneration.ReadPage(_node.Disk, after, size);
            if (_node.Present.Succession!.IsNarrowing)
                foreach (var (key, state) in page.Registers)
                    _world.Changes.OnShown(_node, _node.Present.Epoch, key, state.Accepted);
            return page;
        }
        catch (StoreException)
        {
            _node.Acceptors!.Look(default);
            return null;
        }
    }

    /// <summary>Its last write failed, and no other may have a request for it.</summary>
    private static void ReadBack(SimulatedDisk disk)
    {
        try
        {
            disk.Reopen();
        }
        catch (StoreException)
        {
            // The next page is another try.
        }
    }

    private void Store(InheritanceStep step)
    {
        var isStored = step.InParts(1 + _random.Next(PartRowsMax))
            .All(part => !IsOver && _node.Acceptors!.Inherit(_world.Boundary.OnInherit(_node, part)));
        if (IsOver)
            return;
        if (!isStored)
            _node.After(Pause, BeginAgain);
        else if (!step.Record.IsWhole)
            Ask();
        else
            Bind();
    }

    /// <summary>The store has everything: it votes if the register of its place names it, and no other one that was there before.</summary>
    private void Bind()
    {
        if (IsOver)
            return;
        if (!_world.Changes.IsTaken(_node))
        {
            var key = _node.Present.BindingOf(_node.Name);
            Decide(key, IdentityProposal.Of(key, _node.Stores.Encode()), winner =>
                _world.Changes.OnBound(_node, StoreIds.Decode(winner.Value))
            );
            return;
        }
        _world.Changes.OnInherited(_node);
        if (_world.Changes.MustProve(_node))
        {
            var key = NodeKeys.Inherited(_node.Present.Epoch, _node.Name);
            Decide(key, IdentityProposal.Of(key, new RegisterValue(default, "")), _ => _world.Changes.OnProven(_node));
        }
    }

    /// <summary>Tries until it is decided.</summary>
    private void Decide(RegisterKey key, Proposal own, Action<Proposal> then)
    {
        if (IsOver)
            return;
        _world.Monitor.OnProposed(key, own);
        _node.ForIdentity!.Propose(
            new Asked(outcome =>
            {
                if (IsOver)
                    return;
                if (outcome.Proposal is { } winner)
                {
                    _world.Monitor.OnLearned(key, winner);
                    then(winner);
                }
                else
                    _node.After(Pause, () => Decide(key, own, then));
            }),
            key,
            own,
            Patience
        );
    }

    /// <summary>It is unknown what was stored. Only the disk can tell, once it was read back.</summary>
    private void BeginAgain()
    {
        if (IsOver)
            return;
        var isOpen = _node.Acceptors!.Look(default) is not null;
        if (IsOver)
            return;
        if (!isOpen)
        {
            _node.After(Pause, BeginAgain);
            return;
        }
        _sweep = NewSweep();
        Ask();
    }
}
