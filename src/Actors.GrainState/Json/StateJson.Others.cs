using System.Text.Json;

namespace Actors.GrainState.Json;

// What is asked about the work of other serializers.
internal sealed partial class StateJson
{
    /// <summary>Whether the JSON shows that <see cref="StateWriter"/> has written it. A state without objects does not show that.</summary>
    public static bool IsOwn(BinaryData json) =>
        json.ToMemory().Span is var bytes && (StoredObjects.FromFirstId(bytes).StartsWith("\"0\""u8) || SystemTextJson.IsIn(bytes));

    /// <summary>The members in which two states differ; none if their classes cannot be looked at.</summary>
    public List<MemberChange> Compare<T>(T? expected, T? actual)
    {
        var check = new StateDifference(_shapes, Comparison.Members);
        try
        {
            return check.Find(expected, actual, new(typeof(T))) is null ? [.. check.Changes] : [new(null, actual is null, IsScalar: false)];
        }
        catch (Exception)
        {
            // The classes are made for another serializer, and Json.NET may have no contract for them.
            return [];
        }
    }

    /// <summary>Whether two states have the same values; false if their classes cannot be looked at.</summary>
    public bool AreEqual<T>(T one, T other, Comparison comparison)
    {
        try
        {
            // A comparison skips the members that its first state would not store.
            return new StateDifference(_shapes, comparison).IsCopy(one, other, new(typeof(T)))
                && new StateDifference(_shapes, comparison).IsCopy(other, one, new(typeof(T)));
        }
        catch (Exception)
        {
            return false;
        }
    }

    /// <summary>Reads a state that another serializer has read, and names the stored members that differ. None does if only the other
    /// serializer understands the bytes.</summary>
    public (T? State, List<MemberChange> Changes, bool IsAlien) ReadAgain<T>(BinaryData stored, T? read)
    {
        if (stored.ToMemory().Span is not [(byte)'{' or (byte)'[', ..])
            return (read, [], false);
        try
        {
            using var document = JsonDocument.Parse(stored.ToMemory(), Parsing);
            var reader = new StateReader(_shapes, _names, Quiet()._warnings, document.RootElement) { Found = [] };
            var again = (T?)reader.ReadState(document.RootElement, new(typeof(T)));
            var changes = Compare(again, read).FindAll(change => change.Member is null || reader.Found.Contains(change.Member));
            return (again, changes, reader.IsAlien);
        }
        catch (Exception)
        {
            return (read, [], false);
        }
    }

    /// <summary>Logs once what another serializer changes.</summary>
    public void Warn<T>(List<MemberChange> changes) =>
        _warnings.Say(changes.Select(each => new Loss(LossKind.BySerializer, each.Member?.Owner ?? typeof(T), each.Member?.Name ?? "")));
}
