using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The form of a record that a store keeps for itself: JSON, as the decision of one of its own keys.</summary>
internal static class OwnRecord
{
    /// <summary>The record in the state of its key; null if the store has none.</summary>
    public static T? In<T>(AcceptorState state, JsonTypeInfo<T> type)
        where T : class => state.Chosen is { } record ? JsonSerializer.Deserialize(record.Value.Bytes.Span, type) : null;

    /// <summary>The decision in which a store keeps a record.</summary>
    public static Proposal ToProposal<T>(RegisterKey key, T record, JsonTypeInfo<T> type, string contentType) =>
        IdentityProposal.Of(key, new RegisterValue(JsonSerializer.SerializeToUtf8Bytes(record, type), contentType));
}
