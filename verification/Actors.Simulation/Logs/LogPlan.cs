using Actors.Simulation.Worlds;

namespace Actors.Simulation.Logs;

/// <summary>All properties of one world of a log, drawn from its seed.</summary>
internal sealed class LogPlan
{
    public LogPlan(long seed)
    {
        Seed = seed;
        var random = Stream("plan");
        Nodes = random.Pick([3, 3, 5]);
        Clients = random.Next(1, 9);
        CallsEach = random.Next(3, 25);
        WindowSlots = random.Pick([8, 16, 64]);
        SnapshotDistance = random.Pick([5, 10, 30]);
        Loss = random.Pick([0, 0.02, 0.2]);
        SlowShare = random.Pick([0, 0.05, 0.3]);
        CrashEvery = random.Pick([TimeSpan.FromMilliseconds(40), TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(60)]);
        BatchMax = random.Pick([1, 2, Protocol.Log.SlotBatch.CountMax]);
        LeftShare = random.Pick([0, 0.5, 0.95]);
        SnapshotBytes = random.Pick([100, 300, 1_000_000]);
        StateBytes = random.Pick([1, 40]);
        Producers = random.Pick([0, 3]);
        GiveUpShare = random.Pick([0, 0.2]);
    }

    public long Seed { get; }
    public int Nodes { get; }
    public int Clients { get; }
    public int CallsEach { get; }

    /// <summary>See <see cref="Protocol.Log.EntryWindow.Slots"/>. Small, so that some entries become too old.</summary>
    public int WindowSlots { get; }

    /// <summary>The most entries of a slot. Small, so that several slots are under way at once.</summary>
    public int BatchMax { get; }

    /// <summary>How often a writer forwards its entries to an appender, which may be down.</summary>
    public double LeftShare { get; }

    /// <summary>How many writers neither read nor follow the log.</summary>
    public int Producers { get; }

    /// <summary>The share of the appends whose callers give up soon, and make their next append in the same process.</summary>
    public double GiveUpShare { get; }

    /// <summary>The number of slots between two snapshots.</summary>
    public int SnapshotDistance { get; }

    /// <summary>The number of bytes in the log between two snapshots. An entry takes 36.</summary>
    public long SnapshotBytes { get; }

    /// <summary>The bytes that an entry takes in a snapshot.</summary>
    public int StateBytes { get; }

    /// <summary>The probability that a request or an answer is lost.</summary>
    public double Loss { get; }

    /// <summary>The share of requests and answers that take a hundred times as long as the others.</summary>
    public double SlowShare { get; }

    /// <summary>The approximate time between two crashes.</summary>
    public TimeSpan CrashEvery { get; }

    /// <summary>When the faults end.</summary>
    public TimeSpan FaultsEnd { get; } = TimeSpan.FromSeconds(1);

    public SeededRandom Stream(string name) => new(Seed, $"log {name}");
}
