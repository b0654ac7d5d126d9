using System.CommandLine;
using Actors.Bench.Against;

namespace Actors.Bench.ManySilos;

/// <summary>The parts of <c>--silos</c>. Each has clusters of its own.</summary>
internal enum SilosPart
{
    /// <summary>Rates, latencies and the cost of a schedule on more and more guests.</summary>
    Guests,

    /// <summary>The same rates and latencies on three nodes.</summary>
    Nodes,

    /// <summary>The start of one of ten guests with many reminders.</summary>
    Reminders,

    /// <summary>The bytes that a backlog and a new producer fetch.</summary>
    Streams,

    /// <summary>The decisions and the CPU time of reminders that tick each minute.</summary>
    Ticks,

    /// <summary>The heap of a guest that delivers a backlog of ticks.</summary>
    Overdue,

    /// <summary>Registrations of reminders by the same number of callers on each guest.</summary>
    Registrations,

    /// <summary><c>GetReminders</c> beside a slow disk, and after many removals.</summary>
    Lists,

    /// <summary>The polls and the CPU time of an idle guest, while another guest takes locks or changes a map.</summary>
    Idle,

    /// <summary>The time from a producer to its subscriber on three nodes.</summary>
    Events,

    /// <summary>The same on three guests.</summary>
    GuestEvents,
}

internal static class SilosParts
{
    /// <summary>Whether the silos of a part are nodes. Otherwise they are guests.</summary>
    public static bool IsOnNodes(this SilosPart part) => part is SilosPart.Nodes or SilosPart.Events;
}

/// <summary>What <c>--silos</c> measures.</summary>
/// <param name="Guests">The sizes of the cluster, in ascending order.</param>
/// <param name="Beside">The other systems.</param>
internal sealed record SilosPlan(SilosPart[] Parts, int[] Guests, string[] Beside, int Reminders, int BacklogMB)
{
    public const string Earlier = KeptRelease.Last,
        Postgres = "postgres",
        Memory = "memory";

    public static SilosPlan Whole { get; } = new(Enum.GetValues<SilosPart>(), [3, 10, 30], [Earlier, Postgres, Memory], 1_000_000, 200);
}

/// <summary>The options of <c>--silos</c>.</summary>
internal sealed class SilosOptions
{
    private const int GuestsMax = 60;

    private static readonly SilosPlan Whole = SilosPlan.Whole;

    private readonly Option<string[]> _silos = OptionKinds.Names(
        "--silos",
        "P",
        "Instead: compare maps, locks, streams, reminders and schedules on few and many guests. Needs root.",
        OptionKinds.NamesOf<SilosPart>(),
        ArgumentArity.ZeroOrMore
    );

    private readonly Option<int[]> _guests = new("--guests")
    {
        Description = $"The numbers of guests of --silos, each 1 to {GuestsMax}. [default: {string.Join(' ', Whole.Guests)}]",
        HelpName = "N",
        AllowMultipleArgumentsPerToken = true,
    };

    private readonly Option<string[]> _beside = OptionKinds.Names(
        "--beside",
        "S",
        "What --silos compares with.",
        [.. Whole.Beside, "none"]
    );

    private readonly Option<int?> _reminders = OptionKinds.Count(
        "--reminders",
        "How many reminders --silos stores; at most 100,000 for ticks, and 10,000 for lists.",
        $"{Whole.Reminders}",
        Whole.Reminders
    );

    private readonly Option<int?> _backlog = OptionKinds.Count(
        "--backlog",
        "The MB of the backlog of --silos.",
        $"{Whole.BacklogMB}",
        10_000
    );

    public SilosOptions() =>
        _guests.Validators.Add(guests =>
        {
            if (
                guests.Tokens.FirstOrDefault(token => !int.TryParse(token.Value, out var count) || count is < 1 or > GuestsMax) is { } wrong
            )
                guests.AddError($"'{wrong.Value}' is no number from 1 to {GuestsMax}.");
        });

    public IEnumerable<Option> All => [_silos, _guests, _beside, _reminders, _backlog];

    /// <summary>Null if <c>--silos</c> was not asked for.</summary>
    public SilosPlan? Plan(ParseResult parsed) =>
        parsed.GetResult(_silos) is { Implicit: false }
            ? new(
                OptionKinds.Chosen<SilosPart>(parsed.GetValue(_silos)),
                parsed.GetValue(_guests) is [_, ..] guests ? [.. guests.Distinct().Order()] : Whole.Guests,
                parsed.GetValue(_beside) is [_, ..] beside ? beside : Whole.Beside,
                parsed.GetValue(_reminders) ?? Whole.Reminders,
                parsed.GetValue(_backlog) ?? Whole.BacklogMB
            )
            : null;
}
