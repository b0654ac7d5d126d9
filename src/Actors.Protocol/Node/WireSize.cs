using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node;

/// <summary>The approximate size of messages and replies on the wire. It bounds each batch, answer and write, so that a slow link
/// carries it in time.</summary>
internal static class WireSize
{
    /// <summary>The most bytes in an answer besides its first reply: 1 MiB. Messages without a reply are sent again.</summary>
    public const int AnswerMax = 1024 * 1024;

    /// <summary>Up to this size, a batch overtakes a backlog at the acceptors.</summary>
    public const int SmallBatchMax = 4096;

    /// <summary>Ballots, ids, lengths.</summary>
    private const int Overhead = 128;

    public static int Of(RegisterMessage message) =>
        Overhead
        + message.Key.Value.Length
        + Of(
            message.Message switch
            {
                Accept accept => accept.Proposal,
                Learn learn => learn.Proposal,
                _ => null,
            }
        );

    public static int Of(AcceptorReply reply) =>
        Overhead
        + Of(
            reply switch
            {
                Promise promise => promise.Accepted?.Proposal,
                Nack nack => nack.Pair?.Proposal,
                Report report => report.Accepted?.Proposal,
                Chosen chosen => chosen.Proposal,
                LastSlot last => last.State.Held,
                _ => null,
            }
        );

    /// <summary>A register with its winner.</summary>
    public static int Of(RegisterKey key, Proposal? winner) => Overhead + key.Value.Length + Of(winner);

    /// <summary>How many of the replies, counted from the first, fit into one answer: at least one.</summary>
    public static int Fitting(IReadOnlyList<AcceptorReply> replies, int bytesMax)
    {
        var bytes = 0;
        for (var i = 0; i < replies.Count; i++)
            if ((bytes += Of(replies[i])) > bytesMax && i > 0)
                return i;
        return replies.Count;
    }

    private static int Of(Proposal? proposal) => proposal is null ? 0 : proposal.Value.Bytes.Length + proposal.Value.ContentType.Length;
}
