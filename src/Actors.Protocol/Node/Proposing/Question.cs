using System.Numerics;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>Asks some nodes and waits for their replies. It knows for which of them its message still queues.</summary>
/// <param name="acceptors">The nodes, as indices into those of the layout: at most 32.</param>
internal abstract class Question(int[] acceptors) : Timed
{
    private uint _queued,
        _sent;

    public int[] Acceptors => acceptors;

    /// <summary>When the present phase becomes late, or when the pause after a lost round ends.</summary>
    public TimeSpan LateAt { get; set; }

    /// <summary>To how many acceptors the latest message was sent.</summary>
    public int Sent => BitOperations.PopCount(_sent);

    /// <summary>Whether any message was sent. Until then, every reply is newer than a caller that joins now.</summary>
    public bool HasLeft { get; internal set; }

    /// <summary>The acceptors to which the latest message was sent, a bit for each.</summary>
    protected uint SentTo => _sent;

    /// <summary>Whether an acceptor has processed the latest message, and its reply is lost because an answer had no room for it.</summary>
    protected bool LacksReply { get; private set; }

    /// <summary>Whether it has ended. Late replies are then ignored.</summary>
    public bool Done { get; private set; }

    /// <summary>Whether it still waits for replies to one of its messages.</summary>
    public virtual bool Awaits(AcceptorMessage message) => !Done;

    /// <summary>Whether the latest message queues for an acceptor.</summary>
    public bool IsQueued(int acceptor) => (_queued & (1u << acceptor)) != 0;

    /// <summary>Whether the latest message queues for an acceptor, or was sent to it.</summary>
    public bool IsAsked(int acceptor) => ((_queued | _sent) & (1u << acceptor)) != 0;

    /// <summary>The latest message queues, for the first time or because an answer had no room for the reply.</summary>
    public void OnQueued(int acceptor)
    {
        LacksReply |= (_sent & (1u << acceptor)) != 0;
        (_queued, _sent) = (_queued | (1u << acceptor), _sent & ~(1u << acceptor));
    }

    public void OnDropped(int acceptor) => _queued &= ~(1u << acceptor);

    /// <summary>The latest message was sent. No reply is late before <paramref name="lateAt"/>.</summary>
    public void OnSent(int acceptor, TimeSpan lateAt)
    {
        (_queued, _sent, HasLeft) = (_queued & ~(1u << acceptor), _sent | (1u << acceptor), true);
        if (LateAt < lateAt)
            LateAt = lateAt;
    }

    /// <summary>Ends it.</summary>
    public void Close() => (Done, Due) = (true, null);

    /// <summary>Another message is the latest one.</summary>
    protected void OnNextMessage() => (_queued, _sent, LacksReply) = (0, 0, false);
}
