using Actors.Protocol.Node.Identity;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.Options;

namespace Actors.Server.Hosting;

/// <summary>Refuses a wrong configuration when it is first read, so nothing is made, opened or created with it.</summary>
internal sealed class WriteOnceNodeOptionsValidator : IValidateOptions<WriteOnceNodeOptions>
{
    private const string AsGuest = "An application that runs beside the nodes, without a disk, sets Votes = false.",
        Localhost = "For development, UseWriteOnceLocalhost() sets up one node on this machine.";

    public ValidateOptionsResult Validate(string? name, WriteOnceNodeOptions options) =>
        (options.Votes ? Problem(options) : GuestProblem(options)) is { } problem
            ? throw new OrleansConfigurationException($"{nameof(WriteOnceNodeOptions)}: {problem}")
            : ValidateOptionsResult.Success;

    internal static string? Problem(WriteOnceNodeOptions options)
    {
        if (string.Join(' ', Missing(options)) is { Length: > 0 } missing)
            return $"{missing} {(options.Nodes.Count > 0 ? AsGuest : Localhost)}";
        if (PartsProblem(options) is { } part)
            return part;
        if (options is { Join: true, Restore: true })
            return $"{nameof(options.Join)} is for a cluster that exists, and {nameof(options.Restore)} for a new one. Set one of them.";
        if (!options.Nodes.ContainsKey(options.Node))
            return $"{nameof(options.Nodes)} ({string.Join(", ", options.Nodes.Keys)}) does not have this node, '{options.Node}'. "
                + AsGuest;
        if (WriteOnceOptionsValidator.SizeProblem(options.Nodes.Keys, options.Acceptors) is { } size)
            return $"{nameof(options.Nodes)}: {size} {Localhost}";
        if (options is { Join: true, Acceptors: 1 })
            return $"{nameof(options.Join)} needs the nodes of an existing cluster in {nameof(options.Nodes)}, and their acceptors.";
        try
        {
            _ = new ClusterLayout([.. options.Nodes.Keys], options.Acceptors);
            return null;
        }
        catch (ArgumentException exception)
        {
            return $"{nameof(options.Nodes)}: {exception.Message}";
        }
    }

    /// <param name="options">The options of a guest.</param>
    internal static string? GuestProblem(WriteOnceNodeOptions options) =>
        options.DataDirectory.Length > 0
            ? $"{nameof(options.DataDirectory)} is '{options.DataDirectory}', and a guest ({nameof(options.Votes)} = false) keeps nothing. "
                + "Remove it, or let this silo vote."
        : options.Nodes.ContainsKey(options.Node)
            ? $"{nameof(options.Node)} is '{options.Node}', a node's name, and this silo is a guest ({nameof(options.Votes)} = false). "
                + "Remove it, or let this silo vote."
        : options.ListenAddress is not null
            ? $"{nameof(options.ListenAddress)} is for nodes. Set the ports and addresses of a guest in EndpointOptions."
        : options.Join ? $"{nameof(options.Join)} is for nodes. A guest ({nameof(options.Votes)} = false) needs no place among them."
        : options.Restore ? $"{nameof(options.Restore)} is for nodes. A guest ({nameof(options.Votes)} = false) waits for them."
        : options.Nodes.Count == 0 ? $"{nameof(options.Nodes)} must name at least one node."
        : PartsProblem(options);

    private static IEnumerable<string> Missing(WriteOnceNodeOptions options)
    {
        if (string.IsNullOrWhiteSpace(options.Node))
            yield return $"{nameof(options.Node)}, the name of this node, must be given.";
        if (options.Nodes.Count == 0)
            yield return $"{nameof(options.Nodes)}, the name and host:port of every node, must be given.";
        if (string.IsNullOrWhiteSpace(options.DataDirectory))
            yield return $"{nameof(options.DataDirectory)} must be given.";
    }

    /// <summary>Checks options that the parts have under the same names. The validators of the parts check the rest.</summary>
    private static string? PartsProblem(WriteOnceNodeOptions options) =>
        WriteOnceOptionsValidator.AcceptorsProblem(options.Acceptors)
        ?? WriteOnceClusteringOptionsValidator.ConnectionsProblem(options.ConnectionsMax)
        ?? WriteOnceOptionsValidator.StartTimeoutProblem(options.StartTimeout)
        ?? WriteOnceOptionsValidator.PeriodProblem(nameof(options.CompactWithin), options.CompactWithin)
        ?? WriteOnceOptionsValidator.PeriodProblem(nameof(options.ScrubWithin), options.ScrubWithin)
        ?? WriteOnceOptionsValidator.DeploymentTimeProblem(options.DeploymentTime)
        ?? WriteOnceClusteringOptionsValidator.ZoneProblem(options.Zone)
        ?? StoreProblem(options)
        ?? (NodePorts.Problem(options.Nodes) is { } problem ? $"{nameof(options.Nodes)}: {problem}" : null);

    private static string? StoreProblem(WriteOnceNodeOptions options)
    {
        try
        {
            options.ToStoreOptions().Validate();
            return null;
        }
        catch (ArgumentOutOfRangeException exception)
        {
            return exception.Message.ReplaceLineEndings(" ");
        }
    }
}
