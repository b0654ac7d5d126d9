using Actors.Protocol.Feeds;

namespace Actors.Simulation.Feeds;

/// <summary>The rules of a feed as a world calls them, with at most one mistake.</summary>
internal sealed record FeedSabotage(string Name)
{
    public static FeedSabotage None { get; } = new("none");

    public static IReadOnlyList<FeedSabotage> All { get; } =
    [
        new("forget-open-vote") { Settle = (place, head, _) => place.Settle(head with { IsOfAll = true }, head.Slot) },
        new("forget-silent-vote") { Settle = (place, head, decided) => place.Settle(head with { IsOfAll = true }, decided) },
        new("pass-silent-store") { Pass = (place, notes, _) => place.Pass(notes, new HashSet<string>()) },
        new("store-no-open-logs") { Stored = place => place with { Open = [] } },
        new("forget-gaps") { Pass = (place, notes, silent) => place.Pass(notes, silent) with { Gaps = [] } },
        new("no-list-after-loss")
        {
            Regain = (place, notes, version) => place.Regain(notes, version) is { } next ? next with { List = place.List } : null,
        },
        new("ignore-new-layout")
        {
            Regain = (place, notes, version) => (place with { Placement = notes.Placement }).Regain(notes, version),
        },
        new("remove-no-rows") { Regain = (place, notes, _) => place.Regain(notes, 0) },
        new("deliver-a-vote") { TrustsVotes = true },
        new("target-without-fence") { Fences = false },
    ];

    public Func<FeedPlace, FeedHead, long, FeedPlace> Settle { get; init; } = (place, head, decided) => place.Settle(head, decided);

    public Func<FeedPlace, FeedNotes, HashSet<string>, FeedPlace> Pass { get; init; } = (place, notes, silent) => place.Pass(notes, silent);

    public Func<FeedPlace, FeedNotes, long, FeedPlace?> Regain { get; init; } = (place, notes, version) => place.Regain(notes, version);

    public Func<FeedPlace, FeedPlace> Stored { get; init; } = place => place;

    public bool TrustsVotes { get; init; }

    public bool Fences { get; init; } = true;

    /// <summary>The first world in which the mistake does harm; null if there is none.</summary>
    public FeedWorld? Catch(int worldsMax) =>
        Enumerable.Range(1, worldsMax).Select(seed => new FeedWorld(seed, this).Run()).FirstOrDefault(world => world.Violation is not null);
}
