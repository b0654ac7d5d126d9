using System.IO.Hashing;
using System.Text;

namespace Actors.Protocol.Register;

/// <summary>Stands in for a proposal in a reply whose receiver gets the value from another node: the same id, with a hash of the value. So
/// the equality of proposals still covers both.</summary>
internal static class ValueDigest
{
    private const string ContentType = "digest";

    /// <summary>A state with the digest in place of its proposal.</summary>
    public static AcceptorState Of(AcceptorState state) =>
        state.Chosen is { } chosen ? AcceptorState.Initial with { Chosen = Of(chosen) }
        : state.Accepted is { } pair ? state with { Accepted = pair with { Proposal = Of(pair.Proposal) } }
        : state;

    public static bool Is(Proposal proposal) => proposal.Value.ContentType == ContentType;

    /// <summary>Whether to send a digest: for a value of at least some bytes, and for one that looks like a digest.</summary>
    public static bool Replaces(Proposal? held, int bytesMin) => held is not null && (held.Value.Bytes.Length >= bytesMin || Is(held));

    /// <summary>Whether a reply shows a proposal, whole or as its digest.</summary>
    public static bool Shows(Proposal? shown, Proposal whole) => shown?.Id == whole.Id && shown == (Is(shown) ? Of(whole) : whole);

    public static Proposal Of(Proposal proposal)
    {
        var seed = (long)XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(proposal.Value.ContentType));
        return proposal with { Value = new RegisterValue(XxHash128.Hash(proposal.Value.Bytes.Span, seed), ContentType) };
    }
}
