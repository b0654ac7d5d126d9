namespace Actors.Protocol.Declarations;

/// <summary>The settings of a storage that decide when states and tombstones go.</summary>
/// <param name="ExpireAfter">Null if states do not expire.</param>
/// <param name="Moves">Whether the storage has <c>MoveFrom</c>.</param>
internal sealed record StateRule(TimeSpan? ExpireAfter, bool Moves)
{
    public static StateRule Of(Feature storage) =>
        new(storage.TimeOf(SettingNames.ExpireAfter), storage.ValueOf(SettingNames.MoveFrom) is not null);

    /// <summary>The rule that destroys only what all of these would; null if there is none.</summary>
    public static StateRule? Longest(IEnumerable<StateRule> rules) =>
        rules.ToList() is [_, ..] all
            ? new(all.Exists(rule => rule.ExpireAfter is null) ? null : all.Max(rule => rule.ExpireAfter), all.Exists(rule => rule.Moves))
            : null;
}
