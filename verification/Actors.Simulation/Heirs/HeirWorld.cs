using System.Text;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Heirs;

/// <summary>
/// Nodes with one or two kinds of stores, which crash and prove their starts while the cluster changes. In some worlds 0.5, whose changes
/// compare no kinds, writes the stores first. Then all nodes stop, and today's nodes step to the present format. No register gets two
/// values or reads as undecided again; nothing is settled or deleted before each kind is inherited; and after the healing all nodes vote.
/// </summary>
/// <remarks>A call is one step, whose messages may be lost. Late messages, marks of stores and a power loss during a start are
/// left to <see cref="World"/>.</remarks>
internal sealed class HeirWorld
{
    private const int Steps = 3_000,
        HealingStepsMax = 20_000,
        StepsPerKey = 30;

    private readonly HeirSabotage? _sabotage;
    private readonly HeirOperator _operator;
    private readonly AgreementChecker _agreement = new(QuorumSystem.Of(3));
    private readonly Dictionary<RegisterKey, long> _decidedIn = [];
    private readonly int _upgradeAt;
    private double _loss;
    private int _step;
    private long _calls;

    public HeirWorld(long seed, HeirSabotage? sabotage = null, bool traced = false)
    {
        (Seed, _sabotage, Random) = (seed, sabotage, new SeededRandom(seed, "heirs"));
        Nodes = [.. Enumerable.Range(0, 6).Select(number => new HeirNode(this, number))];
        Trace = traced ? new Trace(Nodes.Count, 0) : null;
        Members = [.. Nodes.Take(Random.Chance(0.7) ? 3 : 5)];
        Identity = ClusterIdentity.New("heirs", Members.Select(node => node.Name));
        (_loss, _upgradeAt) = (0.3 * Random.NextDouble(), Random.Chance(0.5) ? 0 : Random.Next(Steps));
        _operator = new HeirOperator(this, Random) { UsesRegisters = Random.Chance(0.75) };
        // A founder may begin with clustering alone.
        foreach (var node in Members.Skip(Random.Chance(0.2) ? 1 : 0))
            node.Configure(_operator.UsesRegisters);
    }

    public long Seed { get; }
    public SeededRandom Random { get; }
    public Trace? Trace { get; }
    public ClusterIdentity Identity { get; }
    public IReadOnlyList<HeirNode> Nodes { get; }
    public ClusterConfiguration Latest { get; private set; } = ClusterConfiguration.First;

    /// <summary>The nodes of the latest configuration.</summary>
    public IReadOnlyList<HeirNode> Members { get; private set; }

    /// <summary>Whether the nodes change, settle and delete as those of 0.5 do.</summary>
    public bool IsEarlier => _step < _upgradeAt;

    /// <summary>How often each kind of event has happened, to show that the worlds cover it.</summary>
    public Dictionary<string, long> Counts { get; } = [];

    /// <summary>The first violation; null if there is none.</summary>
    public Violation? Violation { get; private set; }

    private TimeSpan Now => TimeSpan.FromMilliseconds(_step);

    public HeirWorld Run()
    {
        for (; _step < Steps && Violation is null; _step++)
            Act(Random.Pick(Nodes));
        for (_loss = 0; Violation is null && !_operator.IsDone(); _step++)
            Heal(Random.Pick(Nodes));
        foreach (var key in _decidedIn.Keys.ToList())
            if (Violation is null && !Use(Members[0], key, null))
                Report("Progress", $"{key} cannot be read");
        return this;
    }

    public bool Makes(HeirSabotage mistake) => _sabotage == mistake;

    /// <summary>Whether the nodes serve nothing in a configuration, because an earlier release has left it.</summary>
    public bool MustStep(ClusterConfiguration configuration) => !IsEarlier && configuration.IsOutdated;

    public HeirNode Find(string name) => Nodes.First(node => node.Name == name);

    public ClusterLayout FirstLayoutOf(string kind) => kind == StoreIds.Clustering ? Identity.ToLayout() : new(Identity.Nodes, 3);

    /// <summary>Whether people run a node. A removed one runs until the next change.</summary>
    public bool Runs(HeirNode node) => Members.Contains(node) || Latest.Before?.Nodes.ContainsKey(node.Name) == true;

    /// <summary>Whether a message gets to a node, and its answer back.</summary>
    public bool Reaches(HeirNode node) => node.Up && !Random.Chance(_loss);

    /// <summary>A node proposes, or reads if there is no proposal.</summary>
    /// <returns>Whether there is an outcome. If not, acceptors may have voted all the same.</returns>
    public bool TryCall(HeirNode caller, string kind, RegisterKey key, Proposal? own, out Proposal? winner)
    {
        var layout = caller.Find(kind)!.Layout;
        var proposer = new Proposer(layout.Quorums, new ProposerId(caller.Name, 1, ++_calls), own);
        var (step, voters) = (proposer.Begin(fast: false), VotersOf(layout, kind, key));
        for (var phases = 0; phases < 6 && step is { Decided: null, Undecided: false }; phases++)
        {
            var message = step.Send ?? proposer.BeginRound().Send!;
            step = ProposerStep.Wait;
            foreach (var (index, store) in voters.Where(_ => !Random.Chance(_loss)))
                if (step == ProposerStep.Wait)
                    step = proposer.Handle(index, store.Answer(key, message));
        }
        if ((winner = step.Decided) is not null && Random.Chance(0.3))
            foreach (var (_, store) in voters)
                store.Answer(key, new Learn(winner));
        return step is { Decided: not null } or { Undecided: true };
    }

    /// <summary>Gets the next configuration decided if it has a quorum. No message is lost, so no change is decided later.</summary>
    public bool TryDecide(HeirNode driver, ClusterConfiguration next)
    {
        var (key, layout, loss) = (NodeKeys.Configuration(next.Epoch), driver.Clustering.Layout, _loss);
        if (VotersOf(layout, StoreIds.Clustering, key).Count(voter => voter.Store.Awaited?.Invoke(key) != true) < layout.Quorums.Classic)
            return false;
        _loss = 0;
        if (!TryCall(driver, StoreIds.Clustering, key, next.Proposal, out var winner) || winner != next.Proposal)
            Report("Configuration", $"epoch {next.Epoch} is not as it was proposed");
        _loss = loss;
        OnDecided(next);
        return true;
    }

    public void OnDecided(ClusterConfiguration next)
    {
        if (next.Epoch <= Latest.Epoch)
            return;
        (Latest, Members) = (next, [.. next.LayoutOf(StoreIds.Clustering, Identity.ToLayout()).Nodes.Select(Find)]);
        foreach (var node in Nodes.Where(node => !Runs(node)))
            node.Stop();
    }

    /// <summary>A store of registers begins to vote. A caller may meet any quorum.</summary>
    public void OnOpened(HeirStore store)
    {
        foreach (var key in _decidedIn.Keys.Where(key => KindOf(key) == store.Kind))
        {
            var voters = VotersOf(store.Layout, store.Kind, key).Select(voter => voter.Store.Answer(key, new Read()));
            if (
                store.Layout.Epoch == Latest.Epoch
                && voters.Count(reply => reply is Protocol.Register.Report { Accepted: null }) >= store.Layout.Quorums.Classic
            )
                Report("Agreement", $"{key} was decided, and a quorum votes without any trace of it");
        }
    }

    /// <summary>An heir waits for a store that it lacks.</summary>
    public void OnStalled(HeirNode heir)
    {
        Count("heirs that wait for a store");
        if (heir.IsChecked && heir.Present.Replaced.Contains(heir.Name))
            Report("Refusal", $"{heir.Name} has passed the check of its change, which it cannot finish");
    }

    /// <summary>An heir is about to say that it has finished.</summary>
    public void OnFinishedWithoutRegisters(HeirNode heir)
    {
        var succession = heir.Present.SuccessionOf(StoreIds.Registers, FirstLayoutOf(StoreIds.Registers))!;
        foreach (var (key, epoch) in _decidedIn)
            if (KindOf(key) == StoreIds.Registers && epoch < heir.Present.Epoch && succession.Inherits(heir.Name, key))
                Report("Settled", $"{heir.Name} has finished without {key}");
    }

    public void OnDeleting(HeirNode node, IReadOnlyList<RegisterKey> keys)
    {
        var layout = node.Find(StoreIds.Registers)!.Layout;
        foreach (var key in keys)
        {
            Count("displaced copies deleted");
            var heirs = layout.AcceptorsOf(key).Select(index => Find(layout.Nodes[index]));
            if (!IsEarlier && heirs.FirstOrDefault(heir => heir.HasVoted is (true, false) && !heir.WantsRegisters) is { } lacking)
                Report("Deletion", $"{node.Name} deletes {key}, whose acceptor {lacking.Name} has no store for it");
        }
    }

    public void Count(string what) => Counts[what] = Counts.GetValueOrDefault(what) + 1;

    public void Tell(int node, string text) => Trace?.Add(Now, node, text);

    public void Report(string checker, string text)
    {
        Violation ??= new Violation(checker, text, Now);
        Tell(-1, $"VIOLATION {checker}: {text}");
    }

    private static string KindOf(RegisterKey key) => KeySpace.KindOfAny(key) == KeyKind.Identity ? StoreIds.Clustering : StoreIds.Registers;

    private List<(int Index, HeirStore Store)> VotersOf(ClusterLayout layout, string kind, RegisterKey key) =>
        [
            .. from acceptor in layout.AcceptorsOf(key).Index()
            let store = Find(layout.Nodes[acceptor.Item]).Find(kind)
            where store?.Layout.Epoch == layout.Epoch && store.Gate.Admits(key)
            select (acceptor.Index, store),
        ];

    private void Act(HeirNode node)
    {
        var drawn = Random.Next(1_000);
        if (drawn is 30 || _step == _upgradeAt)
            foreach (var each in Nodes)
                each.Stop();
        else if (drawn < 30 && Latest.Epoch > 0)
            _operator.Act();
        else if (!node.Up && drawn < 100 && Runs(node))
            node.Start();
        else if (node.Up && drawn < 38)
            node.Stop();
        else if (node.Up && drawn < 150 && !MustStep(node.Present))
            Use(node, NewKey(), NewProposal());
        else if (node.Up)
            Work(node);
    }

    private void Heal(HeirNode node)
    {
        if (_step > Steps + HealingStepsMax)
            Report("Progress", $"{string.Join(", ", Members.Where(each => !each.HasInherited).Select(each => each.Name))} never finish");
        if (Latest.Epoch > 0 && Members.Contains(node) && Random.Chance(0.1))
            _operator.Mend(node);
        if (node.Up)
            Work(node);
        else if (Runs(node))
            node.Start();
    }

    private void Work(HeirNode node)
    {
        if (Random.Chance(0.3))
            node.Hear(Latest);
        for (var steps = Random.Next(4); steps >= 0; steps--)
            node.Step();
    }

    /// <summary>Callers move on to new keys. Each call would spread an old decision, and hide that a store lacks it.</summary>
    private RegisterKey NewKey() => new($"{(Random.Chance(0.2) ? KeySpace.Format : "orders/")}{(_step / StepsPerKey) - Random.Next(3)}");

    private Proposal? NewProposal() =>
        Random.Chance(0.3) ? null : new(new ProposalId(Random.NextGuid()), new RegisterValue(Encoding.ASCII.GetBytes($"{_step}"), ""));

    private bool Use(HeirNode node, RegisterKey key, Proposal? own)
    {
        if (node.Find(KindOf(key)) is null || !TryCall(node, KindOf(key), key, own, out var winner))
            return false;
        if (winner is null && _decidedIn.ContainsKey(key))
            Report("Agreement", $"{key} was decided, and reads as undecided");
        if (winner is null)
            return true;
        _decidedIn.TryAdd(key, node.Present.Epoch);
        if (_agreement.OnLearned(key, winner) is { } problem)
            Report("Agreement", problem);
        return true;
    }
}
