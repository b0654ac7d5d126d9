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
        catch (Exception exception) when (!MemoryShortage.Is(exception))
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
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return false;
        }
    }

    /// <summary>Reads a state that another serializer has read, and names the stored members that differ. None does if only the other
    /// serializer understands the bytes.</summary>
    /// <param name="expectsIds">See <see cref="StateReader.ExpectsIds"/>.</param>
    public (T? State, List<MemberChange> Changes, ReadReport Report, bool IsWhole) ReadAgain<T>(
        BinaryData stored,
        T? read,
        bool expectsIds,
        FormattedDates formatted = FormattedDates.All
    )
    {
        if (stored.ToMemory().Span is not [(byte)'{' or (byte)'[', ..])
            return (read, [], new(), false);
        try
        {
            using var document = JsonDocument.Parse(stored.ToMemory(), Parsing);
            var reader = new StateReader(_shapes, _names, Quiet()._warnings, document.RootElement)
            {
                Found = [],
                Unread = [],
                ExpectsIds = expectsIds,
                Formatted = formatted,
            };
            var again = (T?)reader.ReadState(document.RootElement, new(typeof(T)));
            if (reader.HasMistakenTexts)
                return ReadAgain(stored, read, expectsIds, FormattedDates.Keys);
            reader.Found.ExceptWith(reader.Unread);
            var changes = Compare(again, read).FindAll(change => change.Member is null || reader.Found.Contains(change.Member));
            return (again, changes, reader.Report, reader.Unread.Count == 0);
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return (read, [], new(), false);
        }
    }

    /// <summary>Reports what another serializer changes.</summary>
    public void Warn<T>(List<MemberChange> changes) => _warnings.Say(changes.Select(each => each.ToLoss(typeof(T))));

    /// <summary>The JSON of a state, even if it reads back changed; null if it cannot be written, or Json.NET could not read it.</summary>
    public BinaryData? WriteAnyway<T>(T? state) =>
        Choose(state, new(_shapes.IsListed)) is { Json: [_, ..] json, Writer.HasOwnForm: false } ? new(json) : null;

    /// <summary>The JSON that Json.NET alone writes with the application's settings.</summary>
    public BinaryData WriteByJsonNet<T>(T? state)
    {
        using var turn = new EncodingTurn();
        using var text = new StateText(turn);
        var json = Newtonsoft.Json.JsonSerializer.CreateDefault(_settings);
        json.MaxDepth = _settings.MaxDepth;
        text.Serialize(json, state, typeof(T));
        return new(text.ToUtf8());
    }

    /// <summary>The state that Json.NET alone reads with the application's settings.</summary>
    public T? ReadByJsonNet<T>(BinaryData json) => Newtonsoft.Json.JsonConvert.DeserializeObject<T>(json.ToString(), _settings);
}
