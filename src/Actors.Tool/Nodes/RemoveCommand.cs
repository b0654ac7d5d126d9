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
            "For a job that may run again: succeed if this host name of the node does not exist, unless the cluster lists the node.",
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
                    parsed.GetValue(unlessGone) is { } host && await IsGoneAsync(host, token) && !await IsListedAsync(cluster, node, token)
                        ? Answer.Line(
                            ExitCode.Done,
                            new { Node = node, Skipped = true },
                            $"skipped: The host {host} does not exist, and no node that answers lists {node}."
                        )
                        : null,
            },
            $"{program.Prefix}remove n1 {program.Elsewhere}"
        );
        command.Add(unlessGone);
        return command;
    }

    /// <summary>A name server that fails says nothing about the host. <c>HostResolver</c> does not tell that failure apart.</summary>
    private static async Task<bool> IsGoneAsync(string host, CancellationToken token)
    {
        try
        {
            await Dns.GetHostAddressesAsync(host, token);
            return false;
        }
        catch (SocketException exception)
        {
            return exception.SocketErrorCode is SocketError.HostNotFound or SocketError.NoData;
        }
    }

    private static async Task<bool> IsListedAsync(IClusterAccess cluster, string node, CancellationToken token)
    {
        try
        {
            return (await cluster.AskAsync(asked => asked.GetStatusAsync(token), token)).Nodes.Any(each => each.Name == node);
        }
        catch (Exception exception) when (exception is UnreachableException or RefusedException)
        {
            // The job must not hold up the upgrade that starts or repairs the cluster.
            return false;
        }
    }
}
