using System.Text.RegularExpressions;
using Actors.GrainState.Versions;
using Actors.Protocol.Feeds;
using Orleans.Metadata;

namespace Actors.Server.Feeds;

/// <summary>A feed that this silo can run.</summary>
internal sealed partial record FeedDefinition(string Name, StateQuery Query, Func<IServiceProvider, IStateFeedHandler> Create)
{
    /// <summary>Precedes the name of a feed in those of its singleton and its reader of notes.</summary>
    public const string Prefix = "feed/";

    /// <summary>The setting in which a silo declares its selection.</summary>
    public const string Setting = "States";

    /// <exception cref="ArgumentException">No feed can have the name.</exception>
    public static void RequireName(string name)
    {
        if (
            name is not { Length: > 0 and <= 100 }
            || name is "." or ".."
            || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_')
        )
            throw new ArgumentException(
                $"The name of a feed has 1 to 100 ASCII letters, digits, dots, hyphens and underscores, unlike '{name}'."
            );
    }

    public static FeedSelection SelectionOf(StateQuery query) =>
        new(
            query.Storage is { } storage ? GrainLogNames.Escape(storage) : null,
            query.State is { } state ? GrainLogNames.Escape(state) : null,
            GrainLogNames.Escape(query.Prefix)
        );

    /// <summary>A selection, for people.</summary>
    public static string Describe(FeedSelection selection) =>
        Uri.UnescapeDataString(
            $"{selection.Prefix}*{(selection.State is { } state ? $", state {state}" : "")}"
                + (selection.Storage is { } storage ? $", storage {storage}" : "")
        );

    /// <summary>The reverse of <see cref="Describe"/>. Silos declare their selections only in that form.</summary>
    public static StateQuery Parse(string described)
    {
        var parts = Described().Match(described).Groups;
        return new()
        {
            Prefix = parts[1].Value,
            State = parts[2].Success ? parts[2].Value : null,
            Storage = parts[3].Success ? parts[3].Value : null,
        };
    }

    /// <summary>Lets <c>box</c> select the states of <c>BoxGrain&lt;T&gt;</c>, unless a class has the plain name.</summary>
    /// <param name="cluster">The classes of the running silos.</param>
    /// <param name="stored">What the feed has selected so far. That holds while no silo with the class runs.</param>
    public StateQuery Resolve(ClusterManifest cluster, FeedSelection? stored)
    {
        List<string> types = [.. cluster.AllGrainManifests.SelectMany(silo => silo.Grains.Keys).Select(type => $"{type}/")];
        if (Query.Prefix is not [_, .., '/'] || types.Contains(Query.Prefix))
            return Query;
        var generic = Query with { Prefix = $"{Query.Prefix[..^1]}`" };
        return stored == SelectionOf(generic) || types.Exists(type => type.StartsWith(generic.Prefix, StringComparison.Ordinal))
            ? generic
            : Query;
    }

    [GeneratedRegex(@"^(.*?)\*(?:, state (.*?))?(?:, storage (.*))?\z", RegexOptions.Singleline)]
    private static partial Regex Described();
}
