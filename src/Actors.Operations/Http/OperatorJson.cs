using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Operations;

/// <summary>The types that travel as JSON between a node and an operator.</summary>
[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(ClusterStatus))]
[JsonSerializable(typeof(ProblemList))]
[JsonSerializable(typeof(AcceptorsStatus))]
[JsonSerializable(typeof(LockStatus))]
[JsonSerializable(typeof(LeaderStatus))]
[JsonSerializable(typeof(MapList))]
[JsonSerializable(typeof(MapChange))]
[JsonSerializable(typeof(IReadOnlyList<ScheduleStatus>))]
[JsonSerializable(typeof(IReadOnlyList<StreamFailureStatus>))]
[JsonSerializable(typeof(IReadOnlyList<FeedStatus>))]
[JsonSerializable(typeof(FeedProgress))]
[JsonSerializable(typeof(StateRows))]
[JsonSerializable(typeof(StateChangeResult))]
[JsonSerializable(typeof(StateChangeResult[]))]
[JsonSerializable(typeof(RegisterRows))]
[JsonSerializable(typeof(ReminderPage))]
[JsonSerializable(typeof(GrainClass[]))]
[JsonSerializable(typeof(RenameStep))]
[JsonSerializable(typeof(Usage))]
[JsonSerializable(typeof(CompactionStatus))]
[JsonSerializable(typeof(SyncStatus))]
[JsonSerializable(typeof(bool))]
[JsonSerializable(typeof(JsonElement))]
internal sealed partial class OperatorJson : JsonSerializerContext
{
    /// <summary>How the body or the result of an operation is read. A type need not be listed above: that only saves reflection.</summary>
    public static JsonTypeInfo InfoOf(Type type) =>
        BackupJson.Default.GetTypeInfo(type) ?? Default.GetTypeInfo(type) ?? ReflectedJson.Web.GetTypeInfo(type);
}
