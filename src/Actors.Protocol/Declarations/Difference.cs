namespace Actors.Protocol.Declarations;

/// <summary>One respect in which silos differ.</summary>
/// <param name="Subject">What differs, as in <c>storage 'Default': ExpireAfter</c>.</param>
/// <param name="Sides">The values, each with the silos that have it.</param>
/// <param name="MayLast">Whether silos may differ in it permanently, as those of two applications do.</param>
internal sealed record Difference(string Subject, IReadOnlyList<(string Value, IReadOnlyList<SiloId> Silos)> Sides, bool MayLast)
{
    private const string Present = "present",
        Missing = "missing";

    /// <summary>For people, as in "30.00:00:00 on n1, n2; 00:00:02 on n3".</summary>
    public override string ToString() =>
        string.Join("; ", Sides.Select(side => $"{side.Value} on {Names.Of(side.Silos.Select(silo => silo.Name))}"));

    /// <summary>All differences between some silos. Servers are compared only with each other: they have no part of an application, and
    /// releases of their own.</summary>
    public static List<Difference> Among(IReadOnlyList<(SiloId Id, SiloDeclaration Declaration)> silos)
    {
        var kinds = silos.ToLookup(silo => silo.Declaration.IsServer());
        var ofServers = AmongAlike([.. kinds[true]]);
        return kinds.Contains(false)
            ? [.. AmongAlike([.. kinds[false]]), .. ofServers.Select(each => each with { Subject = $"servers: {each.Subject}" })]
            : ofServers;
    }

    private static List<Difference> AmongAlike(IReadOnlyList<(SiloId Id, SiloDeclaration Declaration)> silos)
    {
        var features = silos.SelectMany(silo => silo.Declaration.Features).GroupBy(feature => (feature.Kind, feature.Name));
        Difference?[] all =
        [
            Of("release", silos, silo => silo.Release, mayLast: false),
            Of("ServiceId", silos, silo => $"'{silo.ServiceId}'", mayLast: !ShareScopes(silos)),
            .. Classes(silos),
            .. features.SelectMany(same => Of([.. same], silos)),
        ];
        var found = all.OfType<Difference>().ToList();
        return found.FindAll(each => each.MayLast) is [_, _, ..] lasting ? [.. found.Except(lasting), Kinds(lasting)] : found;
    }

    /// <summary>Joins the differences that are normal between applications. Each side is a kind of silo, with what sets it apart.</summary>
    private static Difference Kinds(List<Difference> differences)
    {
        var traits =
            from difference in differences
            from side in difference.Sides
            from silo in side.Silos
            group TraitOf(difference.Subject, side.Value) by silo;
        var kinds =
            from silo in traits
            let own = silo.OfType<string>().Order(StringComparer.Ordinal).DefaultIfEmpty("nothing extra")
            group silo.Key by string.Join(" + ", own) into kind
            select (kind.Key, (IReadOnlyList<SiloId>)[.. kind]);
        return new("kinds of silo", [.. kinds.OrderBy(kind => kind.Key, StringComparer.Ordinal)], MayLast: true);

        static string? TraitOf(string subject, string value) =>
            value switch
            {
                Missing => null,
                Present => subject,
                _ => $"{subject} {value}",
            };
    }

    /// <summary>A silo for which the value is null has no part in it.</summary>
    private static Difference? Of(
        string subject,
        IEnumerable<(SiloId Id, SiloDeclaration Declaration)> silos,
        Func<SiloDeclaration, string?> valueOf,
        bool mayLast
    )
    {
        var sides =
            from silo in silos
            let value = valueOf(silo.Declaration)
            where value is not null
            group silo.Id by value into side
            select (side.Key, (IReadOnlyList<SiloId>)[.. side]);
        return sides.OrderBy(side => side.Key, StringComparer.Ordinal).ToList() is [_, _, ..] all ? new(subject, all, mayLast) : null;
    }

    private static IEnumerable<Difference?> Of(List<Feature> same, IReadOnlyList<(SiloId Id, SiloDeclaration Declaration)> silos)
    {
        var feature = same[0];
        yield return Of($"{feature}", silos, silo => In(silo) is null ? Missing : Present, mayLast: !IsMissed());
        foreach (var setting in same.SelectMany(each => each.Settings.Keys).Distinct())
            yield return Of($"{feature}: {setting}", silos, silo => In(silo)?.Settings.GetValueOrDefault(setting), mayLast: false);

        Feature? In(SiloDeclaration silo) => silo.Find(feature.Kind, feature.Name);

        // Orleans places a grain on any silo with its class, where it fails for lack of what it has elsewhere.
        bool IsMissed()
        {
            var classes = silos.ToLookup(silo => In(silo.Declaration) is null, silo => silo.Declaration.Classes.Keys);
            return feature.Kind
                    is FeatureKinds.Storage
                        or FeatureKinds.Reminders
                        or FeatureKinds.Streams
                        or FeatureKinds.Journals
                        or FeatureKinds.Transactions
                        or FeatureKinds.DurableJobs
                        or FeatureKinds.Directory
                && classes[true].SelectMany(types => types).Intersect(classes[false].SelectMany(types => types)).Any();
        }
    }

    /// <summary>Classes that the same silos have are one difference: two applications may differ in hundreds.</summary>
    private static IEnumerable<Difference?> Classes(IReadOnlyList<(SiloId Id, SiloDeclaration Declaration)> silos)
    {
        var types = silos.SelectMany(silo => silo.Declaration.Classes.Keys).Distinct().Order(StringComparer.Ordinal).ToList();
        foreach (
            var same in types.GroupBy(type => string.Concat(silos.Select(silo => silo.Declaration.Classes.ContainsKey(type) ? '+' : '-')))
        )
            yield return Of(
                $"grain classes {Names.Of(same)}",
                silos,
                silo => silo.HasClass(same.First()) ? Present : Missing,
                mayLast: true
            );
        foreach (var type in types)
            yield return Of($"grain class {type}: directory", silos, silo => silo.Classes.GetValueOrDefault(type), mayLast: false);
    }

    private static bool ShareScopes(IEnumerable<(SiloId Id, SiloDeclaration Declaration)> silos) =>
        silos
            .SelectMany(silo => ServiceScope.Of(silo.Declaration).Select(scope => (scope.Name, silo.Declaration.ServiceId)))
            .Distinct()
            .CountBy(use => use.Name)
            .Any(scope => scope.Value > 1);
}
