using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Repairing;

/// <summary>The next I/O of a <see cref="RepairRound"/>. The caller fills in all answers and winners before it goes on, or abandons the
/// round.</summary>
/// <param name="Requests">By the index of their node in the layout.</param>
/// <param name="Reads">The registers to read through a proposer.</param>
internal sealed record RepairStep(IReadOnlyDictionary<int, RepairRequest> Requests, IReadOnlyList<RegisterKey> Reads)
{
    public Dictionary<int, byte[]> Answers { get; } = [];

    /// <summary>Without the registers that are undecided.</summary>
    public Dictionary<RegisterKey, Proposal> Winners { get; } = [];
}
