using Actors.Protocol.Node.Identity;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Heirs;

/// <summary>People who change the cluster, deploy nodes with the wrong stores, and lose disks. At most one node is weak at a time, except
/// while the whole cluster adds the registers: with two, registers could be lost for good, and the world would never heal.</summary>
internal sealed class HeirOperator(HeirWorld world, SeededRandom random)
{
    /// <summary>Where all nodes are. Nothing uses it.</summary>
    public const string Address = "there:1";

    /// <summary>The format to which the nodes of 0.5 move.</summary>
    private const int LastFormatOfEarlier = 10;

    private HeirNode? _lost;

    /// <summary>Whether a node has been heir to registers while it ran without their store. Only then may a store be refused.</summary>
    private bool _hasErred;

    /// <summary>Whether the nodes are meant to have the store of the registers.</summary>
    public bool UsesRegisters { get; set; }

    private ClusterConfiguration Latest => world.Latest;

    private List<HeirNode> Weak => [.. world.Members.Where(IsWeak)];

    /// <summary>Does something that may go wrong.</summary>
    public void Act()
    {
        var (node, weak) = (random.Pick(world.Members), Weak);
        switch (random.Next(12))
        {
            case < 6 when _lost is null && weak is [] or [{ Votes: true, WantsRegisters: false }]:
                Change(node, weak.Count > 0);
                break;
            case 6 or 7 when !world.Nodes.Where(world.Runs).Any(IsWeak):
                Lose(node);
                break;
            case 8 when UsesRegisters && weak.Count == 0 && node.HasVoted.Registers:
                node.Configure(wantsRegisters: false);
                world.Count("stores dropped");
                break;
            case 9 when !UsesRegisters && !world.IsEarlier && Latest.Epoch > 2 && weak.Count == 0 && AllHaveHeard():
                UsesRegisters = true;
                world.Count("clusters that add registers later");
                break;
            default:
                Mend(node, errs: random.Chance(0.3));
                break;
        }
    }

    /// <summary>Does what the messages of a node say, or takes a step for which the cluster needs no operator.</summary>
    /// <param name="node">The node.</param>
    /// <param name="errs">Whether a replacement gets the wrong stores.</param>
    public void Mend(HeirNode node, bool errs = false)
    {
        if (_lost is { } lost)
            Replace(lost, errs);
        var refusal = node.WantsRegisters && _lost is null && node.Present.Epoch == Latest.Epoch ? node.Refusal : null;
        // Its store may be refused. Together with a new node that is not bound yet, that could leave registers without a quorum.
        var mayAdd = !world.IsEarlier && world.Members.All(other => other == node || other.HasVoted.Clustering);
        if (UsesRegisters && !node.WantsRegisters && (mayAdd || node.HasVoted.Registers))
            node.Configure(wantsRegisters: true);
        else if (refusal is not null && !_hasErred)
            world.Report("Progress", $"{node.Name} does not vote, although it has missed nothing: {refusal}");
        else if (refusal is not null)
            Lose(node);
        else if (Weak.Count <= 1 && world.Members.All(member => member.HasInherited && member.Present.Epoch == Latest.Epoch))
            TakeStep(node);
    }

    /// <summary>Whether nothing is left to mend.</summary>
    public bool IsDone() =>
        Weak.Count == 0
        && !world.MustStep(Latest)
        && NextStep() is null
        && world.Members.All(member => member.HasInherited && member.Present.Epoch == Latest.Epoch);

    private bool IsWeak(HeirNode node) =>
        node == _lost || !node.HasVoted.Clustering || (UsesRegisters && !(node.WantsRegisters && node.HasVoted.Registers));

    private bool AllHaveHeard() => world.Members.All(member => member.Present.Epoch == Latest.Epoch);

    private void Lose(HeirNode node)
    {
        node.Wipe();
        _lost = node;
        world.Count("disks lost");
    }

    private void TakeStep(HeirNode driver)
    {
        if (NextStep() is { } next)
            Decide(driver, next, "steps");
    }

    private ClusterConfiguration? NextStep() =>
        world.MustStep(Latest) ? null
        : Latest.Members is { Remaining: { } remaining } members ? Latest.With(members, remaining)
        : Latest.Members?.PlannedZones is not null ? Latest.NextZone()
        : Latest.Format < LastFormatOfEarlier ? Latest.In(LastFormatOfEarlier)
        : null;

    private void Replace(HeirNode lost, bool errs)
    {
        var driver = random.Pick(world.Members);
        if (!IsSettled(driver, lost.Name))
            return;
        if (lost.WantsRegisters != (UsesRegisters && !errs))
            lost.Configure(!lost.WantsRegisters);
        if (Admits(lost) && Decide(driver, Latest.Replacing(lost.Name), "nodes replaced"))
            _lost = null;
    }

    private void Change(HeirNode driver, bool isOneWeak)
    {
        if (world.MustStep(Latest) || NextStep() is not null || !IsSettled(driver))
            return;
        if (!world.IsEarlier && random.Chance(0.5) && KindsOfVoters().ProblemOfOthers([]) is not null)
            return;
        var members = driver.Members;
        var zones = members.Nodes.Keys.Order(StringComparer.Ordinal).Index().ToDictionary(node => node.Item, node => $"z{node.Index % 3}");
        var (next, what) = random.Next(6) switch
        {
            < 2 => (Add(members, isOneWeak), "nodes added"),
            < 4 => (Latest.Removing(members, random.Pick(world.Members).Name), "nodes removed"),
            4 => (Latest.With(members, members.Acceptors.Values.Min() == 3 ? 5 : 3), "changes of acceptors"),
            _ => (members.ProblemOf(zones) is null && !members.HasZones(zones) ? Latest.Planning(members, zones) : null, "moves to zones"),
        };
        if (next is { Members: { } after } && after.Problem() is null)
            Decide(driver, next, what);
    }

    private ClusterConfiguration? Add(ClusterMembers members, bool isOneWeak)
    {
        if (world.Nodes.FirstOrDefault(node => !world.Runs(node)) is not { } newcomer)
            return null;
        newcomer.Wipe();
        newcomer.Configure(UsesRegisters && (isOneWeak || random.Chance(0.4)));
        var zone = members.Zones is null ? null : $"z{random.Next(3)}";
        return Admits(newcomer) ? Latest.Adding(members, newcomer.Name, Address, zone) : null;
    }

    /// <summary>A node of 0.5 checks nothing, and the settings of an heir may change after the check.</summary>
    private bool Admits(HeirNode heir)
    {
        if (world.IsEarlier || random.Chance(0.3))
            return true;
        var voters = world.Members.Count(node => node.Votes && node.WantsRegisters);
        heir.IsChecked = world.Makes(HeirSabotage.AcceptAnyStores) || KindsOfVoters().ProblemOfHeir(heir.Name, heir.Kinds) is null;
        if (!heir.IsChecked)
            world.Count("nodes refused");
        return heir.IsChecked && (voters > 0 || !UsesRegisters);
    }

    private StoreKinds KindsOfVoters() => new(world.Members.Where(node => node.Votes).ToDictionary(node => node.Name, node => node.Kinds));

    private bool IsSettled(HeirNode driver, params string[] replaced) =>
        driver.Votes
        && driver.Present.Epoch == Latest.Epoch
        && Latest
            .ProofsOf(Latest.HeirsOf(driver.Clustering.Layout), replaced)
            .All(proof => world.TryCall(driver, StoreIds.Clustering, proof.Key, null, out var shown) && shown is not null);

    private bool Decide(HeirNode driver, ClusterConfiguration next, string what)
    {
        if (!world.TryDecide(driver, next))
            return false;
        driver.Tell($"{what}: epoch {next.Epoch} has {string.Join(' ', world.Members.Select(node => Latest.BoundNameOf(node.Name)))}");
        world.Count(what);
        _hasErred |= UsesRegisters && world.Members.Any(node => !node.WantsRegisters);
        return true;
    }
}
