using Actors.Operations;

namespace Actors.Tool;

/// <summary>Names what contains a term, and is not erased. Such data fails the erasure, unless the operator has named other
/// types.</summary>
internal sealed class NearMatches(ErasedGrains grains)
{
    private const int NamedMax = 20;

    private readonly SortedDictionary<string, (SortedSet<string> Grains, HashSet<KeyTerm> Needed)> _types = new(StringComparer.Ordinal);

    private readonly SortedSet<string> _locks = new(StringComparer.Ordinal),
        _registers = new(StringComparer.Ordinal),
        _items = new(StringComparer.Ordinal),
        _streams = new(StringComparer.Ordinal),
        _logs = new(StringComparer.Ordinal);

    /// <summary>The terms that occur in something that is left.</summary>
    public HashSet<KeyTerm> LeftTerms { get; } = [];

    /// <summary>Takes a stored grain that is not meant.</summary>
    public void AddGrain(string grain)
    {
        foreach (var match in grains.MatchesOf(grain))
        {
            var type = grains.TypeOf(grain);
            if (!_types.TryGetValue(type, out var near))
                _types[type] = near = (new(StringComparer.Ordinal), []);
            near.Grains.Add(grain);
            near.Needed.Add(match.Needed);
            if (IsLeft(type))
                LeftTerms.Add(match.Typed);
        }
    }

    public void AddLock(string name) => Add(_locks, name);

    public void AddRegister(string key) => Add(_registers, key);

    public void AddItem(string key) => Add(_items, key);

    /// <summary>Takes <c>provider/namespace/key</c>. The namespace or the key may begin with a prefix.</summary>
    public void AddStream(string stream)
    {
        foreach (var part in stream.Split('/', 3).Skip(1))
            Add(_streams, stream, part);
    }

    /// <summary>Skips the logs of Actors, whose names have the numbers of queues and shards, and no customer's key.</summary>
    public void AddLog(string log)
    {
        if (UsageKey.Of(log) is { Kind: UsageKind.Log, Name: var name } && name.Split('/') is not ["system" or "directory", _, ..])
            Add(_logs, name);
    }

    /// <param name="commandOf">Writes a command from its words.</param>
    public void Report(ErasurePlan plan, Func<IEnumerable<string>, string> commandOf)
    {
        foreach (var (type, (found, needed)) in _types)
            LinesOf(type)
                .Add(
                    $"{NamesOf(found)} {(found.Count == 1 ? "contains" : "contain")} the key, but may belong to others. To erase "
                        + $"{(found.Count == 1 ? "this grain" : "these grains")}: "
                        + commandOf(["erase", .. needed.SelectMany(term => term.Words), "--type", type])
                );
        var lines = LinesOf(type: null);
        foreach (var key in _items.Take(NamedMax))
            lines.Add($"The map's item {key} contains the key. To delete the item: {commandOf(["kv", "delete", key])}");
        if (_items.Count > NamedMax)
            lines.Add($"The map has {Amounts.Of(_items.Count - NamedMax, "more item")} with the key. Run the command again to see them.");
        if (_locks.Count > 0)
            lines.Add(
                $"{Subject("lock", _locks)} the key. No command erases the name of a lock: it stays until the lock is released, and the "
                    + "locks' log has taken two more snapshots."
            );
        if (_registers.Count > 0)
            lines.Add($"{Subject("register", _registers)} the key. A register stays permanently.");
        if (_streams.Count > 0)
            lines.Add(
                $"{Subject("stream", _streams)} the key. The name of a stream stays until the stream has no subscriber, and has had no "
                    + "event for about 35 minutes."
            );
        if (_logs.Count > 0)
            lines.Add($"{Subject("log", _logs)} the key. No command erases a log, or its name.");

        SortedSet<string> LinesOf(string? type) => IsLeft(type) ? plan.Left : plan.Stays;
    }

    private static string Subject(string kind, SortedSet<string> names) =>
        names.Count == 1 ? $"The {kind} {names.Min} contains" : $"The {kind}s {NamesOf(names)} contain";

    private static string NamesOf(SortedSet<string> names) =>
        string.Join(", ", names.Take(NamedMax)) + (names.Count > NamedMax ? $" and {names.Count - NamedMax:N0} more" : "");

    private bool IsLeft(string? type) => grains.Types.Count == 0 || (type is not null && grains.Types.Contains(type));

    private void Add(SortedSet<string> names, string name, string? searched = null)
    {
        foreach (var match in grains.Terms.FindIn(searched ?? name, GrainKeyKind.Text))
        {
            names.Add(name);
            if (IsLeft(type: null))
                LeftTerms.Add(match.Typed);
        }
    }
}
