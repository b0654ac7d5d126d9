using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>For a decorator, and for settings with which release 0.6 used Json.NET alone. The application may have stored
/// states that the storage's JSON refuses. Such a state is written with the smallest loss, and gets a notice.</summary>
/// <param name="own">The storage's JSON.</param>
/// <param name="warnings">Hears why the storage's JSON does not take a state.</param>
internal sealed class LenientJson(StateJson own, StateWarnings warnings) : IInspectedSerializer
{
    public StateJson Own => own;

    /// <summary>Whether settings change names, dates, defaults or the like.</summary>
    public static bool IsNeeded(JsonSerializerSettings settings) =>
        settings.ContractResolver is not StateContracts
        || JsonSerializer.CreateDefault(settings) is var json
            && (
                json.DateFormatString != new JsonSerializer().DateFormatString
                || json
                    is not {
                        NullValueHandling: NullValueHandling.Ignore,
                        DefaultValueHandling: DefaultValueHandling.Ignore,
                        ObjectCreationHandling: ObjectCreationHandling.Auto,
                        DateFormatHandling: DateFormatHandling.IsoDateFormat,
                        DateTimeZoneHandling: DateTimeZoneHandling.RoundtripKind,
                        FloatFormatHandling: FloatFormatHandling.String,
                    }
            );

    /// <inheritdoc/>
    public BinaryData Serialize<T>(T? input, CarriedWrite? carried = null)
    {
        try
        {
            return own.Serialize(input, carried);
        }
        catch (JsonSerializationException refusal)
        {
            if (!Try(() => own.WriteByJsonNet(input), out var json) || !Try(() => own.ReadByJsonNet<T>(json), out _))
                throw;
            // Json.NET alone would also lose private members and defaults, which the stored version may have.
            var (lost, whole) = (ChangesOf(input, json), own.WriteAnyway(input));
            if (whole is not null && ChangesOf(input, whole) <= lost)
                json = whole;
            else if (lost is not 0)
                throw;
            warnings.Say([new(LossKind.BySerializer, typeof(T), "")], refusal);
            return carried?.AddTo(json) ?? json;
        }
    }

    /// <inheritdoc/>
    public T? Deserialize<T>(BinaryData input, Action<ReadReport> judge, bool isSameForm = false)
    {
        ReadReport? report = null;
        T? state;
        try
        {
            state = own.Deserialize<T>(input, found => report = found, isSameForm);
        }
        catch (JsonSerializationException) when (!StateJson.IsOwn(input))
        {
            if (!Try(() => own.ReadByJsonNet<T>(input), out state))
                throw;
        }
        if (report is not null)
            judge(report);
        return state;
    }

    /// <summary>How many members read back changed; null if the JSON cannot be read.</summary>
    private int? ChangesOf<T>(T? state, BinaryData json) =>
        Try(() => Deserialize<T>(json, static _ => { }), out var read) ? own.Compare(state, read).Count : null;

    /// <summary>The error of the storage's JSON has the remedy, so that of Json.NET is dropped.</summary>
    private static bool Try<TResult>(Func<TResult> work, out TResult result)
    {
        try
        {
            result = work();
            return true;
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            result = default!;
            return false;
        }
    }
}
