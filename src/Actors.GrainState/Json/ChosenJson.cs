using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>For settings that <see cref="StateJson"/> does not follow, such as JSON without ids. Json.NET writes and reads each state that
/// it keeps whole, so that other readers of the JSON get the chosen form. The storage's JSON takes the other states.</summary>
/// <param name="settings">The application's settings.</param>
/// <param name="own">The storage's JSON, with the same resolver and converters.</param>
/// <param name="lenient">The same, for a state that the chosen form would change too.</param>
/// <param name="setup">The options of the storage.</param>
internal sealed class ChosenJson(JsonSerializerSettings settings, StateJson own, LenientJson lenient, StateSetup setup)
    : IInspectedSerializer
{
    /// <summary>Whether settings change Json.NET's metadata, the types that it guesses, or the way in which it makes objects.</summary>
    public static bool IsChosen(JsonSerializerSettings settings) =>
        settings is not { ReferenceResolverProvider: null, Error: null }
        || !StateContracts.OnlyNames(settings.ContractResolver!)
        || JsonSerializer.CreateDefault(settings)
            is not {
                TypeNameHandling: TypeNameHandling.Auto,
                TypeNameAssemblyFormatHandling: TypeNameAssemblyFormatHandling.Simple,
                PreserveReferencesHandling: PreserveReferencesHandling.Objects,
                MetadataPropertyHandling: MetadataPropertyHandling.Default,
                MissingMemberHandling: MissingMemberHandling.Ignore,
                ConstructorHandling: ConstructorHandling.AllowNonPublicDefaultConstructor,
                DateParseHandling: DateParseHandling.DateTime,
                FloatParseHandling: FloatParseHandling.Double,
            };

    /// <inheritdoc/>
    public BinaryData Serialize<T>(T? input, CarriedWrite? carried = null) =>
        Choose(input) is var json && carried is null ? json : carried.AddTo(json);

    private BinaryData Choose<T>(T? input)
    {
        Trial best;
        try
        {
            best = Try(input, own.WriteByJsonNet(input));
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return Try(input, own.Serialize(input)).Json;
        }
        try
        {
            if (best.Changes.Count > 0 && Try(input, lenient.Serialize(input)) is var other && other.Changes.Count < best.Changes.Count)
                best = other;
        }
        catch (JsonException) when (setup.SystemTextJsonTypes.Count == 0 || !best.Changes.Exists(change => change.IsDropped))
        {
            // The chosen form is the only one. An application that lists types has asked for their refusal.
        }
        own.Warn<T>(best.Changes);
        return best.Json;
    }

    /// <inheritdoc/>
    /// <remarks>The form does not tell which of the two writers has stored a state.</remarks>
    public T? Deserialize<T>(BinaryData input, Action<ReadReport> judge, bool isSameForm = false)
    {
        // The application's ids may look like the storage's, and stand for objects outside the state.
        var hasOwnIds = settings.ReferenceResolverProvider is not null;
        if (!hasOwnIds && StateJson.IsOwn(input))
            return own.Deserialize<T>(input, judge);
        var read = own.ReadByJsonNet<T>(input);
        var hasIds = settings.PreserveReferencesHandling.HasFlag(PreserveReferencesHandling.Objects);
        // Json.NET would have given each array an id.
        var isOfOther = settings.PreserveReferencesHandling is PreserveReferencesHandling.All && StoredObjects.FromFirstId(input).IsEmpty;
        var formatted = isOfOther ? FormattedDates.Keys : FormattedDates.All;
        var (again, changes, report, isWhole) = own.ReadAgain(input, read, hasIds, formatted);
        judge(report);
        return isWhole && changes.Exists(change => change.IsDropped || !hasOwnIds) ? again : read;
    }

    private Trial Try<T>(T? state, BinaryData json) => new(json, own.Compare(state, Deserialize<T>(json, static _ => { })));

    /// <param name="Json">A form of the state.</param>
    /// <param name="Changes">The members that read back changed.</param>
    private sealed record Trial(BinaryData Json, List<MemberChange> Changes);
}
