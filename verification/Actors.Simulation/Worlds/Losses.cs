namespace Actors.Simulation.Worlds;

/// <summary>Disks are lost for good, alone or with their zone. An operator puts in an empty one and has the node replaced, through one node
/// or through two at once. No more stores are lost at a time than the others can do without.</summary>
internal sealed class Losses(World world, SeededRandom random)
{
    private readonly Dictionary<SimulatedNode, DiskImage> _lost = [],
        _putAside = [];
    private int _left = world.Plan.Replacements;

    private Changes Changes => world.Changes;
    private Configuration Latest => Changes.Latest;

    public void Begin()
    {
        if (_left <= 0)
            return;
        world.Events.After(random.Spread(TimeSpan.FromMilliseconds(5), world.Plan.FaultsEnd / 2), () =>
        {
            if (world.Healed)
                return;
            var node = random.Pick(world.Nodes);
            if (_left > 0 && MayLose(node))
                Lose(node);
            Begin();
        });
    }

    /// <summary>The acceptors of a node have answered. Now and then it is the last thing that their disk has done: what only it could tell
    /// is what matters.</summary>
    public void OnAnswered(SimulatedNode node)
    {
        if (_left > 0 && !world.Healed && random.Chance(0.05) && MayLose(node))
            Lose(node);
    }

    /// <summary>A node is about to start. A disk that was thought to be lost turns up, and an operator puts it in again. At some later
    /// start people notice.</summary>
    public void OnStart(SimulatedNode node)
    {
        if (_putAside.ContainsKey(node) && !world.Healed && random.Chance(0.5))
            return;
        if (_putAside.Remove(node, out var present))
        {
            // No operator has had the node replaced: it goes on as if nothing had happened.
            if (Changes.IsBound(node, Latest))
            {
                _lost.Remove(node);
                return;
            }
            _lost[node] = node.Disk.Backup();
            PutIn(node, present);
        }
        else if (_lost.TryGetValue(node, out var lost) && MayLose(node) && world.Gate.Happens(Fault.ReturningDisk))
        {
            _putAside[node] = node.Disk.Backup();
            PutIn(node, lost);
            world.Trace?.Add(world.Now, node.Index, "gets its old disk back");
        }
    }

    /// <summary>People look at what they have done.</summary>
    public void Heal()
    {
        foreach (var node in _putAside.Keys.ToArray())
            node.Crash("is stopped: it has its old disk");
    }

    /// <summary>
    /// Whether one node, or those of one decided zone, may lose their disks. What only lost stores hold is gone, so the others must have a
    /// quorum of each register. While a change is not settled, no other node may have lost its store: each would have to inherit first.
    /// </summary>
    public bool MayLose(params IReadOnlyList<SimulatedNode> nodes) =>
        !Changes.Configurations.IsDeciding
        && nodes.All(node => Latest.Has(node.Index))
        && IsCoveredWithout(nodes, Latest)
        && (Changes.IsSettled(Latest) || (IsCoveredWithout(nodes, Latest.Before!) && Changes.IsComplete(except: nodes)));

    public void Lose(SimulatedNode node)
    {
        _left--;
        node.Crash("its disk is lost");
        _putAside.Remove(node);
        _lost[node] = node.Disk.Backup();
        PutIn(node, node.Disk.NewImage());
        world.Events.After(random.Spread(TimeSpan.FromMilliseconds(1), TimeSpan.FromMilliseconds(500)), () => Replace(node));
    }

    /// <summary>A node is added or removed, so no earlier disk of it turns up any more.</summary>
    public void Discard(SimulatedNode node)
    {
        _lost.Remove(node);
        _putAside.Remove(node);
    }

    /// <summary>Gives a node an empty disk, if its present one has ever voted.</summary>
    public void Renew(SimulatedNode node)
    {
        if (!Changes.WasBound(node))
            return;
        node.Crash("gets an empty disk");
        PutIn(node, node.Disk.NewImage());
    }

    private bool IsCoveredWithout(IReadOnlyList<SimulatedNode> lost, Configuration configuration) =>
        configuration.Layout.Covers(
            from node in world.Nodes.Except(lost)
            let isBound = Changes.IsBound(node, configuration)
            where world.Boundary.IsSettled(isBound || Changes.IsBeingReplaced(node), isBound)
            select node.Name
        );

    private void PutIn(SimulatedNode node, DiskImage image)
    {
        Changes.OnLeave(node);
        node.Disk.Restore(image);
        node.Told = 0;
    }

    /// <summary>An operator looks after a node that has lost its disk: has it replaced, again and again until that is done.</summary>
    private void Replace(SimulatedNode node)
    {
        // It was removed instead.
        if (!Latest.Has(node.Index))
            return;
        // The old disk may be in it, and have been replaced meanwhile.
        if (IsLost(node, Latest))
            Renew(node);
        for (var drivers = random.Chance(0.3) ? 2 : 1; drivers > 0; drivers--)
            if (!Changes.IsBound(node, Latest) && random.Pick(world.Nodes) is { Up: true } driver)
                Drive(driver, node);
        world.Events.After(random.Spread(TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(1)), () => Replace(node));
    }

    private bool IsLost(SimulatedNode node, Configuration configuration) =>
        !Changes.IsBound(node, configuration) && !_putAside.ContainsKey(node);

    /// <summary>What a node does that was asked to have another one replaced. It may crash between any two steps.</summary>
    private void Drive(SimulatedNode driver, SimulatedNode node)
    {
        var present = driver.Present;
        if (!present.Has(node.Index) || !IsLost(node, present))
            return;
        var heirs = world.Nodes.Where(other => IsLost(other, present) && Changes.IsUnproven(other, present)).Select(other => other.Name);
        string[] names = [node.Name, .. present.Decided.ReplacedWith(node.Name, heirs)];
        SimulatedNode[] replaced = [.. names.Select(name => world.Find(name)!)];
        if (Changes.Shows(present, replaced))
            Changes.Configurations.WhenSettled(driver, names, () =>
            {
                // An operator who has found the old disk meanwhile has said so.
                if (replaced.Any(other => Changes.IsBound(other, present)))
                    return;
                var epoch = present.Epoch + 1;
                world.Trace?.Add(world.Now, driver.Index, $"has {string.Join(" and ", names)} replaced in epoch {epoch}, or another one");
                Changes.Configurations.Decide(driver, present.Decided.Replacing(names));
            });
    }
}
