using System.Reflection;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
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
        var (again, changes, isAlien) = own.ReadAgain(stored, read);
        if (isAlien && Ignores(stored, read))
            throw AlienJson.Refusal();
        changes = changes.FindAll(IsUnintended);
        if (StateJson.IsOwn(stored))
            Refuse(changes.FindAll(each => each is not { IsDropped: false, IsScalar: true, Member.Access: Access.Public }));
        else if (changes.Exists(IsLostData))
        {
            // A converter may store a default as another value. Nothing is lost if the next write stores that value again.
            var lasting = own.Compare(again, own.ReadAgain(serializer.Serialize(read), read).State);
            Refuse(changes.FindAll(each => IsLostData(each) && lasting.Exists(other => other.Member == each.Member)));
        }
    }

    /// <summary>Whether the serializer writes none of the stored names, and reads the same state without the stored values.</summary>
    private bool Ignores<T>(BinaryData stored, T? read)
    {
        try
        {
            var (next, blank) = (serializer.Serialize(read), JObject.Parse(stored.ToString()));
            if (JObject.Parse(next.ToString()).Properties().Any(each => each.Name is not ['$', ..] && blank.ContainsKey(each.Name)))
                return false;
            foreach (var property in blank.Properties().Where(each => each.Name is not ['$', ..]))
                property.Value = "?";
            return serializer.Serialize(serializer.Deserialize<T>(new(blank.ToString(Formatting.None)))).ToString() == next.ToString();
        }
        catch (Exception)
        {
            // The serializer needs the values, or writes no JSON.
            return false;
        }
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
                    + "its own JSON. Or make the serializer keep the member, for example with a public setter or [JsonInclude]. If the "
                    + "member need not be stored, mark it with [JsonIgnore]."
            );
    }
}
