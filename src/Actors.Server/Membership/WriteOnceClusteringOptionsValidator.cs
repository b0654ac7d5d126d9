using System.Text;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Membership;

/// <summary>Refuses a wrong configuration when it is first read, so nothing is opened or created with it.</summary>
internal sealed class WriteOnceClusteringOptionsValidator(IOptions<SiloOptions> silo, IOptions<ClusterOptions> cluster)
    : IValidateOptions<WriteOnceClusteringOptions>
{
    /// <summary>With the words around it a register's key has room for this many bytes of it.</summary>
    private const int ClusterIdBytesMax = 256;

    public ValidateOptionsResult Validate(string? name, WriteOnceClusteringOptions options) =>
        Problem(options, silo.Value.SiloName, cluster.Value.ClusterId) is { } problem
            ? throw new OrleansConfigurationException($"{nameof(WriteOnceClusteringOptions)}: {problem}")
            : ValidateOptionsResult.Success;

    internal static string? Problem(WriteOnceClusteringOptions options, string node, string? clusterId)
    {
        if (options.Votes && string.IsNullOrWhiteSpace(options.DataDirectory))
            return $"{nameof(options.DataDirectory)} must be given.";
        if (options.Nodes.Count == 0)
            return $"{nameof(options.Nodes)}, the name and host:port of every node, must be given.";
        if (!options.Votes && options.Nodes.ContainsKey(node))
            return $"{nameof(options.Nodes)} has '{node}', the name of this guest ({nameof(options.Votes)} = false). "
                + "Give the guest another name.";
        if (clusterId is null)
            return "ClusterOptions.ClusterId is null. Give the setting Orleans:ClusterId a value, or remove the setting.";
        if (Encoding.UTF8.GetByteCount(clusterId) is 0 or > ClusterIdBytesMax)
            return $"ClusterOptions.ClusterId must have 1 to {ClusterIdBytesMax} bytes of UTF-8; it is '{clusterId}'.";
        foreach (var (name, address) in options.Nodes)
            if (!NodeAddress.TryParse(address, out _))
                return $"{nameof(options.Nodes)}: '{address}' of node '{name}' is not host:port.";
        var acceptors = options.IsSingleNode ? 1 : 3;
        if (options.Votes && SingleNode.Problem([.. options.Nodes.Keys], acceptors, "Acceptors = 1 in UseWriteOnce") is { } size)
            return size;
        try
        {
            if (options.Votes && ClusterIdentity.New(clusterId, options.Nodes.Keys).ToLayout().IndexOf(node) < 0)
                return $"{nameof(options.Nodes)} ({string.Join(", ", options.Nodes.Keys)}) "
                    + $"does not have this node, '{node}' (SiloOptions.SiloName).";
        }
        catch (ArgumentException exception)
        {
            return exception.Message;
        }
        return Range(nameof(options.OperationTimeout), options.OperationTimeout, TimeSpan.FromMilliseconds(100), TimeSpan.FromMinutes(1))
            ?? Range(nameof(options.StartTimeout), options.StartTimeout, TimeSpan.Zero, TimeSpan.FromHours(1))
            ?? Range(nameof(options.MessageTimeout), options.MessageTimeout, TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(10))
            ?? Range(nameof(options.ConnectTimeout), options.ConnectTimeout, TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(10))
            ?? ConnectionsProblem(options.ConnectionsMax)
            ?? ZoneProblem(options.Zone)
            ?? options.Tls?.ProblemOf(clusterId, ClusterRole.Node, options.Votes ? node : null)
            ?? options.Proposer.Problem(options.OperationTimeout)
            ?? (
                options.Proposer.BatchSizeMax > Wire.BatchSizeMax
                    ? $"{nameof(options.Proposer)}.{nameof(options.Proposer.BatchSizeMax)} must be "
                        + $"at most {Wire.BatchSizeMax}; it is {options.Proposer.BatchSizeMax}."
                : options.Proposer.BatchBytesMax > Wire.BatchBytesMax
                    ? $"{nameof(options.Proposer)}.{nameof(options.Proposer.BatchBytesMax)} must be "
                        + $"at most {Wire.BatchBytesMax}; it is {options.Proposer.BatchBytesMax}."
                : null
            );
    }

    internal static string? ConnectionsProblem(int most) =>
        most is < 8 or > 1_000_000
            ? $"{nameof(WriteOnceClusteringOptions.ConnectionsMax)} must be between 8 and 1000000; it is {most}."
            : null;

    internal static string? ZoneProblem(string? zone) =>
        ZoneRules.ProblemOf(zone) is { } problem ? $"{nameof(WriteOnceClusteringOptions.Zone)}: {problem}" : null;

    private static string? Range(string option, TimeSpan value, TimeSpan least, TimeSpan most) =>
        value < least || value > most ? $"{option} must be between {least} and {most}; it is {value}." : null;
}
