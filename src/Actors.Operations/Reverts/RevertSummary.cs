using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>What a revert or its undo would do, or has done in all its runs together.</summary>
public sealed class RevertSummary
{
    /// <summary>The time of the backup that has the values; null for an undo.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>The id of that backup's moment; null for an undo.</summary>
    public string? Moment { get; init; }

    /// <summary>The time of the backup for <see cref="StateRevert.Until"/>; null without that.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The full path of the file that undoes the writes; null if none were begun.</summary>
    public string? UndoFile { get; init; }

    /// <summary>Why the backup or the file may be the wrong one; null if nothing suggests that.</summary>
    public string? Warning { get; init; }

    /// <summary>The number of states with each outcome, zeros included.</summary>
    public required IReadOnlyDictionary<RevertOutcome, long> Counts { get; init; }

    /// <summary>For people: up to five states with each outcome. They may show parts of values.</summary>
    public required IReadOnlyDictionary<RevertOutcome, IReadOnlyList<string>> Examples { get; init; }

    /// <summary>The number of planned values whose class no silo knows, so that nothing has checked them.</summary>
    public long Unchecked { get; init; }

    /// <summary>The number of states that are left because they have no name: see <see cref="StatePage.Nameless"/>.</summary>
    public long Nameless { get; init; }

    /// <summary>The spared states that may have changed before <see cref="StateRevert.Until"/>; null if there are none.</summary>
    public UncertainStates? Uncertain { get; init; }

    /// <summary>The spared states that may be damaged, and were written since; null if there are none.</summary>
    public DamagedStates? Damaged { get; init; }

    internal long Writes => Counts[RevertOutcome.Changed] + Counts[RevertOutcome.BroughtBack] + Counts[RevertOutcome.Cleared];
}

/// <summary>States that a revert spares although they may be corrupt: they last changed between the two backups around
/// <see cref="StateRevert.Until"/>, and no backup tells on which side of that time. They also count as
/// <see cref="RevertOutcome.Spared"/>.</summary>
public sealed record UncertainStates
{
    /// <summary>Their number.</summary>
    public long Count { get; init; }

    /// <summary>For people: up to five of them.</summary>
    public IReadOnlyList<string> Examples { get; init; } = [];

    /// <summary>The time of the later backup; null if none has been taken yet. A revert with this value as its
    /// <see cref="StateRevert.Until"/> includes the states.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The id of that backup's moment; null if none has been taken yet.</summary>
    public string? Moment { get; init; }

    /// <summary>The arguments of <c>actors state revert</c> for such a revert. A resumed run knows them only from its file.</summary>
    [JsonInclude]
    internal IReadOnlyList<string> Arguments { get; init; } = [];
}

/// <summary>States that changed between <see cref="StateRevert.To"/> and <see cref="StateRevert.Until"/>, or the first backup after that,
/// and again later. A revert would discard the later writes, so it leaves the damage. They also count as
/// <see cref="RevertOutcome.Spared"/>.</summary>
public sealed class DamagedStates
{
    /// <summary>Their number.</summary>
    public required long Count { get; init; }

    /// <summary>For people: up to 1,000 of them.</summary>
    public required IReadOnlyList<string> States { get; init; }
}

/// <summary>What a revert does with one state.</summary>
public enum RevertOutcome
{
    /// <summary>It gets its earlier value.</summary>
    Changed,

    /// <summary>It was cleared since, and gets its earlier value.</summary>
    BroughtBack,

    /// <summary>It was created since, and is cleared.</summary>
    Cleared,

    /// <summary>It has the earlier value already.</summary>
    Unchanged,

    /// <summary>It was cleared since, and perhaps created anew. It is left without <see cref="StateRevert.BringBack"/> or
    /// <see cref="RevertOptions.UndoErasures"/>.</summary>
    NotBroughtBack,

    /// <summary>It is left, because it has changed after <see cref="StateRevert.Until"/>, or after the revert that is undone.</summary>
    Spared,

    /// <summary>It is left, because it was written after the plan was made.</summary>
    Conflict,

    /// <summary>It cannot be reverted. Its example has the reason.</summary>
    Refused,
}

/// <summary>Counts for a <see cref="RevertSummary"/>.</summary>
/// <param name="plan">The counts to begin with; null for none.</param>
internal sealed class RevertTally(RevertSummary? plan = null)
{
    public const int ExamplesMax = 5;

    private const int DamagedMax = 1000;

    private readonly Dictionary<RevertOutcome, long> _counts = Enum.GetValues<RevertOutcome>()
        .ToDictionary(outcome => outcome, outcome => plan?.Counts[outcome] ?? 0);

    private readonly Dictionary<RevertOutcome, IReadOnlyList<string>> _examples = Enum.GetValues<RevertOutcome>()
        .ToDictionary(outcome => outcome, outcome => plan?.Examples[outcome] ?? []);

    private readonly List<string> _damaged = [.. plan?.Damaged?.States ?? []];
    private long _damagedCount = plan?.Damaged?.Count ?? 0;

    public long Unchecked { get; set; } = plan?.Unchecked ?? 0;

    public long Nameless { get; set; } = plan?.Nameless ?? 0;

    public string? Warning { get; set; } = plan?.Warning;

    /// <summary>Null unless the end of the revert lies between two backups, or after the last one.</summary>
    public UncertainStates? Uncertain { get; set; } = plan?.Uncertain;

    public void AddUncertain(RevertStep step) =>
        Uncertain = Uncertain! with
        {
            Count = Uncertain.Count + 1,
            Examples = Uncertain.Count < ExamplesMax ? [.. Uncertain.Examples, step.Describe(withChanges: false)] : Uncertain.Examples,
        };

    public void AddDamaged(RevertStep step)
    {
        if (_damagedCount++ < DamagedMax)
            _damaged.Add(step.Describe(withChanges: false));
    }

    public void Add(RevertOutcome outcome, RevertStep step, string? refusal = null)
    {
        if (_counts[outcome]++ < ExamplesMax)
            _examples[outcome] = [.. _examples[outcome], refusal ?? step.Describe(withChanges: outcome is RevertOutcome.Changed)];
    }

    /// <summary>Forgets the planned writes, so that their outcomes can be counted.</summary>
    public void ForgetWrites()
    {
        foreach (var outcome in (RevertOutcome[])[RevertOutcome.Changed, RevertOutcome.BroughtBack, RevertOutcome.Cleared])
            (_counts[outcome], _examples[outcome]) = (0, []);
    }

    public RevertSummary ToSummary(RevertHeader header, string? file) =>
        new()
        {
            To = header.To,
            Moment = header.Moment,
            Until = header.Until,
            UndoFile = file,
            Warning = Warning,
            Counts = _counts.ToDictionary(),
            Examples = _examples.ToDictionary(),
            Unchecked = Unchecked,
            Nameless = Nameless,
            Uncertain = Uncertain?.Count > 0 ? Uncertain : null,
            Damaged = _damagedCount > 0 ? new() { Count = _damagedCount, States = [.. _damaged] } : null,
        };
}
