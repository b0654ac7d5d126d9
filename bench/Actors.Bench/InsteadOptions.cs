using System.CommandLine;
using Actors.Bench.Activations;
using Actors.Bench.Against;
using Actors.Bench.Application;
using Actors.Bench.Background;
using Actors.Bench.Backups;
using Actors.Bench.Cold;
using Actors.Bench.Heavy;
using Actors.Bench.ManySilos;
using Actors.Bench.Overload;
using Actors.Bench.Places;
using Actors.Bench.Starts;
using Actors.Bench.Storage;
using Actors.Bench.Streams;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;
using Actors.Bench.Systems.Etcd;
using Actors.Bench.Tls;

namespace Actors.Bench;

/// <summary>The options that measure something else than all systems.</summary>
internal sealed class InsteadOptions
{
    private const int GrowMax = 1_000_000_000,
        Stored = 100_000;

    private readonly Option<int?> _grow = OptionKinds.Count(
        "--grow",
        "Instead: store so many registers on each of our nodes, and measure what they cost.",
        "no",
        GrowMax
    );

    private readonly Option<int?> _inherit = OptionKinds.Count(
        "--inherit",
        "Instead: measure backup, restore and a new disk of so many states, and of a tenth, beside the last release and PostgreSQL.",
        "no",
        GrowMax
    );

    private readonly Option<int?> _chains = OptionKinds.Count(
        "--chains",
        "Instead: store so many states of 1 KiB, and a tenth of them, and measure continuous backups, restores and a revert.",
        "no",
        GrowMax
    );

    private readonly Option<string[]> _part = OptionKinds.Names("--part", "P", "What --chains measures.", OptionKinds.NamesOf<ChainPart>());

    private readonly Option<int?> _import = OptionKinds.Count(
        "--import",
        "Instead: import and revert so many states, and a tenth of them, beside the last release and state writes.",
        "no",
        GrowMax
    );

    private readonly Option<int?> _soak = OptionKinds.Count(
        "--soak",
        "Instead: create, write and clear so many states while nodes are killed, and check that our nodes stay level.",
        "no",
        GrowMax
    );

    private readonly Option<int?> _scale = OptionKinds.Count(
        "--scale",
        "Instead: have so many grains write their state on 3, 6 and 12 nodes, and count the work of each node.",
        "no",
        GrowMax
    );

    private readonly Option<int?> _feed = OptionKinds.Count(
        "--feed",
        "Instead: measure what a feed costs, how soon PostgreSQL has a write, and the backfill of N states. Needs root.",
        "no",
        GrowMax
    );

    private readonly Option<string[]> _overload = OptionKinds.Names(
        "--overload",
        "P",
        "Instead: offer more calls than the cluster can take, and compare the goodput with the capacity.",
        OptionKinds.NamesOf<OverloadPart>(),
        ArgumentArity.ZeroOrMore
    );

    private readonly Option<string[]> _on = OptionKinds.Names("--on", "S", "The systems that --overload measures.", OverloadResult.Systems);

    private readonly Option<bool> _tls = new("--tls")
    {
        Description = "Instead: compare our nodes with and without TLS, at 1 and 64 callers.",
    };

    private readonly Option<bool> _storage = new("--storage")
    {
        Description =
            "Instead: compare grain state with PostgreSQL and Redis, and measure it under faults and from guests. Guests need root.",
    };

    private readonly Option<string[]> _application = OptionKinds.Names(
        "--application",
        "S",
        "Instead: compare an application's load on this build, the last release, replicated Valkey and replicated PostgreSQL.",
        ApplicationComparison.Systems,
        ArgumentArity.ZeroOrMore
    );

    private readonly Option<bool> _heavy = new("--heavy")
    {
        Description = "Instead: compare transactions and large states with those on replicated PostgreSQL.",
    };

    private readonly Option<int?> _background = OptionKinds.Count(
        "--background",
        "Instead: measure callers beside the expiry and purge of so many states, a compaction, inheritance and a cleanup.",
        "no",
        GrowMax
    );

    private readonly Option<int?> _cold = OptionKinds.Count(
        "--cold",
        "Instead: store so many states, limit the memory to a quarter of them, and compare activations with PostgreSQL.",
        "no",
        GrowMax
    );

    private readonly Option<bool> _restart = new("--restart")
    {
        Description = "Instead: restart three silos in turn, while 1,000 grains write their state.",
    };

    private readonly Option<int?> _stored = OptionKinds.Count(
        "--stored",
        "How many grains --storage stores for cold activations.",
        $"{Stored}",
        GrowMax
    );

    private readonly Option<string[]> _layout = OptionKinds.Names(
        "--layout",
        "L",
        "Where the application of --storage and --restart runs.",
        OptionKinds.NamesOf<Layout>()
    );

    private readonly Option<bool> _activations = new("--activations")
    {
        Description = "Instead: compare activations with our grain directory to those with Orleans' own, and with none.",
    };

    private readonly Option<bool> _streams = new("--streams")
    {
        Description = "Instead: compare streams whose events our nodes keep with Orleans' memory streams.",
    };

    private readonly Option<bool> _wan = new("--wan")
    {
        Description = "Instead: put the servers of our nodes and of etcd in three places, 20 to 80 ms apart, with a caller in each.",
    };

    private readonly Option<bool> _start = new("--start")
    {
        Description = "Instead: measure how soon our nodes are ready after a start, and what idle ones use.",
    };

    private readonly Option<string?> _against = new("--against")
    {
        Description = "Instead: build an earlier version too, and compare our nodes with it in turns, as before a release. Needs root.",
        HelpName = "REVISION",
    };

    private readonly Option<bool> _steady = new("--steady")
    {
        Description = "Instead: build release 0.7 too, and compare steady writes of grain state with it. Needs root.",
    };

    private readonly Option<int?> _reactivate = OptionKinds.Count(
        "--reactivate",
        "Instead: store so many states, and compare cold activations with the last release, also with a node down. Needs root.",
        "no",
        GrowMax
    );

    private readonly SilosOptions _silos = new();

    public IEnumerable<Option> All =>
        [
            _grow,
            _inherit,
            _chains,
            _part,
            _import,
            _soak,
            _scale,
            _feed,
            _overload,
            _on,
            _tls,
            _storage,
            _stored,
            _application,
            _heavy,
            _background,
            _cold,
            _restart,
            _layout,
            _activations,
            _streams,
            _wan,
            _start,
            _against,
            _steady,
            _reactivate,
            .. _silos.All,
        ];

    /// <summary>How many registers to store; null to compare systems.</summary>
    public int? Grow(ParseResult parsed) => parsed.GetValue(_grow);

    /// <summary>How many states a new node inherits; null to compare systems.</summary>
    public int? Inherit(ParseResult parsed) => parsed.GetValue(_inherit);

    /// <summary>How many states to back up continuously, and what to measure of that; null to compare systems.</summary>
    public (int States, ChainPart[] Parts)? Chains(ParseResult parsed) =>
        parsed.GetValue(_chains) is { } states ? (states, OptionKinds.Chosen<ChainPart>(parsed.GetValue(_part))) : null;

    /// <summary>How many states to import and revert; null to compare systems.</summary>
    public int? Import(ParseResult parsed) => parsed.GetValue(_import);

    /// <summary>How many states come and go; null to compare systems.</summary>
    public int? Soak(ParseResult parsed) => parsed.GetValue(_soak);

    /// <summary>How many grains write on clusters of several sizes; null to compare systems.</summary>
    public int? Scale(ParseResult parsed) => parsed.GetValue(_scale);

    /// <summary>How many states a feed lists; null to compare systems.</summary>
    public int? Feed(ParseResult parsed) => parsed.GetValue(_feed);

    /// <summary>What to overload; null to compare systems.</summary>
    public (OverloadPart[] Parts, string[] Systems)? Overload(ParseResult parsed) =>
        parsed.GetResult(_overload) is { Implicit: false }
            ? (
                OptionKinds.Chosen<OverloadPart>(parsed.GetValue(_overload)),
                parsed.GetValue(_on) is [_, ..] some ? some : OverloadResult.Systems
            )
            : null;

    /// <summary>The run that compares something else than systems; null if none was asked for.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="silo">The build of our node.</param>
    /// <param name="settings">How often, for how long, and where the data goes.</param>
    /// <param name="progress">Where to say what is being done.</param>
    public ComparedRun? Run(ParseResult parsed, string silo, BenchSettings settings, Progress progress) =>
        parsed.GetValue(_tls) ? new TlsRun(silo, BenchOptions.Client, settings, progress)
        : parsed.GetValue(_storage)
            ? new StorageRun(new(parsed.GetValue(_stored) ?? Stored, settings, progress), Layouts(parsed), settings, progress)
        : parsed.GetResult(_application) is { Implicit: false }
            ? new ApplicationRun(parsed.GetValue(_application) ?? [], settings, progress)
        : parsed.GetValue(_heavy) ? new HeavyRun(settings, progress)
        : parsed.GetValue(_background) is { } passing ? new BackgroundRun(passing, settings, progress)
        : parsed.GetValue(_cold) is { } cold ? new ColdRun(cold, settings, progress)
        : parsed.GetValue(_restart) ? new RestartRun(Layouts(parsed), settings, progress)
        : parsed.GetValue(_activations) ? new ActivationRun(settings, progress)
        : parsed.GetValue(_streams) ? new StreamRun(settings, progress)
        : parsed.GetValue(_wan) ? new PlacesRun(Placed(silo), settings, progress)
        : parsed.GetValue(_start) ? new StartRun(new ActorsSystem(silo), settings, progress)
        : parsed.GetValue(_against) is { } revision ? new AgainstRun(revision, settings, progress)
        : parsed.GetValue(_steady) ? new SteadyRun(settings, progress)
        : parsed.GetValue(_reactivate) is { } stored ? new ReactivationRun(stored, settings, progress)
        : _silos.Plan(parsed) is { } plan ? new SilosRun(plan, settings, progress)
        : null;

    /// <summary>The systems whose servers can be in different places.</summary>
    /// <param name="silo">The build of our node.</param>
    public static IReadOnlyList<IPlacedSystem> Placed(string silo) =>
        [new ActorsSystem(silo, hosts: DelayedNetwork.Addresses), new EtcdSystem(DelayedNetwork.Addresses)];

    private Layout[] Layouts(ParseResult parsed) => OptionKinds.Chosen<Layout>(parsed.GetValue(_layout));
}
