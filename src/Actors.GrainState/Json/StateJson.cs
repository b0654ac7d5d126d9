using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Newtonsoft.Json;
using JsonSerializer = Newtonsoft.Json.JsonSerializer;

namespace Actors.GrainState.Json;

/// <summary>
/// States as JSON that reads back equal. Json.NET knows the members, attributes and converters; <see cref="StateWriter"/> and
/// <see cref="StateReader"/> walk the objects and collections, where Json.NET with Orleans' settings loses or changes data. A state whose
/// types do not prove that it reads back is read back and compared before it is stored.
/// </summary>
/// <remarks>The JSON names a class only if it is not the declared one. So a state needs no class that Orleans allows by name, and stays
/// readable when its class is renamed.</remarks>
internal sealed partial class StateJson : IInspectedSerializer
{
    private static readonly JsonDocumentOptions Parsing = new()
    {
        MaxDepth = 4 * StatePath.DepthMax,
        CommentHandling = JsonCommentHandling.Skip,
    };

    private readonly JsonSerializerSettings _settings;
    private readonly JsonSerializer _json;
    private readonly Shapes _shapes;
    private readonly StateTypeNames _names;
    private readonly StateSetup _setup;
    private StateWarnings _warnings;

    public StateJson(JsonSerializerSettings settings, StateTypeNames names, StateWarnings warnings, StateSetup setup)
    {
        (_settings, _json, _shapes) = (settings, JsonSerializer.CreateDefault(settings), new(settings, names, setup.SystemTextJsonTypes));
        (_names, _warnings, _setup) = (names, warnings, setup);
    }

    /// <inheritdoc/>
    /// <exception cref="JsonSerializationException">The state would not read back equal.</exception>
    /// <exception cref="InvalidDataException">A class of the application loses a field or a comparer. No other JSON would keep it, so
    /// the serializers that fall back on Json.NET pass this exception on.</exception>
    public BinaryData Serialize<T>(T? input, CarriedWrite? carried = null)
    {
        var form = new StateForm(_shapes.IsListed);
        var draft = Choose(input, form);
        // Release 0.4 stored no defaults, and a state that fitted then still does.
        if (draft.Json.Length > _setup.BytesMax && Choose(input, form with { IsShort = true }) is { Refusal: null } shorter)
            draft = shorter;
        if (draft.Refusal is not null)
            throw Advise(input) ?? draft.Refusal;
        if (draft.Avoidable is { } loss)
            throw new InvalidDataException(loss);
        if (draft.Losses.Any())
            _warnings.Say(draft.Losses);
        return carried?.AddTo(new(draft.Json), draft.Writer.IdOf) ?? new(draft.Json);
    }

    /// <inheritdoc/>
    /// <exception cref="JsonSerializationException">The state does not fit its class.</exception>
    public T? Deserialize<T>(BinaryData input, Action<ReadReport> judge, bool isSameForm = false)
    {
        var state = Read<T>(input.ToMemory(), isSameForm ? FormattedDates.Keys : FormattedDates.All, out var reader);
        if (reader is not null)
            judge(reader.Report);
        return state;
    }

    /// <summary>The same serializer, for states that are not stored: it warns of nothing.</summary>
    public StateJson Quiet()
    {
        var quiet = (StateJson)MemberwiseClone();
        quiet._warnings = new("", NullLogger.Instance);
        return quiet;
    }

    /// <summary>A class may compute members that release 0.4 did not set, and not stand their stored values. So each such member that
    /// goes wrong is left out, if it then comes back right.</summary>
    private Draft Choose<T>(T? state, StateForm form)
    {
        var whole = Write(state, form);
        if (whole.IsChanged && _shapes.HasDateFormat && Write(state, form with { IsIso = true }) is var iso && iso.Changes < whole.Changes)
            (whole, form) = (iso, form with { IsIso = true });
        if (!whole.IsChanged)
            return whole;
        var (best, omitted, tried) = (whole, Array.Empty<Member>(), new HashSet<Member>());
        while (best.Suspects.FirstOrDefault(each => each.Access is Access.Private or Access.Marked && tried.Add(each)) is { } member)
            if (Write(state, form with { Omitted = [.. omitted, member] }) is var trial && !trial.Suspects.Contains(member))
                (best, omitted) = (trial, [.. omitted, member]);
        return best.Refusal is null && !best.Suspects.Intersect(omitted).Any() ? best : whole;
    }

    private Draft Write<T>(T? state, StateForm form)
    {
        using var turn = new EncodingTurn();
        using var text = new StateText(turn) { Formatting = _json.Formatting, StringEscapeHandling = _json.StringEscapeHandling };
        var writer = new StateWriter(_shapes, _names, text, form);
        try
        {
            writer.Write(state, new(typeof(T)));
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return new(writer, [], Failure(writer.Path, "cannot be written", exception), [], []);
        }
        var json = text.ToUtf8();
        return writer.IsCertain || json.Length > _setup.BytesMax ? new(writer, json, null, [], []) : Check(state, json, writer);
    }

    private Draft Check<T>(T? state, byte[] json, StateWriter writer)
    {
        StateReader? reader = null;
        try
        {
            var read = Read<T>(json, FormattedDates.All, out reader);
            var check = new StateDifference(_shapes, Comparison.Refused, PartnerOf) { IsHanded = writer.HasHanded };
            return new(
                writer,
                json,
                check.Find(state, read, new(typeof(T))) is { } difference ? new(difference) : null,
                check.Losses,
                check.Suspects,
                check.Avoidable
            );
        }
        catch (JsonSerializationException refusal)
        {
            return new(writer, json, refusal, [], reader?.Path.Members ?? []);
        }

        object? PartnerOf(object written) => writer.IdOf(written) is { } id ? reader?.ObjectOf(id) : null;
    }

    private T? Read<T>(ReadOnlyMemory<byte> json, FormattedDates formatted, out StateReader? reader)
    {
        using var document = Parse(json);
        reader = null;
        // A converter may write what only Json.NET takes for JSON, such as "new Date(0)".
        if (document is null)
            return ReadByJsonNet<T>(new(json));
        reader = new(_shapes, _names, _warnings, document.RootElement) { Formatted = formatted };
        try
        {
            var state = (T?)reader.ReadState(document.RootElement, new(typeof(T)));
            if (!reader.HasMistakenTexts)
                return state;
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            throw Failure(reader.Path, "cannot be read", exception);
        }
        return Read<T>(json, FormattedDates.Keys, out reader);
    }

    /// <summary>Null if only Json.NET may take the text for JSON.</summary>
    public static JsonDocument? Parse(ReadOnlyMemory<byte> json)
    {
        try
        {
            return JsonDocument.Parse(json, Parsing);
        }
        catch (System.Text.Json.JsonException) when (!json.IsEmpty)
        {
            return null;
        }
    }

    /// <summary>Json.NET and reflection wrap what the application's code throws.</summary>
    private static JsonSerializationException Failure(StatePath path, string what, Exception exception) =>
        new(
            $"{path} {what}. "
                + (
                    exception.GetBaseException() is var cause && cause is Newtonsoft.Json.JsonException
                        ? cause.Message
                        : $"{cause.GetType().Name}: {cause.Message.TrimEnd('.')}. Correct the code that throws this, or mark the member "
                            + "with [JsonIgnore]."
                ),
            exception
        );

    /// <summary>The JSON of a state, and what reading it back has shown.</summary>
    /// <param name="Writer">Has written it.</param>
    /// <param name="Json">The JSON.</param>
    /// <param name="Refusal">Why it must not be stored; null if it may.</param>
    /// <param name="Losses">What it loses all the same.</param>
    /// <param name="Suspects">The members on the way to what has failed or changed.</param>
    /// <param name="Avoidable">See <see cref="StateDifference.Avoidable"/>.</param>
    private readonly record struct Draft(
        StateWriter Writer,
        byte[] Json,
        JsonSerializationException? Refusal,
        IEnumerable<Loss> Losses,
        IEnumerable<Member> Suspects,
        string? Avoidable = null
    )
    {
        /// <summary>How many members read back changed. A refusal outweighs them all.</summary>
        public int Changes => Refusal is null ? Losses.Count(loss => loss.Kind is LossKind.Changed) : int.MaxValue;

        public bool IsChanged => Changes > 0;
    }
}
