using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Testing;

namespace Actors.Simulation.Heirs;

/// <summary>A node with the store of the clustering and, if its settings say so, that of the registers. Its disks outlive it. Its
/// activities are iterators, so the world may crash it, or run another node, between any two of their steps.</summary>
internal sealed partial class HeirNode(HeirWorld world, int number)
{
    private readonly Dictionary<string, (MemoryDisk Disk, Guid Id)> _disks = [];
    private readonly Dictionary<string, HeirStore> _stores = [];
    private readonly List<IEnumerator<bool>> _activities = [];

    public string Name { get; } = $"n{number + 1}";

    /// <summary>Whether its next start has the store of the registers.</summary>
    public bool WantsRegisters { get; private set; }

    /// <summary>Whether a change has checked it with its present settings.</summary>
    public bool IsChecked { get; set; }

    /// <summary>Whether its present disks have ever voted, and whether they have with the store of the registers.</summary>
    public (bool Clustering, bool Registers) HasVoted { get; private set; }

    public ClusterConfiguration Present { get; private set; } = ClusterConfiguration.First;

    public bool Up => _stores.Count > 0;

    public bool Votes => Up && Clustering.Gate.NotVotingReason is null;

    /// <summary>Why it does not vote until its next start; null if it votes, or may yet.</summary>
    public string? Refusal { get; private set; }

    /// <summary>Whether it votes, and has all that it must have in its configuration.</summary>
    public bool HasInherited => Votes && _inheritedIn == Present.Epoch;

    public IReadOnlyList<string> Kinds => WantsRegisters ? [StoreIds.Clustering, StoreIds.Registers] : [StoreIds.Clustering];

    public HeirStore Clustering => _stores[StoreIds.Clustering];

    /// <summary>The present nodes, in the form in which a change decides them.</summary>
    public ClusterMembers Members =>
        (
            Present.Members
            ?? new(Clustering.Layout.Nodes.ToDictionary(node => node, _ => HeirOperator.Address), new Dictionary<string, int>())
        ).Including(_stores.ToDictionary(store => store.Key, store => store.Value.Layout.Quorums.Acceptors));

    private NodeRecords Records => new(Present.BoundNameOf(Name), Clustering.Files.Read);

    /// <summary>A running store; null if the node is down, or runs without it.</summary>
    public HeirStore? Find(string kind) => _stores.GetValueOrDefault(kind);

    public void Tell(string text) => world.Tell(number, text);

    public void Stop()
    {
        if (Up)
            Tell("stops");
        _stores.Clear();
        _activities.Clear();
        (_engine, Refusal, _inheritedIn) = (null, null, -1);
    }

    /// <summary>Stops it, and changes its settings.</summary>
    public void Configure(bool wantsRegisters)
    {
        Stop();
        (WantsRegisters, IsChecked) = (wantsRegisters, false);
        Tell(wantsRegisters ? "is set to have registers" : "is set to clustering alone");
    }

    public void Wipe()
    {
        Stop();
        _disks.Clear();
        HasVoted = default;
        Tell("gets empty disks");
    }

    public void Start()
    {
        var isNew = _disks.Count == 0;
        foreach (var kind in Kinds)
            _disks.TryAdd(kind, (new MemoryDisk(), world.Random.NextGuid()));
        var files = _disks[StoreIds.Clustering].Disk.Open();
        if (isNew && world.Latest.Epoch > 0)
            files.Note(NodeKeys.OwnConfiguration, AcceptorState.Initial with { Chosen = world.Latest.Proposal });
        Present = NodeRecords.ConfigurationOf(files);
        foreach (var kind in Kinds)
            _stores[kind] = new HeirStore(Name, kind, _disks[kind].Disk, world.FirstLayoutOf(kind), Present);
        Tell($"starts in epoch {Present.Epoch}");
        Begin(Prove());
    }

    /// <summary>Moves its stores to a later configuration. If that replaces them, it starts again.</summary>
    public void Hear(ClusterConfiguration told)
    {
        if (told.Epoch <= Present.Epoch)
            return;
        Clustering.Acceptors.Note(NodeKeys.OwnConfiguration, told.Proposal);
        if (told.GenerationOf(Name) != Present.GenerationOf(Name))
        {
            Stop();
            Start();
            return;
        }
        foreach (var store in _stores.Values)
            store.Move(told);
        Present = told;
    }

    /// <summary>Takes one step of one activity.</summary>
    public void Step()
    {
        if (_activities.Count > 0 && world.Random.Pick(_activities) is var activity && !activity.MoveNext())
            _activities.Remove(activity);
    }

    private static IEnumerable<bool> While(Func<bool> goesOn, IEnumerable<bool> activity)
    {
        using var steps = activity.GetEnumerator();
        while (goesOn() && steps.MoveNext())
            yield return steps.Current;
    }

    private void Begin(IEnumerable<bool> activity) => _activities.Add(activity.GetEnumerator());

    private NodeIntroduction IntroduceTo(string asker, StartRecord start) =>
        new(Present.BoundNameOf(Name), world.Identity, Records.IsBound, Records.KnowsOpen(asker, start), Records.BindingOf(asker));

    private List<NodeIntroduction> AskPeers(StartRecord start) =>
        [
            .. from other in world.Nodes
            where other != this && world.Reaches(other)
            select other.IntroduceTo(Present.BoundNameOf(Name), start),
        ];

    /// <summary>Proposes for a register of the clustering, or reads it, until there is an outcome.</summary>
    private IEnumerable<bool> Call(RegisterKey key, Proposal? own, Action<Proposal?>? then = null)
    {
        Proposal? winner;
        while (!world.TryCall(this, StoreIds.Clustering, key, own, out winner))
            yield return false;
        then?.Invoke(winner);
    }

    private IEnumerable<bool> Read(IEnumerable<RegisterKey> keys, List<Proposal?> winners) =>
        keys.SelectMany(key => Call(key, null, winners.Add));

    /// <summary>Asks a question until nothing is unread, and tells the last answer.</summary>
    private IEnumerable<bool> Ask(Func<StoreHistory, bool> question, Action<bool> then)
    {
        var history = new StoreHistory(Present, world.Identity.Nodes);
        var answer = question(history);
        for (; history.TakeUnread() is [_, ..] keys; answer = question(history))
        {
            var winners = new List<Proposal?>();
            foreach (var step in Read(keys, winners).Append(true))
                yield return step;
            history.OnRead(keys, winners);
        }
        then(answer);
    }
}
