using System.CommandLine;
using System.Diagnostics;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Scale;

namespace Actors.Simulation.Commands;

/// <summary><c>placement</c>: how evenly rendezvous hashing spreads registers if there are more nodes than acceptors, and the
/// resulting work of a node: see <see cref="StateLoad"/>.</summary>
internal static class PlacementCommand
{
    private static readonly (int Nodes, int Acceptors)[] Clusters =
    [
        (3, 3),
        (5, 3),
        (7, 3),
        (9, 3),
        (15, 3),
        (33, 3),
        (99, 3),
        (5, 5),
        (9, 5),
        (33, 5),
        (99, 5),
    ];

    private static readonly int[] Sizes = [3, 6, 12, 24, 48, 99];

    public static Command Make()
    {
        var keys = new Option<int>("--keys")
        {
            Description = "Registers to place. Default: 1000000.",
            DefaultValueFactory = _ => 1_000_000,
        };
        var grains = new Option<int>("--grains")
        {
            Description = "Grains that write their state. Default: 600.",
            DefaultValueFactory = _ => 600,
        };
        var command = new Command("placement", "Show how evenly registers spread over the nodes, and what each costs a node.")
        {
            keys,
            grains,
        };
        command.SetAction(parsed =>
        {
            Spread(parsed.GetValue(keys));
            Count(new StateLoad(parsed.GetValue(grains), Writes: 32, Pause: TimeSpan.FromMilliseconds(100)));
            Count(new StateLoad(parsed.GetValue(grains), Writes: 32, Pause: TimeSpan.FromSeconds(2)));
        });
        return command;
    }

    private static void Spread(int keys)
    {
        Console.WriteLine($"{keys:N0} registers: how many each node keeps, and its synced acceptances per 1,000 decisions");
        Console.WriteLine(
            "| nodes | acceptors | fewest | mean | most | most / mean | acceptances, busiest node | choosing the acceptors |"
        );
        Console.WriteLine("|---|---|---|---|---|---|---|---|");
        foreach (var (nodes, acceptors) in Clusters)
        {
            var layout = new ClusterLayout(Enumerable.Range(1, nodes).Select(number => $"n{number}"), acceptors);
            var counts = new int[nodes];
            var began = Stopwatch.GetTimestamp();
            for (var i = 0; i < keys; i++)
                foreach (var node in layout.AcceptorsOf(new RegisterKey($"orders/{i}/outcome")))
                    counts[node]++;
            var each = Stopwatch.GetElapsedTime(began) / keys;
            var mean = (double)keys * acceptors / nodes;
            Console.WriteLine(
                $"| {nodes} | {acceptors} | {counts.Min():N0} | {mean:N0} | {counts.Max():N0} | "
                    + $"{counts.Max() / mean:N4} | {1000.0 * counts.Max() / keys:N1} | {each.TotalMicroseconds:N2} µs |"
            );
        }
    }

    private static void Count(StateLoad load)
    {
        Console.WriteLine();
        Console.WriteLine($"{load}, in three zones: the mean of the nodes, and the busiest one");
        Console.WriteLine($"| nodes | {string.Join(" | ", Enum.GetValues<Cost>())} |");
        Console.WriteLine($"|---{string.Concat(Enum.GetValues<Cost>().Select(_ => "|---"))}|");
        foreach (var size in Sizes)
        {
            var nodes = load.RunOn(size);
            var cells = Enum.GetValues<Cost>()
                .Select(cost => $"{nodes.Average(node => node[cost]):N0} / {nodes.Max(node => node[cost]):N0}");
            Console.WriteLine($"| {size} | {string.Join(" | ", cells)} |");
        }
    }
}
