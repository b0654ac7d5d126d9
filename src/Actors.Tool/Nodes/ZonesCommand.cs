using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

internal static class ZonesCommand
{
    public static Command Create(Runner runner, OperatorProgram program) =>
        ChangeCommand.CommandForAllNodes(
            runner,
            program,
            "zones",
            "Move the nodes to zones, so that the cluster survives the loss of one, and wait until the change is settled. The cluster "
                + "stays available, and all nodes must vote. The change continues if the command is interrupted. Exit code 1 if the "
                + "cluster refuses.",
            new Argument<Dictionary<string, string>>("zones")
            {
                HelpName = "NODE=ZONE",
                Description = "The nodes that get another zone. Without any, each node gets the zone in its settings.",
                Arity = ArgumentArity.ZeroOrMore,
                CustomParser = result =>
                {
                    if (ZoneList.Read(result.Tokens.Select(token => token.Value), out var zones) is { } problem)
                        result.AddError(problem);
                    return zones;
                },
            },
            zones => new ChangeCommand(
                Node: null,
                (cluster, _, token) => cluster.ChangeAsync(NodeOperations.SetZones, new(zones), token),
                state => ChangeCommand.UntilSettled(state) is { } line ? $"{Show(state)}. {line}" : null,
                (time, epoch) => $"All nodes are in their zones. That took {time.TotalSeconds:0.0} s; the cluster is in epoch {epoch}."
            ),
            $"{program.Prefix}zones",
            $"{program.Prefix}zones n1=a n2=a n3=b n4=b n5=c n6=c {program.Elsewhere}"
        );

    private static string Show(ClusterStatus state) =>
        string.Join(
            "; ",
            state
                .Nodes.GroupBy(node => node.Zone, node => node.Name)
                .Select(zone => $"{zone.Key ?? "no zone yet"}: {string.Join(", ", zone)}")
        );
}
