using Actors.Protocol.Node.Identity;

namespace Actors.Protocol.Node.Proposing;

/// <summary>Messages that travel to one node together.</summary>
internal sealed class Batch
{
    /// <summary>The slowest link to a node on which full batches still arrive in time, in bytes a second: 1 MiB.</summary>
    private const double BytesPerSecondMin = 1024 * 1024;

    internal Batch(Peer peer, Envelope[] envelopes, TimeSpan sentAt)
    {
        Peer = peer;
        Envelopes = envelopes;
        SentAt = sentAt;
        Messages = Array.ConvertAll(envelopes, envelope => envelope.Message);
        foreach (var envelope in envelopes)
            Bytes += envelope.Bytes;
    }

    /// <summary>The name of the node to send it to.</summary>
    public string Node => Peer.Node;

    /// <summary>Its index in <see cref="ClusterLayout.Nodes"/>.</summary>
    public int NodeIndex => Peer.Index;

    /// <summary>The messages; the replies must be in the same order.</summary>
    public IReadOnlyList<RegisterMessage> Messages { get; }

    /// <summary>About how many bytes it takes on the wire.</summary>
    public int Bytes { get; }

    /// <summary>How much longer than a small batch it may take: the time that its bytes travel on a slow link. 1 s if full.</summary>
    public TimeSpan Travel => TravelOf(Bytes);

    /// <summary>The <see cref="Travel"/> of some bytes.</summary>
    public static TimeSpan TravelOf(int bytes) => TimeSpan.FromSeconds(bytes / BytesPerSecondMin);

    /// <inheritdoc cref="AcceptorRequest.Seen"/>
    public StoreMark Seen { get; private set; }

    /// <inheritdoc cref="AcceptorRequest.Heard"/>
    public IReadOnlyList<StoreMark> Heard { get; private set; } = [];

    /// <inheritdoc cref="AcceptorRequest.Epoch"/>
    public long Epoch { get; private set; }

    /// <summary>Has it tell what is known of all stores.</summary>
    internal Batch Telling(IReadOnlyList<StoreMark> marks, long epoch)
    {
        (Seen, Heard, Epoch) = (marks[NodeIndex], marks, epoch);
        return this;
    }

    /// <summary>Whether it has reads instead of votes.</summary>
    internal bool HasReads { get; init; }

    internal Peer Peer { get; }
    internal Envelope[] Envelopes { get; }
    internal TimeSpan SentAt { get; }

    /// <summary>The moment since which its oldest operation waits: what queues for a slow node waits for that node, too.</summary>
    internal TimeSpan WaitedSince
    {
        get
        {
            foreach (var envelope in Envelopes)
                if (envelope.Operation is not null)
                    return envelope.PostedAt;
            return SentAt;
        }
    }
}

/// <summary>A message on its way since <paramref name="PostedAt"/>, with the operation that waits for the reply; null for a hint.</summary>
internal readonly record struct Envelope(Question? Operation, int Acceptor, RegisterMessage Message, TimeSpan PostedAt)
{
    /// <summary>About how many bytes it takes.</summary>
    public int Bytes { get; } = WireSize.Of(Message);

    /// <summary>Whether its operation no longer waits for the reply. Sending the message would only delay others.</summary>
    public bool IsStale => Operation?.Awaits(Message.Message) == false;
}
