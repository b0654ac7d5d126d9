using Actors.GrainState.Listing;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>Adds up the rows of a cluster or a backup, which come in the order of their keys. Its memory is bounded.</summary>
internal sealed class UsageCount
{
    private const int GroupsMax = 1000,
        LargestMax = 20,
        NamesMax = 100_000;

    private readonly Dictionary<UsageKey, Sum> _groups = [];
    private readonly Dictionary<string, GrainStateId> _names = [];
    private readonly PriorityQueue<LargeState, int> _largest = new();
    private (StateFold Fold, GrainStateId? Id, UsageKey Group, double Weight)? _state;

    /// <summary>How many rows it has seen.</summary>
    public long Rows { get; private set; }

    /// <summary>Takes the next rows. An open one counts as if it were decided.</summary>
    /// <param name="rows">The rows.</param>
    /// <param name="weight">For how many rows each one stands.</param>
    public void Add(IEnumerable<KeyValuePair<RegisterKey, AcceptorState>> rows, double weight = 1)
    {
        foreach (var (key, row) in rows)
        {
            if (row.Held is not { } value)
                continue;
            Rows++;
            var group = UsageKey.LogOf(key) is { } log ? Take(log, key, value, weight) : UsageKey.Of(key);
            SumOf(group).Add(new() { Rows = weight, Bytes = weight * (key.Value.Length + value.Value.Bytes.Length) });
        }
    }

    /// <summary>Takes a sample of rows whose groups it does not tell.</summary>
    /// <inheritdoc cref="Add" path="/param"/>
    public void AddUncounted(IEnumerable<KeyValuePair<RegisterKey, AcceptorState>> rows, double weight)
    {
        foreach (var (key, row) in rows)
            SumOf(new(UsageKind.Uncounted, "(not counted yet)"))
                .Add(new() { Rows = weight, Bytes = weight * (key.Value.Length + row.ValueBytes) });
    }

    /// <summary>The result.</summary>
    public Usage End(UsageBasis basis, DateTimeOffset at)
    {
        EndState();
        KeepLargestGroups();
        return new(
            basis,
            at,
            [.. _groups.OrderByDescending(group => group.Value.Bytes).Select(group => group.Value.ToGroup(group.Key))],
            [.. _largest.UnorderedItems.Select(item => item.Element).OrderByDescending(state => state.Size).ThenBy(state => state.Grain)]
        );
    }

    /// <summary>Takes a slot or floor of a log, and returns its group.</summary>
    private UsageKey Take(string log, RegisterKey key, Proposal value, double weight)
    {
        if (_state?.Fold.Log != log)
        {
            EndState();
            if (
                log.StartsWith(GrainLogNames.Names, StringComparison.Ordinal)
                && _names.Count < NamesMax
                && GrainLogNames.Parse(value) is { } name
            )
                _names[GrainLogNames.Of(name)] = name;
            var id = _names.TryGetValue(log, out var named) ? named : GrainLogNames.Parse(log);
            var group = id is { } known ? UsageKey.Of(known) : UsageKey.Of(log);
            if (group.Kind is not UsageKind.States)
                return group;
            // Floors come before the names, so that of a hashed log cannot be placed.
            if (id is null && SlotKey.IsFloor(key))
                return UsageKey.Of(GrainLogNames.Names);
            _state = (new(log), id, group, weight);
        }
        if (SlotKey.TrySplit(key, out _, out var slot))
            _state.Value.Fold.Add(slot, value);
        return _state.Value.Group;
    }

    private void EndState()
    {
        if (_state is var (fold, id, group, weight) && fold.Size is { } size)
        {
            SumOf(group).Add(new() { States = weight, StateBytes = weight * size });
            if (id is { } named && (_largest.Count < LargestMax || size > _largest.Peek().Size))
                _largest.Enqueue(new(named.Grain.ToString(), named.State, named.Storage, size), size);
            if (_largest.Count > LargestMax)
                _largest.Dequeue();
        }
        _state = null;
    }

    private Sum SumOf(UsageKey group)
    {
        if (_groups.TryGetValue(group, out var sum))
            return sum;
        if (_groups.Count >= 4 * GroupsMax)
            KeepLargestGroups();
        return _groups.TryAdd(group, sum = new()) ? sum : _groups[group];
    }

    /// <summary>An application may have a log or a prefix for each of its customers. Grain types are few, and all stay.</summary>
    private void KeepLargestGroups()
    {
        var many = _groups.Where(group => group.Key.Kind is not (UsageKind.States or UsageKind.Uncounted));
        foreach (var (group, sum) in many.OrderByDescending(group => group.Value.Bytes).Skip(GroupsMax).ToList())
            if (
                new UsageKey(group.Kind, "(others)") is var others
                && group != others
                && _groups.Remove(group)
                && !_groups.TryAdd(others, sum)
            )
                _groups[others].Add(sum);
    }

    private sealed class Sum
    {
        public double Rows { get; set; }

        public double Bytes { get; set; }

        public double States { get; set; }

        public double StateBytes { get; set; }

        public void Add(Sum more) =>
            (Rows, Bytes, States, StateBytes) = (Rows + more.Rows, Bytes + more.Bytes, States + more.States, StateBytes + more.StateBytes);

        public UsageGroup ToGroup(UsageKey key) =>
            new(key.Kind, key.Name, (long)Rows, (long)Bytes)
            {
                State = key.State,
                Storage = key.Storage,
                States = (long)States,
                StateBytes = (long)StateBytes,
            };
    }
}
