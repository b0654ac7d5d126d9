using System.Security.Cryptography;
using System.Text;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>Makes proposals whose id is a hash of key and value. Nodes that propose the same value for a key thus make the same proposal,
/// and it does not matter which node's proposal wins.</summary>
internal static class IdentityProposal
{
    public static Proposal Of(RegisterKey key, RegisterValue value)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes($"{key.Value}\n"));
        hash.AppendData(value.Bytes.Span);
        return new Proposal(new ProposalId(new Guid(hash.GetHashAndReset().AsSpan(0, 16))), value);
    }
}
