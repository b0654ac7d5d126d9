using System.Text.Json.Serialization;
using Actors.Bench.Load;

namespace Actors.Bench.ManySilos;

/// <summary>What the bench asks of a <see cref="GuestProcess"/>.</summary>
[JsonDerivedType(typeof(Grow), nameof(Grow))]
[JsonDerivedType(typeof(Agree), nameof(Agree))]
[JsonDerivedType(typeof(Call), nameof(Call))]
[JsonDerivedType(typeof(Follow), nameof(Follow))]
[JsonDerivedType(typeof(CountPolls), nameof(CountPolls))]
[JsonDerivedType(typeof(Deliver), nameof(Deliver))]
[JsonDerivedType(typeof(Occur), nameof(Occur))]
[JsonDerivedType(typeof(Remind), nameof(Remind))]
[JsonDerivedType(typeof(Drain), nameof(Drain))]
[JsonDerivedType(typeof(Produce), nameof(Produce))]
[JsonDerivedType(typeof(Weigh), nameof(Weigh))]
[JsonDerivedType(typeof(Set), nameof(Set))]
[JsonDerivedType(typeof(Forget), nameof(Forget))]
[JsonDerivedType(typeof(List), nameof(List))]
[JsonDerivedType(typeof(Register), nameof(Register))]
[JsonDerivedType(typeof(Watch), nameof(Watch))]
[JsonDerivedType(typeof(Activate), nameof(Activate))]
[JsonDerivedType(typeof(CatchUp), nameof(CatchUp))]
internal abstract record GuestOrder
{
    /// <summary>Starts silos until the process has so many, and waits until Orleans has loaded their reminders.</summary>
    public sealed record Grow(int Silos) : GuestOrder
    {
        /// <summary>Whether their reminders have a <see cref="ClockOfYesterday"/>.</summary>
        public bool IsYesterday { get; init; }
    }

    /// <summary>Waits until each silo knows of so many silos, and the cluster has its latest format. Pauses the schedule.</summary>
    public sealed record Agree(int Silos) : GuestOrder;

    /// <summary>Measures a load.</summary>
    public sealed record Call(GuestLoad Load, LoadTimes Times) : GuestOrder
    {
        /// <summary>The rate of a paced load.</summary>
        public int PerSecond { get; init; } = GuestLoads.PerSecond;
    }

    /// <summary>Has each silo follow the map and the locks.</summary>
    public sealed record Follow : GuestOrder;

    /// <summary>Reads the <see cref="PollCounter"/>.</summary>
    public sealed record CountPolls : GuestOrder;

    /// <summary>Measures events from the first silo to their subscribers.</summary>
    public sealed record Deliver(EventLoad Load, LoadTimes Times) : GuestOrder;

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

    /// <summary>Has so many <see cref="TickedUser"/> grains register the reminders with the numbers from 0.</summary>
    public sealed record Set(int Reminders, int Users, TimeSpan Due, TimeSpan Period) : GuestOrder
    {
        /// <summary>Each due time is longer by a random part of this time.</summary>
        public TimeSpan Spread { get; init; }
    }

    /// <summary>Has the first user remove a range of reminders.</summary>
    public sealed record Forget(int From, int To) : GuestOrder;

    /// <summary>Measures <c>GetReminders</c> of the first user, which must have so many.</summary>
    public sealed record List(int Reminders, LoadTimes Times) : GuestOrder;

    /// <summary>Measures registrations by <see cref="GuestReminders.CallersOfSilo"/> callers on each silo.</summary>
    public sealed record Register(LoadTimes Times) : GuestOrder;

    /// <summary>Counts ticks, decisions and syncs.</summary>
    public sealed record Watch(TimeSpan Window) : GuestOrder;

    /// <summary>Activates so many users, and measures the heap.</summary>
    public sealed record Activate(int Users) : GuestOrder;

    /// <summary>Starts a silo, and measures its largest heap until so many reminders have ticked.</summary>
    public sealed record CatchUp(int Reminders) : GuestOrder;
}
