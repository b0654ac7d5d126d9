using System.CommandLine;
using System.Text.Json;
using Actors.Bench.Backups;
using Actors.Bench.Feeds;
using Actors.Bench.Growth;
using Actors.Bench.Imports;
using Actors.Bench.Inheritance;
using Actors.Bench.ManySilos;
using Actors.Bench.Overload;
using Actors.Bench.Places;
using Actors.Bench.Results;
using Actors.Bench.Scale;
using Actors.Bench.Soak;
using Actors.Bench.Storage;

namespace Actors.Bench;

/// <summary>The command line as a whole.</summary>
/// <param name="output">Where the table goes.</param>
/// <param name="error">Where progress and errors go.</param>
internal sealed class App(TextWriter output, TextWriter error)
{
    private const int Done = 0,
        Failed = 1,
        Usage = 2,
        Cancelled = 130;

    // Ending the servers takes a moment.
    private static readonly TimeSpan EndMax = TimeSpan.FromSeconds(20);

    private readonly BenchOptions _options = new();

    /// <returns>The exit code: 0 measured, 1 could not, 2 bad arguments, 130 interrupted.</returns>
    public async Task<int> RunAsync(IReadOnlyList<string> arguments)
    {
        var root = new RootCommand(
            "Loads three nodes of ours, of etcd, of ZooKeeper and of DotNext in the same way, in turn, and compares them."
        );
        foreach (var option in _options.All)
            root.Add(option);
        root.SetAction(MeasureAsync);
        root.Add(CallerCommand());
        root.Add(SiloCommand<SiloSettings>(SiloProcess.Command, SiloProcess.RunAsync));
        root.Add(SiloCommand<GuestSettings>(GuestProcess.Command, (guests, token) => new GuestProcess(guests).RunAsync(token)));
        var parsed = root.Parse(arguments, new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.Errors.Count == 0)
            return await parsed.InvokeAsync(
                new InvocationConfiguration
                {
                    Output = output,
                    ProcessTerminationTimeout = EndMax,
                    EnableDefaultExceptionHandler = false,
                }
            );
        foreach (var problem in parsed.Errors)
            await error.WriteLineAsync(problem.Message);
        await error.WriteLineAsync("See --help.");
        return Usage;
    }

    /// <summary>What this program starts beside each server of <c>--wan</c>.</summary>
    private Command CallerCommand()
    {
        var (system, server) = (new Argument<string>("system"), new Argument<int>("server"));
        var command = new Command(CallerProcess.Command) { system, server };
        command.Hidden = true;
        command.SetAction(
            (parsed, cancellationToken) =>
            {
                var measured = InsteadOptions.Placed("").Single(one => one.Name == parsed.GetValue(system));
                return TryAsync(
                    () => new CallerProcess(measured, parsed.GetValue(server)).RunAsync(Console.In, output, cancellationToken),
                    cancellationToken
                );
            }
        );
        return command;
    }

    /// <summary>What this program starts for the silos of an application, with their settings as JSON.</summary>
    private Command SiloCommand<TSettings>(string name, Func<TSettings, CancellationToken, Task> run)
    {
        var settings = new Argument<string>("settings");
        var command = new Command(name) { settings };
        command.Hidden = true;
        command.SetAction(
            (parsed, cancellationToken) =>
            {
                var silo = JsonSerializer.Deserialize<TSettings>(parsed.GetRequiredValue(settings))!;
                return TryAsync(() => run(silo, cancellationToken), cancellationToken);
            }
        );
        return command;
    }

    private async Task<int> MeasureAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var settings = _options.Settings(parsed);
        var progress = new Progress(error, TimeProvider.System);
        var json = parsed.GetValue(_options.Json);
        if (_options.PageRun(parsed, progress) is { } page)
            return await TryAsync(() => page.RunAsync(cancellationToken), cancellationToken);
        if (_options.Instead.Grow(parsed) is { } registers)
            return await ReportAsync(
                new GrowthRun(_options.Own(parsed), registers, settings, progress).RunAsync,
                result => GrowthTable.Write(result, output),
                json,
                cancellationToken
            );
        if (_options.Instead.Inherit(parsed) is { } inherited)
            return await ReportAsync(new InheritanceRun(inherited, settings, progress).RunAsync, Write, json, cancellationToken);
        if (_options.Instead.Chains(parsed) is { } chains)
            return await ReportAsync(
                new ChainRun(chains.States, chains.Parts, settings, progress).RunAsync,
                Write,
                json,
                cancellationToken
            );
        if (_options.Instead.Import(parsed) is { } imported)
            return await ReportAsync(new ImportRun(imported, settings, progress).RunAsync, Write, json, cancellationToken);
        if (_options.Instead.Soak(parsed) is { } churned)
            return await ReportAsync(new SoakRun(churned, settings, progress).RunAsync, Write, json, cancellationToken);
        if (_options.Instead.Scale(parsed) is { } grains)
            return await ReportAsync(new ScaleRun(grains, settings, progress).RunAsync, Write, json, cancellationToken);
        if (_options.Instead.Feed(parsed) is { } fed)
            return await ReportAsync(new FeedRun(fed, settings, progress).RunAsync, Write, json, cancellationToken);
        if (_options.Instead.Overload(parsed) is var (parts, systems))
            return await ReportAsync(
                new OverloadRun(parts, systems, settings, progress).RunAsync,
                result =>
                    Tables.Write(Tables.Create([.. OverloadResult.Columns, "reached"], result.Rows.Select(row => row.Cells())), output),
                json,
                cancellationToken
            );
        return await CompareAsync(_options.Run(parsed, progress), json, cancellationToken);
    }

    private void Write(IFigures result) => Tables.Write(Tables.Create([.. result.Figures(), "target", "reached"], result.Rows()), output);

    /// <summary>Measures, and writes the verdicts and numbers of all rounds, those of a run that ended early too.</summary>
    private async Task<int> CompareAsync(ComparedRun run, FileInfo? json, CancellationToken cancellationToken)
    {
        var code = await TryAsync(() => run.RunAsync(cancellationToken), cancellationToken);
        if (run.Measurements.Count == 0)
            return code;
        foreach (var table in Report.Tables(run.Comparison, run.Measurements))
            Tables.Write(table, output);
        if (json is not null)
            await File.WriteAllLinesAsync(json.FullName, run.Measurements.Select(MeasurementJson.Line), CancellationToken.None);
        return code;
    }

    /// <summary>Measures, and writes the result for people and, if there is a file, as a line of JSON.</summary>
    private Task<int> ReportAsync<T>(
        Func<CancellationToken, Task<T>> run,
        Action<T> write,
        FileInfo? json,
        CancellationToken cancellationToken
    ) =>
        TryAsync(
            async () =>
            {
                var result = await run(cancellationToken);
                write(result);
                if (json is not null)
                    await File.WriteAllTextAsync(json.FullName, $"{JsonSerializer.Serialize(result)}\n", cancellationToken);
            },
            cancellationToken
        );

    private async Task<int> TryAsync(Func<Task> run, CancellationToken cancellationToken)
    {
        try
        {
            await run();
            return Done;
        }
        catch (BenchException exception)
        {
            await error.WriteLineAsync(exception.Message);
            return Failed;
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            await error.WriteLineAsync("Interrupted.");
            return Cancelled;
        }
    }
}
