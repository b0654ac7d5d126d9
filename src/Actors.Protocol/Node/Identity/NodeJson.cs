using System.Text.Json;
using System.Text.Json.Serialization;

namespace Actors.Protocol.Node.Identity;

/// <summary>Serializes the values of identity registers and of a node's local records.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(ClusterIdentity))]
[JsonSerializable(typeof(StoreOwner))]
[JsonSerializable(typeof(ClusterConfiguration))]
[JsonSerializable(typeof(InheritanceRecord))]
[JsonSerializable(typeof(CleanupRecord))]
[JsonSerializable(typeof(RestoreRecord))]
[JsonSerializable(typeof(SortedDictionary<string, Guid>))]
[JsonSerializable(typeof(IReadOnlyDictionary<string, IReadOnlyList<StoreMark>>))]
internal sealed partial class NodeJson : JsonSerializerContext;
