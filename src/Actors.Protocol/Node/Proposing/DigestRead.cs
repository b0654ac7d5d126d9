using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>
/// A read in which one acceptor, the source, sends a large value, and the others only its <see cref="ValueDigest"/>. A reply with a digest
/// waits here until that very value has arrived. So the <see cref="Proposer"/> sees whole replies, some of them late, and needs the same
/// quorums as in any read.
/// </summary>
internal sealed class DigestRead(int acceptors)
{
    private readonly AcceptorReply?[] _waiting = new AcceptorReply?[acceptors];
    private readonly List<Proposal> _values = [];
    private uint _asked;

    /// <summary>The message to all acceptors but the source.</summary>
    public Read? OfDigest { get; private set; }

    /// <summary>The acceptor that owes a value; null if none does.</summary>
    public int? Source { get; private set; }

    /// <summary>Whether a reply waits for its value.</summary>
    public bool LacksValue => Array.Exists(_waiting, static reply => reply is not null);

    /// <summary>All acceptors are asked, for the first time or again.</summary>
    public void Begin(int source)
    {
        (OfDigest, _asked) = (new(WithValue: false), 0);
        Ask(source);
    }

    /// <summary>Whether an acceptor has shown a value that is lacking, and was not asked for it yet.</summary>
    public bool MayAsk(int acceptor) => _waiting[acceptor] is not null && (_asked & (1u << acceptor)) == 0;

    /// <summary>An acceptor becomes the source.</summary>
    public void Ask(int acceptor) => (Source, _asked) = (acceptor, _asked | (1u << acceptor));

    /// <summary>An acceptor has replied to a message, or never will.</summary>
    public void OnOver(int acceptor, AcceptorMessage message)
    {
        if (acceptor == Source && message is Read { WithValue: true })
            Source = null;
    }

    /// <summary>Takes a reply.</summary>
    /// <returns>The replies that are whole now, with their acceptors.</returns>
    public List<(int Acceptor, AcceptorReply Reply)> OnReply(int acceptor, Read message, AcceptorReply reply)
    {
        OnOver(acceptor, message);
        var held = HeldIn(reply);
        var isWhole = held is null || message.WithValue || !ValueDigest.Is(held);
        List<(int, AcceptorReply)> whole = isWhole ? [(acceptor, reply)] : [];
        _waiting[acceptor] = isWhole ? null : reply;
        if (isWhole && held is not null && !_values.Contains(held))
            _values.Add(held);
        for (var i = 0; i < _waiting.Length; i++)
            if (_waiting[i] is { } waiting && Restore(waiting) is { } restored)
            {
                whole.Add((i, restored));
                _waiting[i] = null;
            }
        return whole;
    }

    /// <summary>A reply with the value in place of its digest; null if that value has not arrived.</summary>
    public AcceptorReply? Restore(AcceptorReply reply) =>
        // Without the comparison, votes for different values would form a quorum.
        _values.Find(value => ValueDigest.Shows(HeldIn(reply), value))
            is not { } whole
            ? null
        : reply is Report { Accepted: { } pair } report ? report with { Accepted = pair with { Proposal = whole } }
        : new Chosen(whole);

    private static Proposal? HeldIn(AcceptorReply reply) => (reply as Chosen)?.Proposal ?? (reply as Report)?.Accepted?.Proposal;
}
