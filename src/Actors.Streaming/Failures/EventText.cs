using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Streaming.Queues;

namespace Actors.Streaming.Failures;

/// <summary>Shows events to an operator.</summary>
internal static class EventText
{
    private const int LengthMax = 300;

    private static readonly JsonSerializerOptions Json = new(ReflectedJson.Default)
    {
        IncludeFields = true,
        ReferenceHandler = ReferenceHandler.IgnoreCycles,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter() },
    };

    /// <summary>The beginning of the events, such as <c>OrderPlaced {"Id":17}</c>.</summary>
    public static string Of(EventBatch events)
    {
        try
        {
            var text = new StringBuilder();
            foreach (var (each, _) in events.ReadEvents().TakeWhile(_ => text.Length <= LengthMax))
                text.Append(text.Length > 0 ? ", " : "").Append(each is null ? "null" : $"{each.GetType().Name} {MembersOf(each)}");
            return Cut(text.ToString(), LengthMax);
        }
        catch (Exception exception)
        {
            // Its class may be gone, or have changed.
            return Cut($"{events.Events.Length} bytes that this silo cannot read. {FailureCause.TextOf(exception)}", LengthMax);
        }
    }

    public static string Cut(string text, int lengthMax) =>
        text.Length <= lengthMax ? text : $"{text.AsSpan(0, lengthMax - (char.IsHighSurrogate(text[lengthMax - 2]) ? 2 : 1))}…";

    private static string? MembersOf(object value)
    {
        try
        {
            return JsonSerializer.Serialize(value, Json);
        }
        catch (Exception)
        {
            // Not every class can be JSON, and its properties may throw anything.
            return value.ToString();
        }
    }
}
