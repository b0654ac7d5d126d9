using Actors.ClusterClient.Orleans10;
using Actors.Infrastructure;
using Actors.Protocol.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.GrainDirectory;

namespace Actors.Server.Declarations;

/// <summary>How silos take part in Orleans' distributed grain directory. Each silo holds a part of the directory, also a server.</summary>
internal static class DirectoryUse
{
    private const string Setting = nameof(DistributedDirectory),
        RangeLease = nameof(GrainDirectoryOptions.RangeLeaseDuration),
        Default = GrainDirectoryAttribute.DEFAULT_GRAIN_DIRECTORY;

    /// <summary>Adds the range lease to the declaration of a silo with that directory. A server declares the directory as a setting: with
    /// one more feature, other silos would take it for a part of the application.</summary>
    public static SiloDeclaration Declare(SiloDeclaration silo, IServiceProvider services)
    {
        if (!silo.Features.Any(IsDistributed))
            return silo;
        var lease = services.GetRequiredService<IOptions<GrainDirectoryOptions>>().Value.RangeLeaseDuration;
        var server = silo with { Features = [.. silo.Features.Where(feature => !IsDistributed(feature))] };
        var (plain, clustering) = (
            server.IsServer() ? server : silo,
            Feature.Of(FeatureKinds.Clustering, "", (Setting, UseOf(silo)), (RangeLease, lease))
        );
        return plain with { Features = [.. plain.Features.Select(feature => feature.Kind == clustering.Kind ? clustering : feature)] };
    }

    /// <summary>Null if the servers fit the other silos. Those are compared with each other in all their features.</summary>
    public static Finding? FindMixed(IReadOnlyList<(SiloId Id, SiloDeclaration Declaration)> silos)
    {
        var servers = silos.Where(silo => silo.Declaration.IsServer()).ToList();
        if (servers is [])
            return null;
        var uses = silos.ToLookup(silo => UseOf(silo.Declaration), silo => silo.Id.Name);
        if (uses.Count > 1)
        {
            var sides = uses.OrderBy(use => use.Key, StringComparer.Ordinal).Select(use => $"{use.Key} on {Names.Of(use)}");
            return Mixed(
                $"Silos differ in Orleans' distributed directory: {string.Join("; ", sides)}.",
                "If the guests use that directory, restart each server with --distributed-directory; for a directory with a name, with "
                    + $"--Orleans:Clustering:{Setting}=NAME. Otherwise remove that setting."
            );
        }
        var longest = silos.Max(silo => LeaseOf(silo.Declaration));
        return servers.Where(server => LeaseOf(server.Declaration) < longest).Select(server => server.Id.Name).ToList() is [_, ..] brief
            ? Mixed(
                $"The {RangeLease} of Orleans' distributed directory is shorter on {Names.Of(brief)} than on other silos.",
                $"Restart each of these servers with this option: --Orleans:Clustering:{RangeLease}={longest}"
            )
            : null;

        Finding Mixed(string detail, string remedy) =>
            new(ProblemNames.DirectoryMixed, "the grain directory", $"{detail} A grain can have two activations.", remedy) { Silos = [] };
    }

    private static bool IsDistributed(Feature feature) =>
        feature.Kind == FeatureKinds.Directory && feature.ValueOf(SettingNames.Provider) == DistributedDirectory.Name;

    /// <summary>All names lead to one directory, but only the default name replaces Orleans' other directory.</summary>
    private static string UseOf(SiloDeclaration silo) =>
        silo.Find(FeatureKinds.Clustering)?.ValueOf(Setting)
        ?? silo.Features.Where(IsDistributed).Select(feature => feature.Name == Default ? Default : "named").Min(StringComparer.Ordinal)
        ?? Feature.None;

    private static TimeSpan? LeaseOf(SiloDeclaration silo) => silo.Find(FeatureKinds.Clustering)?.TimeOf(RangeLease);
}
