using System.Text.Json;
using System.Text.Json.Serialization;

namespace Actors.Protocol.Declarations;

/// <summary>Serializes what silos tell each other of themselves, and what the cluster keeps of it.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(Roster))]
[JsonSerializable(typeof(SiloDeclaration))]
internal sealed partial class DeclarationJson : JsonSerializerContext;
