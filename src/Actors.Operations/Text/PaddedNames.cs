using System.Globalization;

namespace Actors.Operations;

/// <summary>Names with white space or invisible characters around them, as from a spreadsheet. An application may really use such a name,
/// so no name is trimmed before it is looked up.</summary>
internal static class PaddedNames
{
    public static string Trim(string name) => name.Trim([.. name.Where(IsBlank), ' ']);

    /// <summary>Trims the grain type, the state and the storage. A key is the application's data.</summary>
    public static GrainStateId Trim(GrainStateId id) =>
        new(GrainId.Create(new GrainType(IdSpan.Create(Trim($"{id.Grain.Type}"))), id.Grain.Key), Trim(id.State), Trim(id.Storage));

    /// <summary>Whether a typed name differs from another, but only in its padding or its letter case.</summary>
    public static bool IsTypoOf(string? typed, string name) =>
        typed is not null && typed != name && Trim(typed).Equals(Trim(name), StringComparison.OrdinalIgnoreCase);

    /// <summary>A sentence, after a space, about the first padded name; empty if there is none.</summary>
    public static string CauseOf(params IEnumerable<string?> names) =>
        names.FirstOrDefault(name => name is [_, ..] && (IsBlank(name[0]) || IsBlank(name[^1]))) is { } padded
            ? $" '{padded}' {(IsBlank(padded[0]) ? "begins" : "ends")} with white space (U+{(int)padded[IsBlank(padded[0]) ? 0 : ^1]:X4})."
            : "";

    /// <inheritdoc cref="CauseOf(IEnumerable{string})"/>
    public static string CauseOf(GrainStateId id) => CauseOf($"{id.Grain.Type}", id.State, id.Storage);

    /// <inheritdoc cref="CauseOf(IEnumerable{string})"/>
    public static string CauseOf(StateQuery query) => CauseOf(query.Prefix.Split('/')[0], query.State, query.Storage, query.Prefix);

    /// <summary>Also a byte order mark, and a space without width.</summary>
    private static bool IsBlank(char c) => char.IsWhiteSpace(c) || char.GetUnicodeCategory(c) is UnicodeCategory.Format;
}
