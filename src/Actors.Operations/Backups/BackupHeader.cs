using System.Text.Json;
using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>A backup that can be read now, and the first part of its file.</summary>
/// <param name="Id">The id of the backup.</param>
/// <param name="TakenAt">When it was begun: all that was decided before is in it.</param>
/// <param name="Nodes">The nodes of the cluster.</param>
/// <param name="Acceptors">How many of them kept each register.</param>
/// <param name="Epoch">The number of the configuration that they were in.</param>
/// <param name="Format">The format in which they wrote: a cluster that does not read it refuses the backup.</param>
/// <param name="Losses">The register that says what may be missing, if this is what was left of a cluster; null if nothing is.</param>
/// <param name="Stores">The ids of some stores of the cluster, which tell it from any other; null before 0.6.</param>
/// <param name="Timeline">The cluster's timeline; null in single backups and before 0.7, where only the registers show it.</param>
/// <param name="Sequences">By node, its store's count of writes, which orders the backups of an epoch; null before 0.7.</param>
internal sealed record BackupHeader(
    Guid Id,
    DateTimeOffset TakenAt,
    IReadOnlyList<string> Nodes,
    int Acceptors,
    long Epoch,
    int Format,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Losses = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<Guid>? Stores = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Timeline? Timeline = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyDictionary<string, long>? Sequences = null
);

/// <summary>The parts of a backup that are JSON.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(BackupHeader))]
[JsonSerializable(typeof(BegunRestore))]
[JsonSerializable(typeof(BegunCut))]
[JsonSerializable(typeof(ChainLink))]
[JsonSerializable(typeof(CutRequest))]
internal sealed partial class BackupJson : JsonSerializerContext;
