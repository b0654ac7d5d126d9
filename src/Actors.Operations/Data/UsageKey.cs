using System.Text;
using Actors.GrainState.Versions;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>Names a <see cref="UsageGroup"/>, and tells to which one a key belongs.</summary>
internal readonly record struct UsageKey(UsageKind Kind, string Name, string? State = null, string? Storage = null)
{
    /// <summary>The families with a log for each grain or journal, besides the states.</summary>
    public static readonly string[] Families = [GrainLogNames.Fences, GrainLogNames.Names, GrainLogKinds.Journals];

    /// <summary>How the logs end that state machines and queues keep beside their own.</summary>
    private static readonly string[] Companions = ["/snapshots", "/states", "/early", "/whole", "/fields", "/progress", "/last"];

    private static readonly string[] OfStates = [KeySpace.Log + GrainLogNames.States, KeySpace.LogFloor + GrainLogNames.States];

    /// <summary>The log to which a slot or a floor belongs; null for any other register.</summary>
    public static string? LogOf(RegisterKey key) =>
        SlotKey.TrySplit(key, out var log, out _) ? log.ToString()
        : SlotKey.IsFloor(key) ? key.Value[KeySpace.LogFloor.Length..]
        : null;

    /// <summary>The group of a register that belongs to no log.</summary>
    public static UsageKey Of(RegisterKey key) => new(UsageKind.Registers, FirstSegment(key.Value) ?? "(no prefix)");

    /// <summary>The group of a state.</summary>
    public static UsageKey Of(GrainStateId id) => new(UsageKind.States, id.Grain.Type.ToString()!, id.State, id.Storage);

    /// <summary>The group of a log whose name tells of no state.</summary>
    public static UsageKey Of(string log)
    {
        if (GrainLogNames.NameLogOf(log) is not null)
            return new(UsageKind.States, "(nameless)");
        if ((ReminderLogNames.Around(log)?.Table ?? FamilyOf(log)) is { } family)
            return new(UsageKind.Log, family);
        while (Array.Find(Companions, end => log.Length > end.Length && log.EndsWith(end, StringComparison.Ordinal)) is { } companion)
            log = log[..^companion.Length];
        return new(log.StartsWith(RestoreHistory.Queues, StringComparison.Ordinal) ? UsageKind.Queue : UsageKind.Log, log);
    }

    /// <summary>What a key has in common with the rows of its group that follow it; null if other groups may come between.</summary>
    public static string? RunOf(RegisterKey key)
    {
        if (LogOf(key) is not { } log)
            return FirstSegment(key.Value) is { } prefix && KeySpace.KindOfAny(key) == KeyKind.Free ? prefix : null;
        var shared =
            GrainLogNames.Parse(log) is { } id ? GrainLogNames.SectionOf(id.Storage, id.State) + GrainLogNames.Escape($"{id.Grain.Type}/")
            : GrainLogNames.NameLogOf(log) is not null ? GrainLogNames.HashedStates
            : ReminderLogNames.Around(log)?.Rows ?? FamilyOf(log) ?? $"{log}/0";
        var run = (SlotKey.IsFloor(key) ? KeySpace.LogFloor : KeySpace.Log) + shared;
        return key.Value.StartsWith(run, StringComparison.Ordinal) ? run : null;
    }

    /// <summary>The shortest prefix of a key that no row of a state has; null for such a row. An estimate skips it if its rows belong to
    /// very many groups.</summary>
    public static string? InitialOf(RegisterKey key)
    {
        var shared = OfStates.Max(states => key.Value.AsSpan().CommonPrefixLength(states));
        return shared == key.Value.Length || Array.Exists(OfStates, states => key.Value.StartsWith(states, StringComparison.Ordinal))
            ? null
            : key.Value[..(shared + Rune.GetRuneAt(key.Value, shared).Utf16SequenceLength)];
    }

    private static string? FamilyOf(string log) => Array.Find(Families, family => log.StartsWith(family, StringComparison.Ordinal));

    private static string? FirstSegment(string key) => key.IndexOf('/') is >= 0 and var slash ? key[..(slash + 1)] : null;
}
