using System.Text.Json.Serialization;
using Actors.Bench.Load;

namespace Actors.Bench.ManySilos;

/// <summary>What the bench asks of a <see cref="GuestProcess"/>.</summary>
[JsonDerivedType(typeof(Grow), nameof(Grow))]
[JsonDerivedType(typeof(Agree), nameof(Agree))]
[JsonDerivedType(typeof(Call), nameof(Call))]
[JsonDerivedType(typeof(Occur), nameof(Occur))]
[JsonDerivedType(typeof(Remind), nameof(Remind))]
[JsonDerivedType(typeof(Drain), nameof(Drain))]
[JsonDerivedType(typeof(Produce), nameof(Produce))]
[JsonDerivedType(typeof(Weigh), nameof(Weigh))]
internal abstract record GuestOrder
{
    /// <summary>Starts silos until the process has so many, and waits until Orleans has loaded their reminders.</summary>
    public sealed record Grow(int Silos) : GuestOrder;

    /// <summary>Waits until each silo knows of so many silos, and the cluster has its latest format. Pauses the schedule.</summary>
    public sealed record Agree(int Silos) : GuestOrder;

    /// <summary>Measures a load.</summary>
    public sealed record Call(GuestLoad Load, LoadTimes Times) : GuestOrder;

    /// <summary>Counts the syncs and bytes of an occurrence of the schedule.</summary>
    public sealed record Occur : GuestOrder;

    /// <summary>Stores a reminder for each of so many users.</summary>
    public sealed record Remind(int Users) : GuestOrder;

    /// <summary>Builds a backlog, and counts the bytes that its delivery fetches.</summary>
    public sealed record Drain(int MB) : GuestOrder;

    /// <summary>Sends the first events of a new producer.</summary>
    public sealed record Produce : GuestOrder;

    /// <summary>Measures the heap, and the bytes that the process has fetched since its start.</summary>
    public sealed record Weigh : GuestOrder;
}
