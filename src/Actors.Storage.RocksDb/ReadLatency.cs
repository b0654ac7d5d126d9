namespace Actors.Storage.RocksDb;

/// <summary>Tells from the reads that miss the block cache whether they wait for a disk. The system's file cache answers sooner than
/// another thread wakes up.</summary>
/// <remarks>Any thread may call it. A lost update only delays the verdict.</remarks>
internal sealed class ReadLatency
{
    /// <summary>One slow read outweighs so many quick ones. Fewer slow reads also occur if threads wait for a processor.</summary>
    private const int SlowWeight = 16;

    private static readonly TimeSpan SlowMin = TimeSpan.FromMicroseconds(250);

    private volatile int _score;

    public bool IsHigh => _score > 2 * SlowWeight;

    public void Observe(TimeSpan read) => _score = Math.Clamp(_score + (read < SlowMin ? -1 : SlowWeight), 0, 8 * SlowWeight);
}
