using System.Text.Json;

namespace Actors.Log.Machines;

/// <summary>Options for the snapshots and the log of a state machine.</summary>
public sealed record StateMachineOptions
{
    /// <summary>The number of slots between two snapshots, 16 to 1,000,000. Processes with different values do not compare their states.
    /// Default: 10,000.</summary>
    /// <remarks>The next one comes earlier if the slots have more than 16 MiB, and later if the snapshot is larger than all that followed
    /// it.</remarks>
    public int SnapshotDistance { get; init; } = 10_000;

    /// <summary>The number of bytes in the log between two snapshots. Part of the format, like the places of snapshots.</summary>
    internal long SnapshotLogBytes { get; init; } = 16L << 20;

    /// <summary>Whether to trim the slots below the second newest snapshot. Then the log cannot be read from the beginning. Default:
    /// true.</summary>
    /// <remarks>A process with false keeps all others from trimming, while it runs and for two to three times its
    /// <see cref="SnapshotDistance"/> after that.</remarks>
    public bool Trim { get; init; } = true;

    /// <summary>The maximum size of a snapshot's JSON before compression, 1 MiB to 64 GiB. A larger state gets no snapshot. Default: 256
    /// MiB.</summary>
    /// <remarks>Then nothing is trimmed. A node does not read a larger snapshot, and treats it as damaged.</remarks>
    public long SnapshotBytesMax { get; init; } = SnapshotBytesMaxDefault;

    internal const long SnapshotBytesMaxDefault = 256L << 20;

    /// <summary>Options for writing and following the log.</summary>
    public LogOptions Log { get; init; } = new();

    /// <summary>How to serialize states, commands and results. Default: camelCase JSON.</summary>
    public JsonSerializerOptions Json { get; init; } = ReflectedJson.Web;

    /// <summary>How long the other processes have to object to a version of the rules.</summary>
    internal TimeSpan ObjectionTime { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Whether the process only shows the machine to an operator, or watches it for others. Then its health does not depend on
    /// it: the name may be that of any log.</summary>
    internal bool IsOnlyShown { get; init; }

    internal void Validate()
    {
        if (SnapshotDistance is < 16 or > 1_000_000)
            throw new ArgumentException($"{nameof(SnapshotDistance)} must be between 16 and 1,000,000; it is {SnapshotDistance}.");
        if (SnapshotBytesMax is < 1L << 20 or > 64L << 30)
            throw new ArgumentException($"{nameof(SnapshotBytesMax)} must be between 1 MiB and 64 GiB; it is {SnapshotBytesMax}.");
        Log.Validate();
    }
}
