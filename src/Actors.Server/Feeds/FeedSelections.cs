using Actors.GrainState.Listing;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Protocol.Feeds;
using Actors.Server.Data;
using Actors.Server.Declarations;
using Actors.Settings;

namespace Actors.Server.Feeds;

/// <summary>A silo's selection for a feed, beside those of the other running silos.</summary>
/// <param name="Yields">Whether another silo should run the feed: it selects more, or has the selection that the target has.</param>
/// <param name="IsDisputed">Whether another silo selects states that this one does not.</param>
/// <param name="Silent">A silo whose selection is unknown; null if all have answered.</param>
internal sealed record SelectionView(StateQuery Query, bool Yields, bool IsDisputed, RunningSilo? Silent);

/// <summary>A selection that matches no class and no state.</summary>
/// <param name="IsTypo">Whether the selection is another spelling of one that matches.</param>
internal sealed record UnmatchedSelection(string Detail, bool IsTypo);

/// <summary>Keeps a canary or a typo from emptying a feed's target.</summary>
internal sealed class FeedSelections(DeclaredSilos silos, IClusterManifestProvider manifests, StateListing states, StateClasses classes)
{
    private const int EditsMax = 2;

    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(250);

    /// <param name="stored">The selection of the feed's record.</param>
    public async Task<SelectionView> CompareAsync(FeedDefinition feed, FeedSelection? stored, CancellationToken cancellationToken)
    {
        var (running, own) = (await silos.AllAsync(Timeout, cancellationToken), feed.Resolve(manifests.Current, stored));
        List<StateQuery> others =
        [
            .. running
                .Select(silo => silo.Declaration?.Find(FeatureKinds.Feed, feed.Name)?.ValueOf(FeedDefinition.Setting))
                .OfType<string>()
                .Except([FeedDefinition.Describe(FeedDefinition.SelectionOf(feed.Query))])
                .Select(text => (feed with { Query = FeedDefinition.Parse(text) }).Resolve(manifests.Current, stored))
                .Where(other => !Includes(own, other)),
        ];
        return new(
            own,
            others.Exists(other => Includes(other, own) || FeedDefinition.SelectionOf(other) == stored),
            others is not [],
            Array.Find(running, silo => !silo.HasAnswered)
        );
    }

    /// <summary>Null if a class of a running silo or a stored state matches the selection.</summary>
    public async Task<UnmatchedSelection?> FindUnmatchedAsync(StateQuery query, CancellationToken cancellationToken)
    {
        List<string> types =
        [
            .. manifests.Current.AllGrainManifests.SelectMany(silo => silo.Grains.Keys).Distinct().Select(type => $"{type}"),
        ];
        var matching = types.FindAll(type => Overlap(((StateQuery)type).Prefix, query.Prefix));
        var typed = query.Prefix.Split('/')[0];
        var meant = matching is [] ? SpellingOf(typed, types) : SpellingOf(query, matching);
        if ((matching is not [] && meant is null) || await states.HasAnyAsync(query, cancellationToken))
            return null;
        var nearest = meant ?? types.Where(type => Distance(type) <= EditsMax).MinBy(Distance);
        return new(
            $"The selection '{FeedDefinition.Describe(FeedDefinition.SelectionOf(query))}' matches no grain class and no state."
                + PaddedNames.CauseOf(query)
                + (nearest is null ? "" : $" Do you mean {nearest}?"),
            IsTypo: meant is not null
        );

        int Distance(string type) => UnknownKeys.Distance(typed.ToLowerInvariant(), type);
    }

    /// <summary>What a rename does to a feed; null for nothing.</summary>
    public static string? EffectOf(TypeRename rename, FeedStatus feed)
    {
        if (feed.States is "")
            return null;
        var query = FeedDefinition.Parse(feed.States);
        var hasOld = Array.Exists(rename.Prefixes(), prefix => Overlap(prefix, query.Prefix));
        var hasNew = Array.Exists(rename.Prefixes(), prefix => Overlap(rename.Of(prefix), query.Prefix));
        var effect = (hasOld, hasNew && (query.State is null || query.State != rename.FromState || query.State == rename.ToState)) switch
        {
            (true, true) => "Its target gets the moved states under their new ids.",
            (true, false) => $"Its target loses the moved states until the feed selects '{rename.To}'.",
            (false, true) => "Its target gains the moved states.",
            _ => null,
        };
        return effect is null ? null : $"Feed '{feed.Name}' selects {feed.States}. {effect}";
    }

    private static bool Includes(StateQuery wide, StateQuery narrow) =>
        (wide.Storage ?? narrow.Storage) == narrow.Storage
        && (wide.State ?? narrow.State) == narrow.State
        && narrow.Prefix.StartsWith(wide.Prefix, StringComparison.Ordinal);

    private static bool Overlap(string prefix, string other) =>
        prefix.StartsWith(other, StringComparison.Ordinal) || other.StartsWith(prefix, StringComparison.Ordinal);

    private static string? SpellingOf(string typed, List<string> types) =>
        types.Select(type => type.Split('`')[0]).Intersect(GrainKeys.TypesLike(typed), StringComparer.OrdinalIgnoreCase).FirstOrDefault();

    /// <summary>A declared name of a state or a storage that differs from the selected one only in its case or padding.</summary>
    private string? SpellingOf(StateQuery query, List<string> types)
    {
        var declared = types.SelectMany(type => classes.Of(GrainType.Create(type)));
        return Like(query.State, declared.Select(each => each.State)) ?? Like(query.Storage, declared.Select(each => each.Storage));

        static string? Like(string? typed, IEnumerable<string> names) =>
            typed is null || names.Contains(typed) ? null : names.FirstOrDefault(name => PaddedNames.IsTypoOf(typed, name));
    }
}
