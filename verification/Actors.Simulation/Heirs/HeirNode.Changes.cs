using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Simulation.Heirs;

// What it inherits, and what it deletes.
internal sealed partial class HeirNode
{
    private const int PageBytesMax = 1024;

    private long _inheritedIn = -1;

    private IEnumerable<bool> InheritDuringStart()
    {
        while (_engine is { } engine)
        {
            yield return true;
            if (!engine.MayInherit || Clustering.Awaited is null)
                continue;
            foreach (var step in While(() => _engine is not null, Inherit(Clustering)))
                yield return step;
            if (_engine is not null)
                world.Count("heirs during their start");
        }
    }

    private IEnumerable<bool> InheritShares()
    {
        while (true)
        {
            var (present, key) = (Present, NodeKeys.Inherited(Present.Epoch, Name));
            if (present.HeirsOf(Clustering.Layout).Contains(Name) && !present.Replaced.Contains(Name))
                foreach (
                    var step in While(() => Present == present, InheritAll().Concat(Call(key, IdentityProposal.Of(key, new(default, "")))))
                )
                    yield return step;
            _inheritedIn = present.Epoch;
            while (Present == present)
                yield return true;
        }
    }

    /// <summary>Ends when the node may say that it has finished.</summary>
    private IEnumerable<bool> InheritAll()
    {
        foreach (var step in _stores.Values.SelectMany(Inherit))
            yield return step;
        if (WantsRegisters || world.IsEarlier)
            yield break;
        var isNeeded = false;
        foreach (var step in Ask(history => history.IsNeededBy(Name), answer => isNeeded = answer))
            yield return step;
        if (!isNeeded || world.Makes(HeirSabotage.SettleWithoutStore))
        {
            world.OnFinishedWithoutRegisters(this);
            yield break;
        }
        world.OnStalled(this);
        while (true)
            yield return false;
    }

    private IEnumerable<bool> Inherit(HeirStore store)
    {
        if (!store.MustInherit)
            yield break;
        var (succession, epoch) = (store.Succession!, Present.Epoch);
        var sweep = new InheritanceSweep(succession, Name, store.Inherited);
        while (!sweep.IsOver && Present.Epoch == epoch)
        {
            var pages = new Dictionary<string, StorePage>();
            foreach (var source in succession.Sources.Select(world.Find))
                if (source == this || (world.Reaches(source) && source.GivesPages(store.Kind, epoch)))
                    pages[source.Name] = StoreGeneration.ReadPage(source.Find(store.Kind)!.Files, sweep.After, PageBytesMax);
            if (sweep.Take(pages) is { } step)
                store.Acceptors.Inheritance.Take(step);
            yield return true;
        }
    }

    private bool GivesPages(string kind, long epoch)
    {
        if (Present.Epoch != epoch || Find(kind) is not { } store || StoreCleanup.HasDeleted(store.Files.Read, epoch))
            return false;
        if (store.Gate.NotVotingReason is null)
            return true;
        if (kind != StoreIds.Clustering || !MayBeSource)
            return false;
        world.Count("sources during their start");
        return true;
    }

    private IEnumerable<bool> CleanUp()
    {
        var store = _stores[StoreIds.Registers];
        while (true)
        {
            yield return true;
            var present = Present;
            if (CleanupPass.Of(present, store.Kind, store.Layout, Name) is not { } pass)
                continue;
            var (proofs, isLacking) = (new List<Proposal?>(), false);
            foreach (
                var step in Read(pass.Proofs, proofs).Concat(Ask(history => history.NodesWithout().Count > 0, answer => isLacking = answer))
            )
                yield return step;
            if (proofs.Contains(null) || (isLacking && !world.IsEarlier && !world.Makes(HeirSabotage.DeleteWithoutStore)))
                continue;
            while (Present == present && pass.Next(store.Files, PageBytesMax) is { } step)
            {
                world.OnDeleting(this, step.Keys);
                store.Acceptors.Cleanup.Take(step);
                yield return true;
            }
            while (Present == present)
                yield return true;
        }
    }
}
