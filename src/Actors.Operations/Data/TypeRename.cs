namespace Actors.Operations;

/// <summary>Gives the stored data of one grain type to another.</summary>
/// <param name="From">The old type. <c>box</c> includes the generic <c>box`1</c> with any arguments, and <c>box/</c> does not.</param>
/// <param name="To">The new type.</param>
internal sealed record TypeRename(string From, string To)
{
    /// <summary>Whether the old state or reminder replaces one that the new type has.</summary>
    public bool Overwrites { get; init; }

    /// <summary>Whether to move states that an unfinished transaction needs.</summary>
    public bool IgnoresTransactions { get; init; }

    /// <summary>The name of a state that changes too; null for none.</summary>
    public string? FromState { get; init; }

    /// <summary>Its new name.</summary>
    public string? ToState { get; init; }

    private string Old => From.TrimEnd('/');

    private string New => To.TrimEnd('/') is var plain && IsOpen(Old) && !plain.Contains('`') ? plain + ArityOf(Old) : plain;

    /// <summary>What the ids of the old grains begin with.</summary>
    public string[] Prefixes() =>
        IsOpen(Old) ? [$"{Old}["]
        : From.EndsWith('/') || Old.Contains('`') || New.Contains('`') ? [$"{Old}/"]
        : [$"{Old}/", $"{Old}`"];

    /// <summary>Why it cannot be done; null if it can.</summary>
    public string? Problem() =>
        Old.Length == 0 || New.Length == 0 ? "Name the old and the new grain type, as in: cart basket."
        : (FromState is null) != (ToState is null) || FromState is "" || ToState is "" ? "Name the old and the new state: OLD=NEW."
        : PaddedNames.CauseOf(New, ToState) is [_, .. var padding] ? $"{padding} Remove the white space from the new name."
        : (IsOpen(Old) || IsOpen(New)) && ArityOf(Old) != ArityOf(New)
            ? $"'{Old}' and '{New}' differ in their type parameters. Rename each type with its arguments, as 'state types' shows it."
        : Concerns(New) ? $"The ids of '{Old}' and '{New}' would begin alike. Choose another type."
        : null;

    /// <summary>Whether a class of this grain type may use the old data.</summary>
    public bool Concerns(string type) =>
        type + (IsOpen(type) ? '[' : '/') is var own
        && Array.Exists(Prefixes(), prefix =>
            own.StartsWith(prefix, StringComparison.Ordinal) || prefix.StartsWith(own, StringComparison.Ordinal)
        );

    /// <summary>The new id of an old grain.</summary>
    public string Of(string grain) => New + grain[Old.Length..];

    /// <summary>The new place of an old state.</summary>
    public GrainStateId Of(GrainStateId id) =>
        new(GrainId.Parse(Of(id.Grain.ToString())), id.State == FromState ? ToState! : id.State, id.Storage);

    /// <summary>Whether a state has the full name of the old class, as that of a <c>JournaledGrain</c> has, and gets no other.</summary>
    public bool Strands(string state) =>
        state != FromState
        && state.Split('`')[0].Split('.', '+') is [_, .., var name]
        && Old.Split('`')[0] is var type
        && (name.Equals($"{type}Grain", StringComparison.OrdinalIgnoreCase) || name.Equals(type, StringComparison.OrdinalIgnoreCase));

    private static bool IsOpen(string type) => type.Contains('`') && char.IsAsciiDigit(type[^1]);

    private static string ArityOf(string type) => type.IndexOf('`') is >= 0 and var mark ? type[mark..] : "";
}

/// <summary>What one step of a <see cref="TypeRename"/> has moved, or would move.</summary>
/// <param name="Next">The token for the next step; null after the last one.</param>
/// <param name="States">The states that the new type has got.</param>
/// <param name="Overwritten">How many of them have replaced another state.</param>
/// <param name="Unchecked">How many of them no class has read.</param>
/// <param name="Reminders">The reminders that the old type has lost.</param>
/// <param name="Fences">The grains whose fencing tokens go on above those of the old type.</param>
/// <param name="Nameless">See <see cref="StatePage.Nameless"/>.</param>
/// <param name="Taken">A sentence for each state that stays, because the new type has another one.</param>
/// <param name="Refused">A sentence for each state that stays for another reason.</param>
/// <param name="Feeds">A sentence for each feed that the rename affects, in the first step of a dry run.</param>
/// <param name="Journals">The journals of durable grains, which keep the old ids, in the first step of a dry run.</param>
internal sealed record RenameStep(
    string? Next,
    int States = 0,
    int Overwritten = 0,
    int Unchecked = 0,
    int Reminders = 0,
    int Fences = 0,
    int Nameless = 0,
    IReadOnlyList<string>? Taken = null,
    IReadOnlyList<string>? Refused = null,
    IReadOnlyList<string>? Feeds = null,
    int Journals = 0
);
