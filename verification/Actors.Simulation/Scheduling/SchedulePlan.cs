using Actors.Simulation.Worlds;

namespace Actors.Simulation.Scheduling;

/// <summary>All properties of one world of a schedule, drawn from its seed.</summary>
internal sealed class SchedulePlan
{
    /// <summary>By how much the clocks that are right differ from the true time at most.</summary>
    public static readonly TimeSpan Skew = TimeSpan.FromMilliseconds(300);

    public SchedulePlan(long seed)
    {
        Seed = seed;
        var random = Stream("plan");
        Nodes = random.Pick([3, 3, 5]);
        Missed = random.Pick([Missed.RunAll, Missed.RunAll, Missed.RunLatest, Missed.Skip]);
        WorkMost = random.Spread(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(2));
        FaultEvery = random.Spread(TimeSpan.FromSeconds(20), TimeSpan.FromMinutes(10));
        Loss = random.Pick([0, 0.05, 0.2]);
        Failing = random.Pick([0, 0.2]);
        ChangesCalendar = random.Chance(0.5);
        SeenAfter = random.Pick([TimeSpan.Zero, TimeSpan.FromSeconds(30)]);
        Removes = random.Chance(0.3);
        Hanging = random.Pick([0, 0, 0.3]);
        TimeLimit = Hanging > 0 && random.Chance(0.5) ? TimeSpan.FromMinutes(3) : null;
        HasGuests = random.Chance(0.3);
        if (HasGuests)
            (Nodes, FirstHangs) = (8, random.Chance(0.5));
    }

    public long Seed { get; }
    public int Nodes { get; }
    public Missed Missed { get; }

    /// <summary>How long an attempt takes at most.</summary>
    public TimeSpan WorkMost { get; }

    /// <summary>The approximate time between two faults of one kind.</summary>
    public TimeSpan FaultEvery { get; }

    /// <summary>The probability that a message is lost.</summary>
    public double Loss { get; }

    /// <summary>The probability that an attempt fails.</summary>
    public double Failing { get; }

    /// <summary>The probability that a job ignores its token, and takes up to hours. Then the world has an operator.</summary>
    public double Hanging { get; }

    /// <summary>After what time an attempt is given up; null for never.</summary>
    public TimeSpan? TimeLimit { get; }

    /// <summary>Whether guests have the schedule. They share the time of the nodes, so that one report suffices.</summary>
    public bool HasGuests { get; }

    /// <summary>Whether the guest that reports first stands still from some time on, and is never declared dead.</summary>
    public bool FirstHangs { get; }

    /// <summary>After what time the others know that a node is up or down.</summary>
    public TimeSpan SeenAfter { get; }

    /// <summary>Whether the nodes get another calendar, one after the other.</summary>
    public bool ChangesCalendar { get; }

    /// <summary>Whether an operator removes the schedule, although all nodes have it.</summary>
    public bool Removes { get; }

    /// <summary>The time between two occurrences.</summary>
    public TimeSpan Period { get; } = TimeSpan.FromMinutes(5);

    /// <summary>The lease of the lock.</summary>
    public TimeSpan Lease { get; } = TimeSpan.FromSeconds(10);

    /// <summary>When the faults end.</summary>
    public TimeSpan FaultsEnd { get; } = TimeSpan.FromHours(1);

    public SeededRandom Stream(string name) => new(Seed, $"scheduling {name}");
}
