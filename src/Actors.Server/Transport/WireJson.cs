using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Actors.ClusterClient;
using Actors.Protocol.Node.Identity;

namespace Actors.Server.Transport;

/// <summary>The types that travel as JSON.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(NodeDescription))]
[JsonSerializable(typeof(Dictionary<string, DateTime>))]
[JsonSerializable(typeof(ClusterConfiguration))]
[JsonSerializable(typeof(PageRequest))]
[JsonSerializable(typeof(HoldRequest))]
[JsonSerializable(typeof(FrozenPageRequest))]
[JsonSerializable(typeof(RestoreRecord))]
[JsonSerializable(typeof(FormatOrder))]
[JsonSerializable(typeof(Guid))]
[JsonSerializable(typeof(string[]))]
[JsonSerializable(typeof(GuestGreeting))]
internal sealed partial class WireJson : JsonSerializerContext
{
    /// <exception cref="JsonException">It is something else, or null.</exception>
    public static T Read<T>(byte[] body, JsonTypeInfo<T> type)
        where T : class => JsonSerializer.Deserialize(body, type) ?? throw new JsonException("The body is null.");
}

/// <summary>Asks a node for a part of one of its stores. Sent by a node that has lost its own store and inherits.</summary>
/// <param name="Store">The name of the store: see <see cref="StoreIds"/>.</param>
/// <param name="Epoch">The epoch in which the caller's stores are new. A node that has not moved to it refuses, because it could still vote
/// in the epoch before.</param>
/// <param name="After">The key after which the page begins; null for the first.</param>
/// <param name="Heir">The caller, if the page needs only what that node inherits; null before <see cref="FormatRange.Second"/>.</param>
internal sealed record PageRequest(
    string Store,
    long Epoch,
    string? After,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Heir = null
);

/// <summary>Asks a node to pause until it is released.</summary>
/// <param name="Backup">The id of the backup for which its store is frozen meanwhile.</param>
/// <param name="Epoch">The epoch that all nodes must be in.</param>
/// <param name="Milliseconds">The time after which the node goes on in any case.</param>
internal sealed record HoldRequest(Guid Backup, long Epoch, int Milliseconds);

/// <summary>Asks a node for a part of its frozen store.</summary>
/// <param name="Backup">The id of the backup.</param>
/// <param name="After">The key after which the page begins; null for the first.</param>
internal sealed record FrozenPageRequest(Guid Backup, string? After);

/// <summary>Whether the cluster may leave a format, as a register of the clustering has it.</summary>
/// <param name="IsHeld">Whether an operator holds the next format back.</param>
/// <param name="DespiteClients">Whether an operator lets it begin although clients do not read it.</param>
/// <param name="LeavesEpoch">The epoch after which a node is about to propose it; null if no node is.</param>
internal sealed record FormatOrder(bool IsHeld = false, bool DespiteClients = false, long? LeavesEpoch = null);

/// <summary>A node's answer to a silo that is not a node.</summary>
/// <param name="Handshake">What the silo must know to propose for the registers of the clustering.</param>
/// <param name="Addresses">The <c>host:port</c> of the cluster transport of each node.</param>
internal sealed record GuestGreeting(Handshake Handshake, IReadOnlyDictionary<string, string> Addresses);
