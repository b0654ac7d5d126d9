using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Hosting;

/// <summary>Finds a list of nodes that .NET has put together from two lists: it merges the settings of several sources. The cluster would
/// keep the merged list, because its stores remember it.</summary>
internal static partial class MergedNodes
{
    /// <summary>Warns if that has happened.</summary>
    public static void Warn(IServiceProvider services, IConfigurationSection nodes)
    {
        if (services.GetService<IConfiguration>() is IConfigurationRoot root && Problem(root, nodes.Path) is { } problem)
            LogMerged(services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(MergedNodes)), problem);
    }

    private static string? Problem(IConfigurationRoot root, string path)
    {
        var lists = ProvidersOf(root)
            .Select(source => (Source: $"{source}", Names: source.GetChildKeys([], path).ToHashSet(StringComparer.OrdinalIgnoreCase)))
            .ToList();
        foreach (var (one, other) in lists.SelectMany((one, i) => lists.Skip(i + 1).Select(other => (one, other))))
            if (!one.Names.IsSubsetOf(other.Names) && !other.Names.IsSubsetOf(one.Names))
                return $"{path} has {string.Join(", ", one.Names)} from {one.Source} and {string.Join(", ", other.Names)} from "
                    + $"{other.Source}. .NET merges such lists, so all of these are nodes of this cluster.";
        return null;
    }

    private static IEnumerable<IConfigurationProvider> ProvidersOf(IConfigurationRoot root) =>
        root.Providers.SelectMany(provider =>
            provider is ChainedConfigurationProvider { Configuration: IConfigurationRoot inner } ? ProvidersOf(inner) : [provider]
        );

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Problem} The cluster keeps the list of its first start. If you meant one of the lists, stop the nodes and name "
            + "all nodes in one source only."
    )]
    private static partial void LogMerged(ILogger logger, string problem);
}
