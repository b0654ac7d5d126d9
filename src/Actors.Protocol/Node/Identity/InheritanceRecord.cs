using System.Text.Json.Serialization;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The progress of a store's inheritance. The store writes it together with the inherited registers, so the inheritance resumes
/// after a crash.</summary>
/// <param name="Epoch">The epoch in which the store inherits.</param>
/// <param name="After">The key up to which the store has inherited everything; null at the beginning.</param>
/// <param name="Sources">The nodes from which the store has inherited.</param>
/// <param name="HasRegisters">Whether the store has all registers, and has moved on to the floors of the logs.</param>
/// <param name="IsWhole">Whether the inheritance is complete, so that the store may vote.</param>
/// <param name="Since">The earlier epoch in which the store began to vote; null if the store is new in <paramref name="Epoch"/>.</param>
internal sealed record InheritanceRecord(
    long Epoch,
    string? After,
    IReadOnlyList<string> Sources,
    bool HasRegisters,
    bool IsWhole,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] long? Since = null
)
{
    private const string ContentType = "application/vnd.actors.inheritance+json";

    /// <inheritdoc cref="ClusterConfiguration.GenerationOf"/>
    [JsonIgnore]
    public long Generation => Since ?? Epoch;

    /// <summary>The record of a store that has inherited nothing yet in an epoch.</summary>
    /// <param name="since">See <see cref="Since"/>.</param>
    public static InheritanceRecord Begin(long epoch, long? since) => new(epoch, null, [], HasRegisters: false, IsWhole: false, since);

    /// <summary>Reads the record of a store; null if the store has never inherited anything.</summary>
    /// <param name="read">Reads the store: see <see cref="IRegisterStore.Read"/>.</param>
    public static InheritanceRecord? Of(Func<RegisterKey, AcceptorState> read) =>
        OwnRecord.In(read(NodeKeys.OwnInheritance), NodeJson.Default.InheritanceRecord);

    /// <summary>The record in the form in which the store keeps it.</summary>
    public Proposal ToProposal() => OwnRecord.ToProposal(NodeKeys.OwnInheritance, this, NodeJson.Default.InheritanceRecord, ContentType);
}
