using Actors.Protocol.Node.Identity;

namespace Actors.Simulation.Worlds;

/// <summary>Operators add and remove nodes, give registers more or fewer acceptors, and move nodes to other zones.</summary>
internal sealed class Moves(World world, SeededRandom random)
{
    private int _left = world.Plan.Moves;

    /// <summary>Whether a change has further steps, or may be decided although no node has learned it yet.</summary>
    public bool AreUnderWay => Latest.Decided.Members is { Remaining: not null } or { PlannedZones: not null } || Configurations.IsDeciding;

    private Changes Changes => world.Changes;
    private Configurations Configurations => Changes.Configurations;
    private Configuration Latest => Changes.Latest;

    public void Begin()
    {
        PlanMove();
        if (world.Plan.Zones is not null)
            PlanStep();
    }

    private void PlanMove()
    {
        if (_left == 0 && !AreUnderWay)
            return;
        world.Events.After(random.Spread(TimeSpan.FromMilliseconds(5), world.Plan.FaultsEnd / 2), () =>
        {
            if (world.Healed)
                return;
            WhenSettled(Move);
            PlanMove();
        });
    }

    /// <summary>Nodes take the further steps of a change by themselves, also after the healing.</summary>
    private void PlanStep() => world.Events.After(random.Spread(TimeSpan.FromMilliseconds(5), TimeSpan.FromMilliseconds(100)), () =>
        {
            if (AreUnderWay)
                WhenSettled(Step);
            PlanStep();
        });

    private void WhenSettled(Action<SimulatedNode, ClusterConfiguration, ClusterMembers> change)
    {
        var (driver, latest) = (random.Pick(world.Nodes), Latest);
        if (driver.Up && driver.Present == latest && latest.Has(driver.Index) && Changes.IsComplete() && Changes.Shows(latest))
            Configurations.WhenSettled(driver, [], () =>
            {
                if (Latest == latest && Changes.IsComplete())
                    change(driver, latest.Decided, Configurations.MembersOf(latest));
            });
    }

    private void Step(SimulatedNode driver, ClusterConfiguration present, ClusterMembers members)
    {
        if (members.PlannedZones is not null)
            Decide(driver, present.NextZone(), "a node take its zone");
        else if (members.Remaining is { } remaining)
            Decide(driver, present.With(members, remaining), $"registers get {remaining} acceptors");
        else if (world.Healed)
            Decide(driver, present.In(present.Format), "an open decision finished");
    }

    private void Move(SimulatedNode driver, ClusterConfiguration present, ClusterMembers members)
    {
        if (members is { Remaining: not null } or { PlannedZones: not null })
        {
            Step(driver, present, members);
            return;
        }
        _left = Math.Max(0, _left - 1);
        if (world.Plan.Zones?.DrawMove(members, random) is { } zones)
            Decide(driver, present.Planning(members, zones), $"the zones become {string.Join(' ', zones.Values)}");
        else if (DrawAcceptors(Latest.Layout) is { } acceptors && members.With(acceptors).Problem() is null)
            Decide(driver, present.With(members, acceptors), $"registers get {acceptors} acceptors");
        else
            AddOrRemove(driver, present, members);
    }

    private void AddOrRemove(SimulatedNode driver, ClusterConfiguration present, ClusterMembers members)
    {
        var outside = world.Nodes.Where(node => !Latest.Has(node.Index)).ToList();
        var removes = outside.Count == 0 || (members.Nodes.Count > Latest.Layout.Quorums.Acceptors && random.Chance(0.5));
        var node = removes ? random.Pick([.. world.Nodes.Except(outside)]) : outside[0];
        var zone = members.Zones is null ? null : world.Plan.Zones!.Settings[node.Name];
        var next = removes ? present.Removing(members, node.Name) : present.Adding(members, node.Name, Configurations.Address, zone);
        if (next.Members!.Problem() is not null)
            return;
        if (!removes)
            Changes.Losses.Renew(node);
        Changes.Losses.Discard(node);
        Decide(driver, next, $"{node.Name} {(removes ? "removed" : "added")}");
    }

    /// <summary>Now and then another number of acceptors for each register; null for the present one.</summary>
    private int? DrawAcceptors(ClusterLayout layout) =>
        layout.Nodes.Count < 5 || !random.Chance(0.4) ? null
        : layout.Quorums.Acceptors == 3 ? 5
        : 3;

    private void Decide(SimulatedNode driver, ClusterConfiguration next, string what)
    {
        world.Statistics.Moved++;
        world.Trace?.Add(world.Now, driver.Index, $"has {what} in epoch {next.Epoch}");
        Configurations.Decide(driver, next);
    }
}
