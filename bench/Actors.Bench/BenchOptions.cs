using System.CommandLine;
using System.Reflection;
using Actors.Bench.Load;
using Actors.Bench.Pages;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;
using Actors.Bench.Systems.DotNext;
using Actors.Bench.Systems.Etcd;
using Actors.Bench.Systems.ZooKeeper;

namespace Actors.Bench;

/// <summary>The options of the command line.</summary>
internal sealed class BenchOptions
{
    private const int CallersMax = 4096,
        RoundsMax = 100,
        RaceCallers = 64,
        ReadCallers = 64,
        ExecuteCallers = 1,
        FailoverCallers = 16;
    private const double WindowSeconds = 5,
        QuickWindowSeconds = 3,
        FirstWarmUpSeconds = 60,
        QuickFirstWarmUpSeconds = 30,
        WarmUpShare = 0.3;
    private const int Rounds = 5,
        QuickRounds = 1;

    private static readonly int[] DecideCallers = [1, 16, 64, 256],
        PutCallers = [3, 12, 48],
        ManyLogsCallers = [64, 256];
    private static readonly string[] WorkloadNames = [.. Enum.GetNames<Workload>().Select(name => name.ToLowerInvariant())];

    private readonly Option<bool> _quick = new("--quick") { Description = "Shorter windows and one round: about ten minutes." };
    private readonly Option<string[]> _only = OptionKinds.Names(
        "--only",
        "SYSTEM",
        "Measure this system alone; may be given again.",
        SystemNames.All
    );
    private readonly Option<string[]> _workloads = OptionKinds.Names(
        "--workload",
        "W",
        "Measure with this load alone; may be given again.",
        WorkloadNames
    );
    private readonly Option<int?> _callers = OptionKinds.Count(
        "--callers",
        "How many callers at a time.",
        "1, 16, 64 and 256 to decide and to append to one log, 64 and 256 for 64 logs, 64 to race "
            + "and to read, 3, 12 and 48 to put, 1 to execute, 16 while a server is killed",
        CallersMax
    );
    private readonly Option<int?> _rounds = OptionKinds.Count(
        "--rounds",
        "How often to measure each load.",
        $"{Rounds}, {QuickRounds} with --quick",
        RoundsMax
    );
    private readonly Option<double?> _seconds = OptionKinds.Seconds(
        "--seconds",
        "How long each load is measured.",
        $"{WindowSeconds}, {QuickWindowSeconds} with --quick"
    );

    private readonly Option<double?> _warmUp = OptionKinds.Seconds(
        "--warm-up",
        "How long a system is loaded after its start, before anything is measured.",
        $"{FirstWarmUpSeconds}, {QuickFirstWarmUpSeconds} with --quick"
    );

    private readonly Option<string> _silo = new("--silo")
    {
        Description = "The build of our node to measure.",
        HelpName = "DLL",
        DefaultValueFactory = _ => Metadata("Silo"),
    };

    private readonly Option<string> _directory = new("--directory")
    {
        Description = "Where servers keep data and logs while they run: on a real disk, for they wait for it.",
        HelpName = "DIR",
        DefaultValueFactory = _ => Metadata("Directory"),
    };

    private readonly Option<string[]> _page = new("--page")
    {
        Description = "Instead: measure these sections of docs/benchmarks.md, or all of them, and write them there.",
        HelpName = "SECTION",
        Arity = ArgumentArity.ZeroOrMore,
        AllowMultipleArgumentsPerToken = true,
    };

    public BenchOptions()
    {
        _page.AcceptOnlyFromAmong([.. Section.All.Select(section => section.Name)]);
        _page.Validators.Add(page =>
        {
            var others = All.Except([_page, _quick, _rounds, _seconds, _warmUp, _directory]);
            if (!page.Implicit && others.FirstOrDefault(option => page.GetResult(option) is { Implicit: false }) is { } other)
                page.AddError($"{_page.Name} measures whole sections with this build, and does not take {other.Name}.");
        });
    }

    public Option<FileInfo?> Json { get; } =
        new("--json") { Description = "Also write the results to a file, one JSON object a line.", HelpName = "FILE" };

    /// <summary>What to measure instead of all systems.</summary>
    public InsteadOptions Instead { get; } = new();

    public IEnumerable<Option> All =>
        [_quick, Json, _only, _workloads, _callers, _rounds, _seconds, _warmUp, _page, .. Instead.All, _silo, _directory];

    /// <summary>The run that compares what was asked for.</summary>
    public ComparedRun Run(ParseResult parsed, Progress progress) =>
        Instead.Run(parsed, Silo(parsed), Settings(parsed), progress) ?? new BenchRun(Settings(parsed), progress);

    /// <summary>The directory of this repository.</summary>
    public static string Repository => Metadata("Repository");

    /// <summary>The run that writes the page of benchmarks; null if it was not asked for.</summary>
    public PageRun? PageRun(ParseResult parsed, Progress progress)
    {
        if (parsed.GetResult(_page) is not { Implicit: false })
            return null;
        var length = ((Option[])[_quick, _rounds, _seconds, _warmUp])
            .Select(parsed.GetResult)
            .Where(result => result is { Implicit: false })
            .SelectMany(result => result!.Tokens.Select(token => token.Value).Prepend(result.Option.Name));
        var names = parsed.GetValue(_page) ?? [];
        var sections = names is [] ? Section.All : names.Distinct().Select(name => Section.All.Single(section => section.Name == name));
        return new PageRun(
            new BenchmarkPage(Path.Combine(Repository, "docs")),
            [.. sections],
            Silo(parsed),
            [.. length],
            Settings(parsed),
            progress
        );
    }

    /// <summary>The build of our node.</summary>
    public string Silo(ParseResult parsed) => Path.GetFullPath(parsed.GetRequiredValue(_silo));

    /// <summary>The build of our command line.</summary>
    public static string Client => Metadata("Client");

    /// <summary>The build of the command <c>actors</c>.</summary>
    public static string Tool => Metadata("Tool");

    /// <summary>The build of the server <c>actors-node</c>.</summary>
    public static string Node => Metadata("Node");

    /// <summary>The program of the sample of this name.</summary>
    public static string Counter => Metadata("Counter");

    /// <summary>An application with one silo.</summary>
    public static string OneSilo => Metadata("OneSilo");

    /// <summary>The same application with Orleans' own providers for development.</summary>
    public static string MemorySilo => Metadata("MemorySilo");

    public ActorsSystem Own(ParseResult parsed) => new(Silo(parsed));

    public BenchSettings Settings(ParseResult parsed)
    {
        var quick = parsed.GetValue(_quick);
        var window = TimeSpan.FromSeconds(parsed.GetValue(_seconds) ?? (quick ? QuickWindowSeconds : WindowSeconds));
        var warmUp = window * WarmUpShare;
        return new BenchSettings(
            Systems(parsed),
            Cases(parsed),
            parsed.GetValue(_rounds) ?? (quick ? QuickRounds : Rounds),
            TimeSpan.FromSeconds(parsed.GetValue(_warmUp) ?? (quick ? QuickFirstWarmUpSeconds : FirstWarmUpSeconds)),
            new LoadTimes(warmUp, window),
            // Time for the kill, for a new leader, and for some seconds under it.
            new LoadTimes(warmUp, TimeSpan.FromSeconds(5)),
            Path.GetFullPath(parsed.GetRequiredValue(_directory))
        );
    }

    private IReadOnlyList<IMeasuredSystem> Systems(ParseResult parsed)
    {
        var only = parsed.GetValue(_only) ?? [];
        IMeasuredSystem[] all = [Own(parsed), new EtcdSystem(), new ZooKeeperSystem(), new DotNextSystem(Metadata("DotNext"))];
        return [.. all.Where(system => only.Length == 0 || only.Contains(system.Name))];
    }

    private IReadOnlyList<LoadCase> Cases(ParseResult parsed)
    {
        var chosen = parsed.GetValue(_workloads) ?? [];
        var callers = parsed.GetValue(_callers);
        return
        [
            .. Enum.GetValues<Workload>()
                .Where(workload => chosen.Length == 0 || chosen.Contains(workload.ToString(), StringComparer.OrdinalIgnoreCase))
                .SelectMany(workload =>
                    (callers is { } count ? [count] : CallersOf(workload)).Select(count => new LoadCase(workload, count))
                ),
        ];
    }

    private static int[] CallersOf(Workload workload) =>
        workload switch
        {
            Workload.Decide or Workload.Append => DecideCallers,
            Workload.Append64 => ManyLogsCallers,
            Workload.Put or Workload.PutOne => PutCallers,
            Workload.Execute => [ExecuteCallers],
            Workload.Race => [RaceCallers],
            Workload.Read or Workload.FirstRead => [ReadCallers],
            _ => [FailoverCallers],
        };

    private static string Metadata(string key) =>
        typeof(BenchOptions).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(data => data.Key == key).Value!;
}
