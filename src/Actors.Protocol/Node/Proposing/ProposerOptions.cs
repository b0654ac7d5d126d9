namespace Actors.Protocol.Node;

/// <summary>How a node proposes. The defaults suit a cluster in one data centre.</summary>
public sealed class ProposerOptions
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1),
        Day = TimeSpan.FromDays(1);

    /// <summary>How long a call waits for a quorum that does not answer before it ends with "no quorum", 50 ms to 1 minute, and at most the
    /// timeout of calls. Default: 2 s.</summary>
    /// <remarks>It ends so only if fewer acceptors than a classic quorum have answered it, or any other message in as much time: a message
    /// that still queues for a node that answers is merely late.</remarks>
    public TimeSpan NoQuorumAfter { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>The shortest wait for a quorum before a proposer begins a classic round, or a read asks again: above 0, and at most
    /// <see cref="PatienceMax"/>. Default: 10 ms.</summary>
    /// <remarks>Between the two limits, the wait follows the measured round trips (mean + 4 deviations, as RFC 6298 does for
    /// TCP).</remarks>
    public TimeSpan PatienceMin { get; set; } = TimeSpan.FromMilliseconds(10);

    /// <summary>The longest wait for a quorum before a proposer begins a classic round, or a read asks again, up to 1 hour. Default:
    /// 500 ms.</summary>
    /// <remarks>If a quorum answers but takes longer, the wait grows up to 4 times this limit.</remarks>
    public TimeSpan PatienceMax { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>How late an acceptor may be before it is suspected and skipped, up to 1 hour. Default: 100 ms.</summary>
    /// <remarks>In addition to 4 times its usual round trip and the time that the bytes travel on a slow link.</remarks>
    public TimeSpan SuspectAfter { get; set; } = TimeSpan.FromMilliseconds(100);

    /// <summary>The time between two messages to a suspected acceptor, up to 1 hour. Default: 250 ms.</summary>
    public TimeSpan ProbeInterval { get; set; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The longest time between two reads of a register that a caller waits for, up to 1 day. Default: 10 s.</summary>
    /// <remarks>They find a decision whose hint was lost.</remarks>
    public TimeSpan WaitProbeMax { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of messages in a batch, 1 to 4096. Default: 512.</summary>
    public int BatchSizeMax { get; set; } = 512;

    /// <summary>The approximate maximum size of a batch, 1 byte to 16 MiB. Default: 1 MiB.</summary>
    /// <remarks>A single message is sent whatever its size. A link of 100 Mbit/s carries 1 MiB in a tenth of a second.</remarks>
    public int BatchBytesMax { get; set; } = 1024 * 1024;

    /// <summary>The maximum number of batches of votes in flight to one acceptor, and as many of reads, 1 to 16. Default: 2.</summary>
    /// <remarks>So one travels while the other is stored. An additional one is sent if it has 64 proposals, is full, or is for a classic
    /// round. To a congested acceptor, lease renewals travel in one further batch.</remarks>
    public int BatchesUnderWayMax { get; set; } = 2;

    /// <summary>What is wrong with these options for calls with a given timeout; null if nothing is.</summary>
    /// <param name="operationTimeout">The timeout of calls. A call with less time than <see cref="NoQuorumAfter"/> could never
    /// end with "no quorum".</param>
    public string? Problem(TimeSpan operationTimeout) =>
        Problem()
        ?? (
            operationTimeout >= NoQuorumAfter
                ? null
                : $"OperationTimeout must be at least Proposer.{nameof(NoQuorumAfter)}, "
                    + $"{NoQuorumAfter}: a call with less time can never end with \"no quorum\". "
                    + $"It is {operationTimeout}."
        );

    /// <summary>What is wrong with these options, null if nothing is.</summary>
    public string? Problem() =>
        NoQuorumAfter < TimeSpan.FromMilliseconds(50) || NoQuorumAfter > TimeSpan.FromMinutes(1)
            ? $"{nameof(NoQuorumAfter)} must be between 50 ms and 1 minute; it is {NoQuorumAfter}."
        : PatienceMin <= TimeSpan.Zero || PatienceMin > PatienceMax
            ? $"{nameof(PatienceMin)} must be positive and not above {nameof(PatienceMax)}; they are {PatienceMin} and {PatienceMax}."
        : PatienceMax > Hour ? $"{nameof(PatienceMax)} must be at most 1 hour; it is {PatienceMax}."
        : SuspectAfter <= TimeSpan.Zero || SuspectAfter > Hour
            ? $"{nameof(SuspectAfter)} must be positive and at most 1 hour; it is {SuspectAfter}."
        : ProbeInterval <= TimeSpan.Zero || ProbeInterval > Hour
            ? $"{nameof(ProbeInterval)} must be positive and at most 1 hour; it is {ProbeInterval}."
        : WaitProbeMax <= TimeSpan.Zero || WaitProbeMax > Day
            ? $"{nameof(WaitProbeMax)} must be positive and at most 1 day; it is {WaitProbeMax}."
        : BatchSizeMax is < 1 or > 4096 ? $"{nameof(BatchSizeMax)} must be between 1 and 4096; it is {BatchSizeMax}."
        : BatchBytesMax is < 1 or > 16 * 1024 * 1024 ? $"{nameof(BatchBytesMax)} must be between 1 and 16777216; it is {BatchBytesMax}."
        : BatchesUnderWayMax is < 1 or > 16 ? $"{nameof(BatchesUnderWayMax)} must be between 1 and 16; it is {BatchesUnderWayMax}."
        : null;
}
