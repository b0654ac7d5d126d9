using System.Reflection;
using Newtonsoft.Json;
using Orleans.Storage;

namespace Actors.GrainState.Json;

/// <summary>Finds what an application's serializer loses. Its rules are unknown, and it may change or omit values on purpose. So only
/// the loss of what is known to be data is refused: a member with <c>[Id]</c>, or one that the storage's JSON has stored.</summary>
/// <param name="serializer">The application's serializer.</param>
/// <param name="own">The storage's JSON, which reads and compares for a second opinion.</param>
internal sealed class SerializerCheck(IGrainStorageSerializer serializer, StateJson own)
{
    public IGrainStorageSerializer Serializer => serializer;

    /// <exception cref="JsonSerializationException">The state has not come back with its data.</exception>
    public void OnWritten<T>(T? written, T? read)
    {
        var changes = own.Compare(written, read).FindAll(IsUnintended);
        Refuse(changes.FindAll(IsLostData));
        own.Warn<T>(changes);
    }

    /// <exception cref="JsonSerializationException">The state lacks data that its JSON has.</exception>
    public void OnRead<T>(BinaryData stored, T? read)
    {
        var isOwn = StateJson.IsOwn(stored);
        Refuse(
            own.ReadAgain(stored, read)
                .Changes.FindAll(each => IsUnintended(each) && (isOwn ? each.IsDropped || !each.IsScalar : IsLostData(each)))
        );
    }

    private static bool IsUnintended(MemberChange change) => change.Member is null || !ClassMembers.IsIgnoredByAny(change.Member.Info);

    /// <summary>An application cannot change the classes of Orleans.</summary>
    private static bool IsLostData(MemberChange change) =>
        change is { IsDropped: true, Member: { } member }
        && member.Info.IsDefined(typeof(IdAttribute))
        && member.Owner.Namespace?.Split('.')[0] is not nameof(Orleans);

    private void Refuse(List<MemberChange> lost)
    {
        if (lost is not [])
            throw new JsonSerializationException(
                $"The serializer {serializer.GetType()} loses {string.Join(", ", lost)}. Remove the serializer, so that the storage uses "
                    + "its own JSON. Or make the serializer keep the member, as by a public setter or [JsonInclude]. If the member need "
                    + "not last, mark it with [JsonIgnore]."
            );
    }
}
