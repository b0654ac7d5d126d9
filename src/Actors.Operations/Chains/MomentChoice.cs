using System.Text.RegularExpressions;

namespace Actors.Operations;

/// <summary>Which moment of a directory a caller wants. The default is the latest one.</summary>
/// <param name="Time">Asks for the last moment at or before this time.</param>
/// <param name="Id">Asks for the moment with this id.</param>
/// <param name="Timeline">The id of a timeline or of a cluster, if the directory has several.</param>
/// <param name="IsRelative">Whether the time counts from now, so that the same words soon mean another moment.</param>
internal readonly partial record struct MomentChoice(
    DateTimeOffset? Time = null,
    string? Id = null,
    string? Timeline = null,
    bool IsRelative = false
)
{
    /// <summary>Says how an ambiguous text was understood; null for any other.</summary>
    public string? Ambiguity { get; private init; }

    public static implicit operator MomentChoice(DateTimeOffset? time) => new(time);

    /// <summary>Reads the id of a moment, or a time: see <see cref="Moments.Parse"/>. Null if the text is neither.</summary>
    public static MomentChoice? Parse(string text, TimeProvider time) =>
        IdIn().Match(text.Trim()) is { Success: true } id ? new(Id: id.Groups["id"].Value.ToLowerInvariant())
        : Moments.Parse(text, time) is not { } at ? default(MomentChoice?)
        : Moments.ParseAgo(text) is var ago && ago == TimeSpan.Zero ? new MomentChoice()
        : new MomentChoice(at, IsRelative: ago is not null)
        {
            Ambiguity = Moments.IsAmbiguous(text)
                ? $"'{text}' is read as {Moments.Show(at)}: M means minutes. For a month, write 30d."
                : null,
        };

    [GeneratedRegex(@"(^|\bmoment\s)(?<id>[0-9a-f]{12})\)?$", RegexOptions.IgnoreCase)]
    private static partial Regex IdIn();
}
