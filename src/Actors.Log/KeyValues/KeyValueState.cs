using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Actors.Log.Machines;

namespace Actors.Log.KeyValues;

/// <summary>All items of a map.</summary>
/// <param name="Version">The greatest version ever given.</param>
/// <param name="Items">By key.</param>
internal sealed record KeyValueState(long Version, ImmutableDictionary<string, KeyValueItem> Items)
{
    public static readonly KeyValueState Empty = new(0, ImmutableDictionary<string, KeyValueItem>.Empty);

    // Negative and null until computed.
    private long _bytes = -1;
    private ImmutableSortedSet<string>? _keys;

    /// <summary>By key.</summary>
    public ImmutableDictionary<string, KeyValueItem> Items
    {
        get;
        init => (field, _bytes, _keys) = (value, -1, null);
    } = Items ?? throw new ArgumentNullException(nameof(Items));

    /// <summary>The first version at which a watch can go on. From there on, each change has a version of its own. Null while the first
    /// version of the rules is followed: there, removals have none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Since { get; init; }

    /// <summary>What the command that made this state has changed, in order. Not part of a snapshot.</summary>
    [JsonIgnore]
    public ImmutableArray<KeyValueChange> Changes { get; private init; } = [];

    /// <summary>All keys, in ordinal order. Beside the items, so that only a new or a removed key changes it.</summary>
    [JsonIgnore]
    public ImmutableSortedSet<string> Keys => _keys ??= Items.Keys.ToImmutableSortedSet(StringComparer.Ordinal);

    /// <summary>The size as <see cref="MachineQuota.Bytes"/> counts it. Computed from the items, so it is not part of a snapshot.</summary>
    [JsonIgnore]
    public long Bytes => _bytes >= 0 ? _bytes : _bytes = Items.Sum(item => SizeOf(item.Key, item.Value));

    /// <summary>The state after a command, and the result for its caller. It is the same object if nothing has changed.</summary>
    /// <param name="rules">The version of the rules. Only the second one has expiry and transactions, and gives a version to
    /// removals.</param>
    public (KeyValueState State, KeyValueResult Result) Apply(KeyValueCommand command, int rules = 1)
    {
        if (rules > 1 && command.Expired is { } expired)
            return Expire(expired);
        if (rules > 1 && command.Choice is { } choice)
            return Choose(choice, command.Quota);
        var expiresAfter = rules > 1 ? command.ExpiresAfter : null;
        // No map writes such a command. It has no effect.
        Require(command.Key, command.ContentType, expiresAfter);
        var present = Items.GetValueOrDefault(command.Key);
        var existed = present is not null;
        if (command.IfAbsent && existed || command.IfVersion is { } wanted && present?.Version != wanted)
            return (this, new KeyValueResult(false, present?.Version, existed));
        var edit = new Edit(this);
        if (command.Value is null)
        {
            edit.Remove(command.Key, KeyValueChangeKind.Removed, rules);
            return (edit.ToState(), new KeyValueResult(true, null, existed));
        }
        edit.Set(command.Key, command.Value, command.ContentType, expiresAfter);
        var after = edit.ToState();
        return IsOver(command.Quota, after)
            ? (this, new KeyValueResult(false, present?.Version, existed) { OverQuota = true })
            : (after, new KeyValueResult(true, after.Version, existed));
    }

    /// <summary>The state from which on the second version of the rules is followed. A watcher may know the present version and not the
    /// removals after it, which had none. So the map goes on with another one.</summary>
    public KeyValueState Upgraded()
    {
        var version = Version == 0 ? 0 : Version + 1;
        return Since is null ? this with { Version = version, Since = version, Changes = [] } : this;
    }

    /// <summary>The state from which on a restored map continues. Callers may know versions up to <paramref name="least"/> that are
    /// lost.</summary>
    public KeyValueState Restored(long least)
    {
        var version = Math.Max(Version, least);
        return this with { Version = version, Since = Since is null ? null : version, Changes = [] };
    }

    /// <summary>The items whose keys begin with a prefix and come after a key, in ordinal order.</summary>
    public IEnumerable<KeyValueEntry> List(string prefix, string? after = null)
    {
        for (var i = IndexFrom(prefix, after); i < Keys.Count && Keys[i].StartsWith(prefix, StringComparison.Ordinal); i++)
            yield return new KeyValueEntry(Keys[i], Items[Keys[i]]);
    }

    private int IndexFrom(string prefix, string? after)
    {
        var isAfter = string.CompareOrdinal(after, prefix) >= 0;
        var index = Keys.IndexOf(isAfter ? after! : prefix);
        return index < 0 ? ~index
            : isAfter ? index + 1
            : index;
    }

    /// <summary>An item with another version was set again since, and its time begins anew.</summary>
    private (KeyValueState, KeyValueResult) Expire(IReadOnlyDictionary<string, long> expired)
    {
        var edit = new Edit(this);
        // A dictionary has no order, and versions follow from it.
        foreach (var (key, version) in expired.OrderBy(item => item.Key, StringComparer.Ordinal))
            if (Items.GetValueOrDefault(key) is { ExpiresAfter: not null } item && item.Version == version)
                edit.Remove(key, KeyValueChangeKind.Expired, rules: 2);
        return (edit.ToState(), new KeyValueResult(true, null, false));
    }

    private (KeyValueState, KeyValueResult) Choose(KeyValueChoice choice, MachineQuota? quota)
    {
        if (KeyValueTransaction.ProblemOf(choice) is { } problem)
            throw new ArgumentException(problem, nameof(choice));
        var holds = choice.If.All(condition => condition.Holds(Items.GetValueOrDefault(condition.Key)));
        var (edit, results) = (new Edit(this), new List<KeyValueResult>());
        foreach (var (key, value, contentType, expiresAfter) in holds ? choice.Then : choice.Else)
        {
            if (value is null)
                edit.Remove(key, KeyValueChangeKind.Removed, rules: 2);
            else
                edit.Set(key, value, contentType ?? "", expiresAfter);
            results.Add(new KeyValueResult(true, value is null ? null : edit.Version, Items.ContainsKey(key)));
        }
        var after = edit.ToState();
        if (IsOver(quota, after))
            return (this, new KeyValueResult(false, Version, false) { OverQuota = true });
        return (after, new KeyValueResult(holds, after.Version, false) { Changes = results });
    }

    private bool IsOver(MachineQuota? quota, KeyValueState after) =>
        quota?.Allows((Bytes, Items.Count), (after.Bytes, after.Items.Count)) == false;

    private static void Require(string key, string contentType, TimeSpan? expiresAfter)
    {
        if ((KeyValueMap.ProblemOfKey(key) ?? KeyValueMap.ProblemOfExpiry(expiresAfter)) is { } problem)
            throw new ArgumentException(problem, nameof(key));
        ArgumentNullException.ThrowIfNull(contentType);
    }

    private static long SizeOf(string key, KeyValueItem? item) =>
        item is null ? 0 : MachineQuota.BytesPerKey + MachineQuota.SizeOf(key) + MachineQuota.SizeOf(item.ContentType) + item.Value.Length;

    /// <summary>The changes of one command.</summary>
    private sealed class Edit(KeyValueState before)
    {
        private readonly ImmutableDictionary<string, KeyValueItem>.Builder _items = before.Items.ToBuilder();
        private readonly ImmutableSortedSet<string>.Builder _keys = before.Keys.ToBuilder();
        private readonly ImmutableArray<KeyValueChange>.Builder _changes = ImmutableArray.CreateBuilder<KeyValueChange>(1);
        private long _bytes = before.Bytes;

        /// <summary>The version of the last change.</summary>
        public long Version { get; private set; } = before.Version;

        public void Set(string key, byte[] value, string contentType, TimeSpan? expiresAfter)
        {
            var item = new KeyValueItem(value, contentType, ++Version) { ExpiresAfter = expiresAfter };
            _bytes += SizeOf(key, item) - SizeOf(key, _items.GetValueOrDefault(key));
            _items[key] = item;
            _keys.Add(key);
            _changes.Add(new KeyValueChange(KeyValueChangeKind.Set, key, item, Version, false));
        }

        /// <summary>Removes an item, if there is one.</summary>
        public void Remove(string key, KeyValueChangeKind kind, int rules)
        {
            if (_items.GetValueOrDefault(key) is not { } present)
                return;
            _bytes -= SizeOf(key, present);
            _items.Remove(key);
            _keys.Remove(key);
            _changes.Add(new KeyValueChange(kind, key, null, rules > 1 ? ++Version : Version, false));
        }

        /// <summary>The state after them; the same object if there were none.</summary>
        public KeyValueState ToState() =>
            _changes.Count == 0
                ? before
                : before with
                {
                    Version = Version,
                    Items = _items.ToImmutable(),
                    Changes = _changes.DrainToImmutable(),
                    _bytes = _bytes,
                    _keys = _keys.ToImmutable(),
                };
    }
}
