using System.Collections.Immutable;
using System.Net;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Reminders;
using Orleans.Metadata;

namespace Actors.Server.Tests;

/// <summary>Which silos tick the reminders of a class.</summary>
public sealed class ReminderOwnersTests
{
    private static readonly GrainId[] Grains = [.. Enumerable.Range(0, 300).Select(key => GrainId.Create("alarm`1[[int]]", $"{key}"))];

    /// <param name="silos">A word for each: T for our table, R for another one, S for ours in another service, C for the class; ? if it
    /// has not told.</param>
    /// <param name="owners">The places of the owners.</param>
    /// <param name="ticks">Whether any silo has a share.</param>
    [Theory]
    [InlineData("TC TC TC", "0 1 2", true)]
    [InlineData("TC C -", "0", true)]
    [InlineData("TC RC SC TC", "0 3", true)]
    [InlineData("T TC T", "1", true)]
    [InlineData("T T C", "0 1", true)]
    [InlineData("T T -", "0 1", false)]
    [InlineData("C RC SC", "none", false)]
    [InlineData("TC ? T", "0 1", true)]
    [InlineData("T ? C", "1", true)]
    public void Only_silos_with_the_table_tick_and_those_with_the_class_first(string silos, string owners, bool ticks)
    {
        var all = new ReminderOwners(Parse(silos), "shop", new());
        Assert.Equal(owners, string.Join(' ', Grains.Select(grain => all.OwnerOf(grain)?.Name ?? "none").Distinct().Order()));
        Assert.Equal(ticks, all.Active.Any(silo => all.ShareOf(silo.Address, "alarm`1").Any()));
    }

    private static List<RunningSilo> Parse(string silos) => [.. silos.Split(' ').Select(Silo)];

    private static RunningSilo Silo(string parts, int place)
    {
        if (parts == "?")
            return new($"{place}", SiloAddress.New(IPAddress.Loopback, 1 + place, 1), Manifest: null, Declaration: null);
        var classes = ImmutableDictionary<GrainType, GrainProperties>.Empty;
        if (parts.Contains('C'))
            classes = classes.Add(GrainType.Create("alarm`1"), new(ImmutableDictionary.Create<string, string>(StringComparer.Ordinal)));
        Feature[] table = parts.AsSpan().ContainsAny("TRS")
            ? [Feature.Of(FeatureKinds.Reminders, "", (SettingNames.Provider, parts.Contains('R') ? "Redis" : "WriteOnce"))]
            : [];
        return new(
            $"{place}",
            SiloAddress.New(IPAddress.Loopback, 1 + place, 1),
            new(classes, ImmutableDictionary<GrainInterfaceType, GrainInterfaceProperties>.Empty),
            new("0.6", 11, parts.Contains('S') ? "other" : "shop", new Dictionary<string, string>(), table)
        );
    }
}
