using System.Text.Json;

namespace Actors.Protocol.Declarations;

/// <summary>One start of a silo.</summary>
/// <param name="Name">Its name. Guests may share one.</param>
/// <param name="Address">Its address and generation, as in <c>10.0.0.1:7100@17</c>.</param>
internal sealed record SiloId(string Name, string Address)
{
    /// <summary>Whether this is a later start of the same silo. A node is known by its name, and a guest by its port too.</summary>
    public bool Replaces(SiloId other, bool isNode) =>
        Name == other.Name && (isNode || Address.Split('@')[0] == other.Address.Split('@')[0]);
}

/// <summary>The silos that have made one declaration.</summary>
internal sealed record RosterEntry(SiloDeclaration Declaration, IReadOnlyList<SiloId> Silos);

/// <summary>What was last declared for the states of a grain type in a storage, by silos that are gone.</summary>
internal sealed record KeptRule(string Storage, string Type, StateRule Rule);

/// <summary>A storage that silos have declared with <c>MoveFrom</c>.</summary>
/// <param name="Storage">Its name.</param>
/// <param name="From">The name of the other storage.</param>
/// <param name="Purged">The grain types whose tombstones may have been purged since. Their cleared states would move in again.</param>
internal sealed record Move(string Storage, string From, IReadOnlyList<string> Purged);

/// <summary>What the cluster keeps of the declarations of its silos. It grows with the names of types and features, and not with the
/// number of guests that have come.</summary>
/// <param name="Entries">The silos that count: all nodes, also those that are down, and guests that run or have left recently.</param>
/// <param name="Kept">The rules of grain types that no running silo has.</param>
/// <param name="ServiceIds">For each <see cref="ServiceScope"/>, the ServiceIds under which it has data. An earlier
/// release may have used several.</param>
/// <param name="Moves">All moves.</param>
internal sealed record Roster(
    IReadOnlyList<RosterEntry> Entries,
    IReadOnlyList<KeptRule> Kept,
    IReadOnlyDictionary<string, IReadOnlyList<string>> ServiceIds,
    IReadOnlyList<Move> Moves
)
{
    /// <summary>Stands for the grain types that no silo has declared.</summary>
    public const string Unknown = "";

    public static Roster Empty { get; } = new([], [], new Dictionary<string, IReadOnlyList<string>>(), []);

    /// <summary>All silos that count.</summary>
    public IEnumerable<(SiloId Id, SiloDeclaration Declaration)> Silos() =>
        Entries.SelectMany(entry => entry.Silos.Select(silo => (silo, entry.Declaration)));

    public bool Has(SiloId silo) => Entries.Any(entry => entry.Silos.Contains(silo));

    /// <summary>Whether the nodes are servers, and have had guests that may not read a format. Of guests that left long ago, only the
    /// rules are kept, and not the release.</summary>
    public bool HadEarlierApplication(IEnumerable<string> nodes, int format)
    {
        var isNode = Silos().ToLookup(silo => nodes.Contains(silo.Id.Name), silo => silo.Declaration);
        return isNode[true].All(node => node.IsServer())
            && (isNode.Contains(false) ? isNode[false].Any(guest => guest.Format < format) : Kept.Count > 0);
    }

    /// <summary>With one more silo, unless it has it.</summary>
    public Roster With(SiloId silo, SiloDeclaration declaration)
    {
        if (Has(silo))
            return this;
        var bytes = BytesOf(declaration);
        var same = Entries.FirstOrDefault(entry => BytesOf(entry.Declaration).AsSpan().SequenceEqual(bytes));
        RosterEntry joined = new(declaration, [.. same?.Silos ?? [], silo]);
        return this with { Entries = [.. Entries.Where(entry => !ReferenceEquals(entry, same)), joined] };
    }

    /// <summary>Without some silos. Their rules are kept until <see cref="CoveredBy"/> finds that running silos have the classes.
    /// Otherwise the rule of the silo that happens to leave last would remain alone.</summary>
    public Roster Without(Func<SiloId, bool> isGone)
    {
        if (Entries.Where(entry => entry.Silos.Any(isGone)).ToList() is not [_, ..] left)
            return this;
        var theirs =
            from entry in left
            from storage in entry.Declaration.Storages()
            from type in entry.Declaration.Classes.Keys
            select new KeptRule(storage.Name, type, StateRule.Of(storage));
        var kept =
            from rule in Kept.Concat(theirs)
            group rule.Rule by (rule.Storage, rule.Type) into rules
            select new KeptRule(rules.Key.Storage, rules.Key.Type, StateRule.Longest(rules)!);
        var entries = Entries.Select(entry => entry with { Silos = [.. entry.Silos.Where(silo => !isGone(silo))] });
        return this with { Entries = [.. entries.Where(entry => entry.Silos.Count > 0)], Kept = [.. kept] };
    }

    /// <summary>Without the silos that no longer count.</summary>
    /// <param name="gone">These silos.</param>
    /// <param name="running">The silos that run.</param>
    public Roster Tidied(IReadOnlySet<SiloId> gone, IReadOnlySet<SiloId> running) =>
        Without(gone.Contains).CoveredBy([.. Entries.Where(entry => entry.Silos.Any(running.Contains)).Select(entry => entry.Declaration)]);

    /// <summary>Without the kept rules for which running silos have their own.</summary>
    public Roster CoveredBy(IReadOnlyCollection<SiloDeclaration> running) =>
        Kept.Where(rule => !running.Any(silo => silo.HasClass(rule.Type) && silo.FindStorage(rule.Storage) is not null)).ToList()
            is var kept
        && kept.Count < Kept.Count
            ? this with
            {
                Kept = kept,
            }
            : this;

    /// <summary>The grain types whose class a silo has ever declared.</summary>
    public IEnumerable<string> Types() => Declared().SelectMany(silo => silo.Classes.Keys).Union(Kept.Select(rule => rule.Type));

    /// <summary>The rule for the states of a grain type in a storage: the longest of the silos that have both. No silo can tell whose
    /// states those of an unknown type are, so there all silos with the storage count. Unknown settings may be any rule.</summary>
    /// <returns>Null if no silo counts. Then nothing expires.</returns>
    public StateRule? RuleOf(string storage, string type)
    {
        var name = SiloDeclaration.ClassOf(type);
        var isKnown = Declared().Any(silo => silo.HasClass(name)) || Kept.Any(rule => rule.Type == name);
        var declared =
            from entry in Entries
            where !isKnown || entry.Declaration.HasClass(name)
            let feature = entry.Declaration.FindStorage(storage)
            where feature is not null || HasUnknownSettings(entry.Declaration)
            select feature is null ? new(ExpireAfter: null, Moves: false) : StateRule.Of(feature);
        var kept = Kept.Where(rule => rule.Storage == storage && (!isKnown || rule.Type == name));
        return StateRule.Longest(declared.Concat(kept.Select(rule => rule.Rule)));
    }

    /// <summary>The storages in which a state may expire, each with its shortest rule.</summary>
    public Dictionary<string, TimeSpan> Expiring()
    {
        var declared = Entries.SelectMany(entry => entry.Declaration.Storages()).Select(storage => (storage.Name, StateRule.Of(storage)));
        var storages = declared.Concat(Kept.Select(rule => (rule.Storage, rule.Rule))).Where(each => each.Item2.ExpireAfter is not null);
        var types = Types().Append(Unknown);
        var shortest =
            from storage in storages.Select(each => each.Item1).Distinct()
            let time = types.Min(type => RuleOf(storage, type)?.ExpireAfter)
            where time is not null
            select KeyValuePair.Create(storage, time.Value);
        return new(shortest);
    }

    /// <summary>Whether a silo may need the tombstones of a grain type in a storage, to keep cleared states from moving in again.</summary>
    public bool IsMoving(string storage, string type) =>
        Entries.Any(entry => entry.Declaration.FindStorage(storage) is { } feature && StateRule.Of(feature).Moves)
        || RuleOf(storage, type) is { Moves: true };

    /// <summary>Notes that tombstones of these types are about to be purged, unless they are <see cref="IsMoving"/>.</summary>
    public Roster Purging(IEnumerable<(string Storage, string Type)> types)
    {
        var purged = types
            .Where(each => !IsMoving(each.Storage, each.Type))
            .ToLookup(each => each.Storage, each => SiloDeclaration.ClassOf(each.Type));
        return Moves.Any(move => purged[move.Storage].Except(move.Purged).Any())
            ? this with
            {
                Moves = [.. Moves.Select(move => move with { Purged = [.. move.Purged.Union(purged[move.Storage])] })],
            }
            : this;
    }

    private IEnumerable<SiloDeclaration> Declared() => Entries.Select(entry => entry.Declaration).Where(silo => !HasUnknownSettings(silo));

    /// <summary>A stored roster may have a guest of 0.5, with its classes and without a format or features.</summary>
    private static bool HasUnknownSettings(SiloDeclaration silo) => silo.Format == 0;

    private static byte[] BytesOf(SiloDeclaration declaration) =>
        JsonSerializer.SerializeToUtf8Bytes(declaration, DeclarationJson.Default.SiloDeclaration);
}
