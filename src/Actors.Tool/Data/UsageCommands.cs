using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Show what is stored, in figures.</summary>
internal static class UsageCommands
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    public static Command Usage(DataAccess access) =>
        Create(
            access,
            new ToolCommand(
                "usage",
                "Show what fills the stores: rows and bytes by grain type, stream queue, log and prefix of registers, and the largest "
                    + "states. A row counts once, however many nodes keep it, and before compression.",
                "usage",
                "usage --count",
                "usage --backup /backups/monday"
            ),
            usage => usage,
            PrintUsage
        );

    public static Command Types(DataAccess access) =>
        Create(
            access,
            new ToolCommand(
                "types",
                "Show the grain types that have state, with the number and size of their states.",
                "state types",
                "state types --count",
                "state types --backup /backups/monday"
            ),
            usage => new
            {
                usage.Basis,
                usage.At,
                Types = TypesOf(usage)
                    .Select(group => new
                    {
                        Type = group.Name,
                        group.State,
                        group.Storage,
                        group.States,
                        Bytes = group.StateBytes,
                    }),
                usage.Counting,
                usage.Failure,
            },
            PrintTypes
        );

    private static ToolCommand Create(DataAccess access, ToolCommand command, Func<Usage, object> json, Action<Usage, TextWriter> print)
    {
        var count = new Option<bool>("--count")
        {
            Description = "Wait for a new count of all rows. Default: answer at once, from an estimate or an earlier count.",
        };
        command.Add(count);
        return access.Stored(command, async (parsed, data, cancellationToken) =>
        {
            var usage = await data.GetUsageAsync(parsed.GetValue(count), cancellationToken);
            if (parsed.GetValue(count))
            {
                usage = await WaitAsync(usage, data, access.Runner, !access.Runner.AsJson(parsed), cancellationToken);
                if (usage.Failure is not null)
                    return Answer.Failure(ExitCode.Unknown, "count-failed", $"The count failed: {usage.Failure} {command.Advice}");
            }
            return new Answer(ExitCode.Done, json(usage), terminal =>
            {
                terminal.Output.WriteLine($"{BasisOf(usage, data is BackupReader)}{terminal.Output.NewLine}");
                print(usage, terminal.Output);
            });
        });
    }

    private static async Task<Usage> WaitAsync(Usage usage, IStoredData data, Runner runner, bool isShown, CancellationToken token)
    {
        await ProgressLine.ShowAsync(runner.Terminal.ErrorConsole, isShown && usage.Counting is not null, "Counting.", async tell =>
        {
            while (usage.Counting is { } rows)
            {
                tell($"Counted {Amounts.Of(rows, "row")} so far.");
                await Task.Delay(PollInterval, runner.Time, token);
                usage = await data.GetUsageAsync(recount: false, token);
            }
        });
        // To a node, a count is an earlier one as soon as it has ended.
        return usage.Basis == UsageBasis.EarlierCount ? usage with { Basis = UsageBasis.Count } : usage;
    }

    private static string BasisOf(Usage usage, bool isBackup)
    {
        var at = $"{usage.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC";
        var basis = usage.Basis switch
        {
            _ when isBackup => $"Counted in the backup of {at}.",
            UsageBasis.Count => $"Counted at {at}.",
            UsageBasis.EarlierCount => $"Last counted at {at}. --count counts again.",
            _ => "An estimate: large groups were sampled, and small ones may be missing. --count counts all rows.",
        };
        return basis
            + (usage.Counting is { } rows ? $" A count runs, and has seen {Amounts.Of(rows, "row")}." : "")
            + (usage.Failure is { } failure ? $" The last count failed: {failure}" : "");
    }

    private static IEnumerable<UsageGroup> TypesOf(Usage usage) =>
        usage.Groups.Where(group => group.Kind == UsageKind.States).OrderBy(group => group.Name, StringComparer.Ordinal);

    private static void PrintTypes(Usage usage, TextWriter output)
    {
        if (!TypesOf(usage).Any())
            output.WriteLine("No grain has stored a state.");
        new Columns("type", "state", "storage", ">states", ">size", ">average").Write(
            output,
            from type in TypesOf(usage)
            select new[]
            {
                type.Name,
                type.State ?? "",
                type.Storage ?? "",
                $"{type.States:N0}",
                Amounts.OfBytes(type.StateBytes),
                type.States == 0 ? "" : Amounts.OfBytes(type.StateBytes / type.States),
            }
        );
    }

    private static void PrintUsage(Usage usage, TextWriter output)
    {
        var (rows, bytes) = (usage.Groups.Sum(group => group.Rows), usage.Groups.Sum(group => group.Bytes));
        new Columns("kind", "name", ">rows", ">size", ">share").Write(
            output,
            [
                .. usage.Groups.Select(group => Row($"{group.Kind}".ToLowerInvariant(), NameOf(group), group.Rows, group.Bytes)),
                Row("total", "", rows, bytes),
            ]
        );
        if (usage.Largest.Count > 0)
            output.WriteLine();
        new Columns("largest states", "state", "storage", ">size").Write(
            output,
            usage.Largest.Select(state => new[] { state.Grain, state.State, state.Storage, Amounts.OfBytes(state.Size) })
        );

        string[] Row(string kind, string name, long count, long size) =>
            [kind, name, $"{count:N0}", Amounts.OfBytes(size), $"{100.0 * size / Math.Max(1, bytes):N1} %"];

        static string NameOf(UsageGroup group) => group.State is null ? group.Name : $"{group.Name} ('{group.State}' in {group.Storage})";
    }
}
