using System.Runtime.InteropServices;
using Actors.Operations;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Diagnostics;
using Actors.Server.Transport;

namespace Actors.Server.Operator;

/// <summary>What a maintainer asks for first, as one node has it.</summary>
/// <param name="At">Its time of day.</param>
/// <param name="Versions">Those of this library, of Orleans, of .NET and of the operating system.</param>
/// <param name="Configuration">The options of the node. Of certificates, only the paths of the files.</param>
/// <param name="Figures">The figures of the nodes; null before the silo serves.</param>
/// <param name="Log">The latest lines of the log.</param>
internal sealed record SupportReport(
    string Node,
    DateTimeOffset At,
    IReadOnlyDictionary<string, string?> Versions,
    IReadOnlyDictionary<string, object?> Configuration,
    ClusterStatus Status,
    IReadOnlyList<NodeReport>? Figures,
    IReadOnlyList<string> Log
)
{
    /// <summary>The versions of this process.</summary>
    public static IReadOnlyDictionary<string, string?> VersionsNow { get; } =
        new Dictionary<string, string?>
        {
            ["actors"] = NodeDetails.ThisVersion,
            ["orleans"] = typeof(IGrainFactory).Assembly.GetName().Version?.ToString(),
            ["dotnet"] = RuntimeInformation.FrameworkDescription,
            ["system"] = $"{RuntimeInformation.OSDescription} {RuntimeInformation.OSArchitecture}",
        };

    /// <summary>What a node is configured with.</summary>
    public static IReadOnlyDictionary<string, object?> Show(WriteOnceClusteringOptions options) =>
        new Dictionary<string, object?>
        {
            ["nodes"] = options.Nodes,
            ["dataDirectory"] = options.DataDirectory,
            ["zone"] = options.Zone,
            ["join"] = options.Join,
            ["restore"] = options.Restore,
            ["listenAddress"] = options.ListenAddress?.ToString(),
            ["tls"] = options.Tls is { } tls ? new[] { tls.CaFile, tls.CertificateFile, tls.KeyFile } : null,
            ["insecure"] = options.Insecure,
            ["connectionsMax"] = options.ConnectionsMax,
            ["operationTimeout"] = options.OperationTimeout,
            ["messageTimeout"] = options.MessageTimeout,
            ["connectTimeout"] = options.ConnectTimeout,
            ["startTimeout"] = options.StartTimeout,
        };
}
