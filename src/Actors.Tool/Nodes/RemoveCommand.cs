using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Actors.Operations;

namespace Actors.Tool;

internal static class RemoveCommand
{
    public static Command Create(Runner runner, OperatorProgram program)
    {
        var unlessGone = program.JobOption<string?>(
            "--unless-gone",
            "For a job that may run again: succeed if the cluster does not have the node. If the cluster cannot tell, succeed only if "
                + "this host name of the node does not exist.",
            "ACTORS_UNLESS_GONE",
            host => host
        );
        unlessGone.HelpName = "HOST";
        var command = ChangeCommand.Command(
            runner,
            program,
            "remove",
            "Remove a node, and wait until the other nodes have inherited its registers. Then you can stop the node. The change "
                + "continues if the command is interrupted. Exit code 1 if the cluster refuses.",
            new Argument<string>("node") { Description = "The node to remove. It may be down." },
            node => new ChangeCommand(
                node,
                (cluster, othersMayBeDown, token) => cluster.ChangeAsync(NodeOperations.Remove, new(node, othersMayBeDown), token),
                ChangeCommand.UntilSettled,
                (time, epoch) =>
                    $"{node} is removed. Inheritance took {time.TotalSeconds:0.0} s; the cluster is in epoch {epoch}. "
                    + $"If {node} still runs, stop it now. Its data directory may be deleted."
            )
            {
                Skip = async (parsed, cluster, token) =>
                    parsed.GetValue(unlessGone) is { } host && await FindGoneAsync(cluster, node, host, token) is { } reason
                        ? Answer.Line(ExitCode.Done, new { Node = node, Skipped = true }, $"skipped: {reason}")
                        : null,
            },
            $"{program.Prefix}remove n1 {program.Elsewhere}"
        );
        command.Add(unlessGone);
        return command;
    }

    /// <summary>Why stopping the node takes no running voter away; null if that is not known.</summary>
    private static async Task<string?> FindGoneAsync(IClusterAccess cluster, string node, string host, CancellationToken token)
    {
        try
        {
            var status = await cluster.AskAsync(asked => asked.GetStatusAsync(token), token);
            if (status.Nodes.Any(each => each.Name == node))
                return null;
            // A starting node may know only its configured list.
            if (status.Decides)
                return $"The cluster has no node {node}.";
        }
        catch (Exception exception) when (exception is UnreachableException or RefusedException)
        {
            // The removal reports this, unless the host is gone.
        }
        try
        {
            await Dns.GetHostAddressesAsync(host, token);
            return null;
        }
        catch (SocketException exception)
        {
            // A name server that fails says nothing about the host.
            return exception.SocketErrorCode is SocketError.HostNotFound or SocketError.NoData
                ? $"The host {host} does not exist, and no node that answers knows {node}."
                : null;
        }
    }
}
