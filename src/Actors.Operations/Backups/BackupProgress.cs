namespace Actors.Operations;

/// <summary>How far a backup, its check, its restore or a recovery is.</summary>
public sealed record BackupProgress
{
    /// <summary>The registers so far, slots of logs among them.</summary>
    public long Registers { get; init; }

    /// <summary>About how many there are in all; null if that is not known.</summary>
    public long? Total { get; init; }

    /// <summary>The size of the backup up to here.</summary>
    public long Bytes { get; init; }

    /// <summary>What it waits for; null if it goes on.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>The same for people.</summary>
    public override string ToString() =>
        $"{Registers:N0} {(Total is { } total ? $"of about {Math.Max(total, Registers):N0} " : "")}registers, {Amounts.OfBytes(Bytes)}"
        + (WaitsFor is null ? "" : $". Waits: {WaitsFor}");
}
