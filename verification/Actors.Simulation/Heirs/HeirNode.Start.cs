using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Protocol.Upgrades;

namespace Actors.Simulation.Heirs;

// What it does around its StartEngine.
internal sealed partial class HeirNode
{
    /// <summary>Null unless the start is being registered.</summary>
    private StartEngine? _engine;

    private StoreIds Ids => new(Kinds.ToDictionary(kind => kind, kind => _disks[kind].Id));

    private bool MayBeSource =>
        _engine is { } engine
        && Clustering.Succession is { } succession
        && !world.Makes(HeirSabotage.SourceAfterStart)
        && engine.MayBeSource(succession, AskPeers(engine.Start));

    private IEnumerable<bool> Prove()
    {
        var generation = Present.GenerationOf(Name);
        if (generation > 0 && Records.LastStart == 0)
        {
            var isDue = false;
            foreach (var step in Call(NodeKeys.Stores(Present.BoundNameOf(Name)), null, bound => isDue = IsOwnOrNone(bound)))
                yield return step;
            foreach (var step in isDue ? InheritAll() : [])
                yield return step;
        }
        var engine = _engine = new StartEngine(Name, world.Random.NextGuid(), world.Identity, Ids, Records, Clustering.Gate, Present)
        {
            Inherited = () => Find(StoreIds.Registers)?.Inherited,
        };
        if (!world.Makes(HeirSabotage.InheritAfterStart))
            Begin(InheritDuringStart());
        foreach (var step in Register(engine))
            yield return step;
        _engine = null;
        if (!Votes)
            yield break;
        if (Find(StoreIds.Registers) is { } registers)
        {
            registers.Gate.Open();
            world.OnOpened(registers);
        }
        HasVoted = (true, HasVoted.Registers || WantsRegisters);
        Tell("votes");
        Begin(InheritShares());
        Begin(StepToPresentFormat());
        if (WantsRegisters)
            Begin(CleanUp());

        bool IsOwnOrNone(Proposal? bound) => bound is null || Ids.DifferenceTo(StoreIds.Decode(bound.Value)) is null;
    }

    private IEnumerable<bool> Register(StartEngine engine)
    {
        for (StartStep? step = new StartStep.Ask(); step is not (null or StartStep.Votes or StartStep.Proposes); )
        {
            yield return true;
            switch (step)
            {
                case StartStep.Ask:
                    step = engine.OnAnswers(AskPeers(engine.Start));
                    break;
                case StartStep.Remember remember:
                    Clustering.Answer(remember.Key, new Learn(remember.Value));
                    Clustering.Files.Write([], durable: true);
                    step = engine.OnRemembered();
                    break;
                case StartStep.Note note:
                    Clustering.Acceptors.Note(note.Key, note.Value);
                    step = engine.OnRemembered();
                    break;
                case StartStep.Decide decide:
                    var own =
                        world.IsEarlier && decide.Key == NodeKeys.Configuration(1)
                            ? ClusterConfiguration.First.In(EarlierFormats.Unnamed).Proposal
                            : decide.Proposal;
                    if (world.TryCall(this, StoreIds.Clustering, decide.Key, own, out var winner))
                        step = engine.OnDecided(winner!);
                    break;
                case StartStep.Read read:
                    var winners = new List<Proposal?>();
                    foreach (var reading in Read(read.Keys, winners))
                        yield return reading;
                    step = engine.OnRead([.. read.Keys.Zip(winners, Misread)]);
                    break;
                case StartStep.Move move:
                    world.OnDecided(move.Next);
                    Hear(move.Next);
                    step = engine.OnMoved();
                    break;
                case StartStep.Refuses refuses:
                    (Refusal, step) = (refuses.Reason, null);
                    world.Count(
                        refuses.Reason.Contains("has not inherited", StringComparison.Ordinal) ? "empty stores refused" : "refusals"
                    );
                    Tell($"refuses: {refuses.Reason}");
                    break;
                default:
                    world.Report("Start", $"{Name}: {step}");
                    yield break;
            }
        }
    }

    /// <summary>Has a majority decide the present format, once each heir has declared that it has inherited.</summary>
    private IEnumerable<bool> StepToPresentFormat()
    {
        while (world.MustStep(Present))
        {
            var (present, proofs) = (Present, new List<Proposal?>());
            foreach (var step in Read(present.ProofsOf(present.HeirsOf(Clustering.Layout)).Select(proof => proof.Key), proofs))
                yield return step;
            if (proofs.Contains(null) && !world.Makes(HeirSabotage.StepUnsettled))
                world.Count("steps that wait for an heir");
            else if (present.Epoch == world.Latest.Epoch && world.TryDecide(this, present.Updated()))
            {
                Tell($"steps to format {world.Latest.Format}: epoch {world.Latest.Epoch}");
                world.Count(world.Members.All(node => node.Up) ? "steps with all nodes" : "steps while a node is down");
                if (present.Members?.Remaining is not null)
                    world.Count("steps that reduce the acceptors");
            }
            yield return true;
        }
    }

    /// <summary>What a sabotage makes of a register that the check of a store reads.</summary>
    private Proposal? Misread(RegisterKey key, Proposal? winner) =>
        world.Makes(HeirSabotage.VoteWithEmptyStore) ? null
        : world.Makes(HeirSabotage.RefuseEveryLateStore) && key.Value.Contains("/since/", StringComparison.Ordinal) ? null
        : winner;
}
