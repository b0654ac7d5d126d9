using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Actors.ClusterClient;
using Actors.Protocol.Node.Accepting;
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
[JsonSerializable(typeof(AdvanceRequest))]
[JsonSerializable(typeof(StorePlace))]
[JsonSerializable(typeof(NotesRequest))]
[JsonSerializable(typeof(NotePage))]
[JsonSerializable(typeof(RestoreRecord))]
[JsonSerializable(typeof(FormatOrder))]
[JsonSerializable(typeof(BackupRecord))]
[JsonSerializable(typeof(RepairCall))]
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
/// <param name="Heir">The caller: the page needs only what that node inherits.</param>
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
/// <param name="Chain">The chain of the backup; null for a single one. The answer is a <see cref="StorePlace"/>.</param>
/// <param name="Lane">The backup supersedes only those of the same lane.</param>
internal sealed record HoldRequest(
    Guid Backup,
    long Epoch,
    int Milliseconds,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Guid? Chain = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Lane = null
);

/// <summary>Tells a node how far a chain of backups has come. The answer is a <see cref="StorePlace"/>.</summary>
/// <param name="Chain">The chain.</param>
/// <param name="Cursors">Its place in the notes of each node; null if it is about to begin.</param>
/// <param name="Ended">Chains that need no more notes.</param>
internal sealed record AdvanceRequest(Guid Chain, IReadOnlyDictionary<string, NoteCursor>? Cursors, IReadOnlyList<Guid> Ended);

/// <summary>Where a store stands for a chain.</summary>
/// <param name="Cursor">The place after which it has all notes; null if it has lost the place of the chain.</param>
/// <param name="Generation">Its generation of purges.</param>
/// <param name="Id">The id of a frozen store; null outside a freeze.</param>
/// <param name="Sequence">A frozen store's count of durable writes; null outside a freeze.</param>
/// <param name="Clock">The node's time just before the freeze; null outside a freeze.</param>
internal sealed record StorePlace(
    NoteCursor? Cursor,
    long Generation,
    Guid? Id = null,
    long? Sequence = null,
    DateTimeOffset? Clock = null
);

/// <summary>Asks a node for a <see cref="NotePage"/> of the notes that a chain has yet to pass, up to a number.</summary>
internal sealed record NotesRequest(NoteCursor After, long Upto);

/// <summary>Asks a node for a part of its frozen store.</summary>
/// <param name="Backup">The id of the backup.</param>
/// <param name="After">The key after which the page begins; null for the first.</param>
/// <param name="Spans">What an increment needs, each one key or the first and the last; null for all keys.</param>
/// <param name="Whole">The only node that sends values instead of their digests; null if all do.</param>
/// <param name="IsUndecoded">Whether that node sends an undecoded page, and the other nodes one hash each.</param>
internal sealed record FrozenPageRequest(
    Guid Backup,
    string? After,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string[][]? Spans = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Whole = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsUndecoded = false
);

/// <summary>Whether the cluster may leave a format, as a register of the clustering has it.</summary>
/// <param name="IsHeld">Whether an operator holds the next format back.</param>
/// <param name="DespiteClients">Whether an operator lets it begin although clients do not read it.</param>
/// <param name="LeavesEpoch">The epoch after which a node is about to propose it; null if no node is.</param>
internal sealed record FormatOrder(bool IsHeld = false, bool DespiteClients = false, long? LeavesEpoch = null)
{
    /// <summary>Whether an operator lets the next format begin although the application is stopped.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DespiteApplication { get; init; }
}

/// <summary>A node's answer to a silo that is not a node.</summary>
/// <param name="Handshake">What the silo must know to propose for the registers of the clustering.</param>
/// <param name="Addresses">The <c>host:port</c> of the cluster transport of each node.</param>
internal sealed record GuestGreeting(Handshake Handshake, IReadOnlyDictionary<string, string> Addresses);
