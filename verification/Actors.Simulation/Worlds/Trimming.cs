using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>
/// Checks that only decided slots are trimmed. In worlds whose registers are the slots of a log, it also trims: now and then it tells every
/// node to forget all slots below one, and the nodes that hear of it do so. It needs only decided slots and no snapshot, as if a quorum
/// held one that made them unnecessary.
/// </summary>
internal sealed class Trimming
{
    /// <summary>The name of the log.</summary>
    public const string Log = "l";

    private readonly World _world;
    private readonly SeededRandom _random;
    private readonly HashSet<SlotKey> _decided = [];
    private readonly Dictionary<string, long> _floors = [];

    public Trimming(World world)
    {
        (_world, _random) = (world, world.Plan.Stream("trimming"));
        if (world.Plan.Trims)
            PlanNext();
    }

    /// <summary>The key of a register of a world.</summary>
    public static RegisterKey KeyOf(WorldPlan plan, int number) =>
        plan.Trims ? new SlotKey(Log, number).Key : new RegisterKey($"k{number}");

    /// <summary>Whether a register has been trimmed.</summary>
    public bool IsTrimmed(RegisterKey key) => SlotKey.TryParse(key, out var slot) && slot.Slot < FloorOf(slot.Log);

    /// <summary>The last slot of a log whose value any caller or node has learned; -1 if there is none.</summary>
    public long LastDecided(string log) => _decided.Where(slot => slot.Log == log).Max(slot => (long?)slot.Slot) ?? -1;

    /// <summary>A caller or node has learned the value of a register.</summary>
    public void OnLearned(RegisterKey key)
    {
        if (SlotKey.TryParse(key, out var slot))
            _decided.Add(slot);
    }

    /// <summary>A node is told to forget all slots below one. They must all be decided, because an open slot could never be
    /// decided afterwards.</summary>
    public void OnTrim(Machine node, SlotKey below)
    {
        _world.Trace?.Add(_world.Now, node.Index, $"trims below {below}");
        for (var slot = Math.Max(1, FloorOf(below.Log)); slot < below.Slot; slot++)
            if (!_decided.Contains(new SlotKey(below.Log, slot)))
                _world.Report("Trimming", $"{node.Name} trims slot {slot} of log '{below.Log}', which is not known to be decided");
        _floors[below.Log] = Math.Max(FloorOf(below.Log), below.Slot);
    }

    private long FloorOf(string log) => _floors.GetValueOrDefault(log);

    private void PlanNext() => _world.Events.After(_random.Spread(TimeSpan.FromMilliseconds(5), _world.Plan.FaultsEnd / 2), () =>
        {
            if (_world.Healed)
                return;
            Trim();
            PlanNext();
        });

    private void Trim()
    {
        var end = 1L;
        while (_decided.Contains(new SlotKey(Log, end)))
            end++;
        var from = _random.Pick(_world.Nodes);
        var below = new SlotKey(Log, 1 + _random.Next((int)end));
        if (!from.Up || below.Slot <= 1)
            return;
        OnTrim(from, below);
        _world.Statistics.Trims++;
        foreach (var node in _world.Nodes)
            _world.Send(from, node, () => node.WhenAwake(() => node.Acceptors?.Trim(below)));
    }
}
