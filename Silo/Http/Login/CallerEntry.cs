using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Node.Http;
using Actors.Settings;

namespace Actors.Silo.Http.Login;

/// <summary>A caller in the file of callers.</summary>
/// <param name="Name">Its name; that of its certificate if it shows one.</param>
/// <param name="Role">What it may do.</param>
/// <param name="Sha256">The SHA-256 of its key in hexadecimal digits; null if it shows a certificate.</param>
/// <param name="Prefixes">A writer's keys begin with one of these; null for all keys.</param>
internal sealed record CallerEntry(string Name, CallerRole Role, string? Sha256 = null, string[]? Prefixes = null)
{
    private const int HashLength = 64;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Strict)
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        PropertyNameCaseInsensitive = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
        Converters = { new JsonStringEnumConverter(allowIntegerValues: false) },
    };

    /// <summary>Reads a file.</summary>
    /// <param name="text">Its text: a JSON array.</param>
    /// <param name="byKey">Whether callers show keys, or certificates.</param>
    /// <returns>The callers, each under the hash of its key, or under its name.</returns>
    /// <exception cref="InvalidDataException">The text is wrong; the message says where.</exception>
    public static IReadOnlyDictionary<string, Caller> Read(string text, bool byKey)
    {
        try
        {
            var callers = new Dictionary<string, Caller>();
            foreach (var (i, entry) in (JsonSerializer.Deserialize<CallerEntry?[]>(text, Json) ?? [null]).Index())
                if (entry is null)
                    throw new InvalidDataException($"[{i}] must be {JsonMistake.Allowed(typeof(CallerEntry), Json)}.");
                else if (entry.Problem(byKey) is { } problem)
                    throw new InvalidDataException($"[{i}]: '{entry.Name}' {problem}");
                else if (
                    !callers.TryAdd(
                        byKey ? entry.Sha256!.ToLowerInvariant() : entry.Name,
                        new Caller(entry.Name, entry.Role, entry.Prefixes)
                    )
                )
                    throw new InvalidDataException($"[{i}]: '{entry.Name}' has the {(byKey ? "key" : "name")} of another caller.");
            return callers;
        }
        catch (JsonException exception)
        {
            throw new InvalidDataException(JsonMistake.Of(exception, typeof(CallerEntry[]), Json), exception);
        }
    }

    private string? Problem(bool byKey) =>
        Name.Length == 0 ? "is not a valid name."
        : byKey && !(Sha256?.Length == HashLength && Sha256.All(char.IsAsciiHexDigit))
            ? $"needs sha256, the {HashLength} digits that sha256sum prints."
        : Prefixes is null ? null
        : Role != CallerRole.Writer ? "has prefixes, and these are for writers."
        : Prefixes.Length == 0 || Prefixes.Contains("") ? "has an empty prefix or none. Leave prefixes out if it may write all keys."
        : null;
}
