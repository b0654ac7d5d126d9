using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The command line as a whole.</summary>
/// <param name="terminal">Where commands read and write.</param>
/// <param name="time">The clock.</param>
/// <param name="environment">Reads a variable of the environment; null if it is not set.</param>
internal sealed class ToolApp(Terminal terminal, TimeProvider time, Func<string, string?> environment)
{
    private const string Name = "actors";

    /// <summary>For tests: what answers about stored data in place of the nodes.</summary>
    public IReadOnlyList<ILiveData>? Nodes { get; init; }

    public Task<int> RunAsync(IReadOnlyList<string> arguments, CancellationToken cancellationToken = default)
    {
        var options = new ToolOptions(environment);
        return Invocation.RunAsync(Root(options), options.Json, terminal, arguments, cancellationToken);
    }

    /// <summary>What operators do with the nodes and their stores, for each program that has such commands.</summary>
    internal static IEnumerable<Command> OperatorCommands(Runner runner, OperatorProgram program) =>
        [
            StatusCommand.Create(runner, program),
            ReplaceCommand.Create(runner, program),
            AddCommand.Create(runner, program),
            RemoveCommand.Create(runner, program),
            AcceptorsCommand.Create(runner, program),
            ZonesCommand.Create(runner, program),
            BackupCommand.Create(runner, program),
            RestoreCommand.Create(runner, program),
            RecoverCommand.Create(runner, program),
            CertificatesCommand.Create(runner, program),
        ];

    /// <summary>All that can be typed.</summary>
    internal ToolCommand Root(ToolOptions options)
    {
        var runner = new ToolRunner(options, terminal, time);
        var program = new OperatorProgram(Name, "", "--node 10.0.0.1:7100", [], runner.Open) { Environment = environment };
        var data = new DataAccess(runner, program, options.Timeout, Nodes);
        var register = RegisterCommand.Create(
            runner,
            RegisterSetCommand.Create(runner, "of the system", _ => null),
            async (parsed, key, cancellationToken) =>
            {
                using var cluster = runner.Open(parsed);
                return (await cluster.CallAsync(RegisterOperations.Inspect, new(key.Value), cancellationToken)).Acceptors;
            }
        );
        register.Add(RegisterListCommand.Create(data));
        var operations = OperatorCommands(runner, program).ToList();
        operations.Single(command => command.Name == "backup").Add(BackupExpectCommand.Create(runner, program));
        operations.Insert(operations.FindIndex(command => command.Name == "restore") + 1, PromoteCommand.Create(runner, program));
        var root = new ToolCommand(
            Name,
            "Operates the cluster of any application with UseWriteOnce.",
            "status --node 10.0.0.1:7100,10.0.0.2:7100,10.0.0.3:7100",
            "replace n2 --node 10.0.0.1:7100",
            "backup /backups/monday",
            "state get cart/ada"
        )
        {
            operations,
            MoveCommand.Create(runner, program),
            SyncCommand.Create(runner, program),
            FormatCommands.Create(runner, program),
            StateCommand(data, program),
            UsageCommands.Usage(data),
            EraseCommand.Create(data, program),
            CompactCommand.Create(runner, program),
            ReminderCommands.Create(data),
            register,
            MapCommand.Create(runner, (command, body) =>
                runner.Handle(command, (parsed, cancellationToken) =>
                    body(parsed, () => Task.FromResult<IMapAccess>(new NodeMap(runner.Open(parsed))), cancellationToken)
                )
            ),
            LogTailCommand.Create(runner, program),
            HolderCommands.Lock(runner, program),
            HolderCommands.Leader(runner, program),
            ScheduleCommands.Create(runner, program),
            StreamCommands.Create(runner, program),
            FeedCommands.Create(runner, program),
            SupportCommand.Create(runner, program),
            CompletionCommand.Create(runner, () => Root(options)),
            options.Node,
            options.Timeout,
            options.ConnectTimeout,
            options.Tls.Ca,
            options.Tls.Certificate,
            options.Tls.Key,
            options.Json,
            new VersionOption(),
            Invocation.Help(),
        };
        root.Groups = CommandOverview.Groups;
        return root;
    }

    private static ToolCommand StateCommand(DataAccess data, OperatorProgram program) =>
        new(
            "state",
            "List, show, correct, export, import, rename and revert the state of grains.",
            "state types",
            "state list cart",
            "state get cart/ada",
            "state get cart/ada --backup /backups/monday | actors state set cart/ada"
        )
        {
            UsageCommands.Types(data),
            StateListCommand.Create(data),
            StateGetCommand.Create(data),
            StateChangeCommands.Set(data),
            StateChangeCommands.Clear(data),
            StateExportCommand.Create(data),
            StateImportCommand.Create(data),
            StateRenameCommand.Create(data, program),
            StateHistoryCommand.Create(data.Runner),
            StateRevertCommands.Revert(data),
            StateRevertCommands.Undo(data),
        };
}
