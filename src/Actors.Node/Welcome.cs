using Actors.Node.Http;
using Actors.Server.Hosting;
using Orleans.Configuration;

namespace Actors.Node;

/// <summary>The text on the console once the node has started.</summary>
internal static class Welcome
{
    /// <param name="node">Its options.</param>
    /// <param name="cluster">The id of its cluster.</param>
    /// <param name="problem">Why it is not ready; null if it is.</param>
    /// <param name="url">Where a browser on this machine finds it.</param>
    /// <param name="hasApi">Whether it serves the HTTP API.</param>
    public static string Of(WriteOnceNodeOptions node, string cluster, string? problem, string url, bool hasApi)
    {
        string?[] lines =
        [
            "",
            problem is null ? $"Ready: {node.Node}" : $"Not ready: {problem}",
            $"  Node       {node.Nodes[node.Node]} and the two ports above, data in {Path.GetFullPath(node.DataDirectory)}",
            $"  Dashboard  {url}{NodeHttp.Dashboard}",
            $"  Probes     {url}/health/live, /health/ready, /metrics",
            hasApi ? $"  API        {url}/registers/KEY, /kv/KEY, /locks/NAME, /cluster" : null,
            "An application joins as a guest with:",
            cluster == ClusterOptions.DefaultClusterId ? null : $"  --Orleans:ClusterId={cluster}",
            "  --Orleans:Clustering:ProviderType=WriteOnce --Orleans:Clustering:Votes=false",
            .. node.Nodes.Select(each => $"  --Orleans:Clustering:Nodes:{each.Key}={each.Value}"),
            node.Tls is not null ? "  and Orleans:Clustering:Tls:CaFile, :CertificateFile and :KeyFile from: actors certificates node guest"
            : node.Insecure ? "  --Orleans:Clustering:Insecure=true"
            : null,
            "Ctrl-C stops the server.",
        ];
        return string.Join(Environment.NewLine, lines.OfType<string>());
    }
}
