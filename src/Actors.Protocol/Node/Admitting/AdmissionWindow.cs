namespace Actors.Protocol.Node.Admitting;

/// <summary>How many bytes of calls a process may have under way. As in TCP, the window is halved when calls are slow, and grows while
/// quick calls fill it. So the queues before the disks stay short, and a lease, which needs no admission, passes soon.</summary>
internal sealed class AdmissionWindow
{
    /// <summary>The usual least is two of the smallest batches, and the most is twice what a proposer sends to a node at once. If many
    /// processes share a slow disk, each must go lower, or their batches time out.</summary>
    private const int BytesMin = 128 * 1024,
        CrowdedBytesMin = 16 * 1024,
        BytesMax = 4 * 1024 * 1024;

    /// <summary>Beyond this, a proposer takes answers for late, and begins rounds that only add load.</summary>
    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(500);

    private TimeSpan _halvedAt = TimeSpan.MinValue;

    public int Bytes { get; private set; } = BytesMin;

    /// <param name="wasFull">Whether the window was full. An unused window proves nothing, and does not grow.</param>
    public void OnEnded(AdmissionCall call, bool wasFull, TimeSpan now)
    {
        // It tells of the larger window.
        if (call.AdmittedAt < _halvedAt)
            return;
        var latency = (now - call.AdmittedAt) / call.Steps;
        if (latency > Slow)
            (Bytes, _halvedAt) = (Math.Max(latency > 1.5 * Slow ? CrowdedBytesMin : Math.Min(BytesMin, Bytes), Bytes / 2), now);
        else if (wasFull)
            // Calls tell of the window one round trip ago, so it doubles only far from the limit.
            Bytes = Math.Min(BytesMax, Bytes + (latency < Slow / 4 ? call.Charge : call.Charge / 16));
    }
}
