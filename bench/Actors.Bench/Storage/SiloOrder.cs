using System.Text.Json.Serialization;
using Actors.Bench.Application;
using Actors.Bench.Load;
using Actors.Bench.Overload;

namespace Actors.Bench.Storage;

/// <summary>What the bench asks of the callers in a silo: a line of JSON.</summary>
[JsonDerivedType(typeof(AwaitSilos), nameof(AwaitSilos))]
[JsonDerivedType(typeof(Write), nameof(Write))]
[JsonDerivedType(typeof(Visit), nameof(Visit))]
[JsonDerivedType(typeof(Totals), nameof(Totals))]
[JsonDerivedType(typeof(Change), nameof(Change))]
[JsonDerivedType(typeof(Fill), nameof(Fill))]
[JsonDerivedType(typeof(Reactivate), nameof(Reactivate))]
[JsonDerivedType(typeof(Activate), nameof(Activate))]
[JsonDerivedType(typeof(Spread), nameof(Spread))]
[JsonDerivedType(typeof(List), nameof(List))]
[JsonDerivedType(typeof(Transfer), nameof(Transfer))]
[JsonDerivedType(typeof(Large), nameof(Large))]
[JsonDerivedType(typeof(Scatter), nameof(Scatter))]
[JsonDerivedType(typeof(Begin), nameof(Begin))]
[JsonDerivedType(typeof(End), nameof(End))]
[JsonDerivedType(typeof(Sync), nameof(Sync))]
[JsonDerivedType(typeof(Work), nameof(Work))]
[JsonDerivedType(typeof(Saturate), nameof(Saturate))]
[JsonDerivedType(typeof(Offer), nameof(Offer))]
internal abstract record SiloOrder
{
    /// <summary>The processes whose CPU time counts, that of the callers included; null to measure none.</summary>
    public IReadOnlyList<int>? Processes { get; init; }

    /// <summary>Waits until the silo places grains on exactly so many silos.</summary>
    public sealed record AwaitSilos(int Count) : SiloOrder;

    /// <summary>Each caller has its grains write in turn, again and again. The first grain is on the callers' silo.</summary>
    public sealed record Write(string Way, int Callers, LoadTimes Times, int GrainsPerCaller = 1) : SiloOrder;

    /// <summary>An application's load: in an open loop at a rate, or without one in a closed loop.</summary>
    /// <param name="AwaitsSweep">Whether the closed loop also lasts for the sweep's interval, and until a pass has ended.</param>
    public sealed record Visit(string Way, double? PerSecond, LoadTimes Times, bool AwaitsSweep = false) : SiloOrder;

    /// <summary>Reads the <see cref="SiloTotals"/>.</summary>
    /// <param name="OfStore">Whether the silo is a node of this build, whose store counts.</param>
    public sealed record Totals(bool OfStore) : SiloOrder;

    /// <summary>Activates and changes some of all <see cref="LargeStates"/>, evenly spread.</summary>
    public sealed record Change(int First, int Count, int All) : SiloOrder;

    /// <summary>Gives the stored grains so many versions each.</summary>
    public sealed record Fill(string Way, int Grains, int Versions) : SiloOrder;

    /// <summary>Activates the first stored grains again and again, so that the silos compile that code.</summary>
    public sealed record Reactivate(string Way, int Grains, TimeSpan Time) : SiloOrder;

    /// <summary>Activates stored grains once each, until they or the time run out.</summary>
    public sealed record Activate(string Way, int First, int Grains, TimeSpan Time) : SiloOrder;

    /// <summary>Writes many grains in turn. With a rate, the latencies are those from a write to its row in PostgreSQL.</summary>
    public sealed record Spread(LoadTimes Times, double? PerSecond) : SiloOrder;

    /// <summary>Has a paused feed list all states.</summary>
    public sealed record List(string Feed) : SiloOrder;

    /// <summary>Each caller moves money between two random accounts, or between a random one and the hot one.</summary>
    public sealed record Transfer(string Way, int Callers, LoadTimes Times, bool IsHot = false) : SiloOrder;

    /// <summary>Loads grains whose states have the given size.</summary>
    public sealed record Large(string Way, int Callers, LoadTimes Times, LargeLoad Load, int KiB, int Grains) : SiloOrder;

    /// <summary>Each call activates another one of all <see cref="ColdStates"/>, which reads, may write, and deactivates.</summary>
    public sealed record Scatter(string Way, int Callers, LoadTimes Times, int States, bool Writes) : SiloOrder;

    /// <summary>Begins writes that go on beside later orders.</summary>
    public sealed record Begin(int Callers) : SiloOrder;

    /// <summary>Ends those writes, and measures them.</summary>
    public sealed record End : SiloOrder;

    /// <summary>Waits until all nodes are in sync. Measures that time.</summary>
    public sealed record Sync : SiloOrder;

    /// <summary>Makes calls in a closed loop.</summary>
    public sealed record Saturate(CallKind Kind, int Bytes, int Callers, LoadTimes Times) : SiloOrder;

    /// <summary>Makes calls in an <see cref="OpenLoop"/>.</summary>
    public sealed record Offer(CallKind Kind, int Bytes, int Calls, TimeSpan Time) : SiloOrder;

    /// <summary>Carries out some work, or a step that prepares it.</summary>
    /// <param name="Step">Which.</param>
    /// <param name="States">How many states come and go.</param>
    /// <param name="Time">After how long a pass of the expiry is ended.</param>
    public sealed record Work(WorkStep Step, int States, TimeSpan Time) : SiloOrder;
}
