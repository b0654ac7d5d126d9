using System.Collections;
using System.ComponentModel;
using System.Globalization;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Json;

/// <summary>The keys of a dictionary as names in JSON, the way Json.NET writes them. Common types take a faster way.</summary>
internal sealed class KeyShape
{
    private const string IsoTime = "yyyy-MM-ddTHH:mm:ss.FFFFFFFK";

    private static readonly JsonSerializer Json = new() { MetadataPropertyHandling = MetadataPropertyHandling.Ignore };
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private readonly Type _dictionary;
    private readonly bool _isText,
        _isConvertible;
    private readonly Dictionary<object, string> _enumNames = [];
    private readonly Dictionary<string, object> _enumValues = [];

    public KeyShape(Type type)
    {
        (Place, _dictionary) = (new(type), typeof(Dictionary<,>).MakeGenericType(type, typeof(object)));
        IsExact = Type.GetTypeCode(type) is TypeCode.String or (>= TypeCode.Boolean and <= TypeCode.UInt64) || type == typeof(Guid);
        _isText = type.IsAssignableFrom(typeof(string));
        _isConvertible =
            TypeDescriptor.GetConverter(type).CanConvertFrom(typeof(string))
            || new[] { "op_Implicit", "op_Explicit" }.Any(name => type.GetMethod(name, [typeof(string)]) is not null)
            || (type.Namespace is "System" or "System.Numerics" && !type.IsGenericType);
        foreach (var value in type.IsEnum ? Enum.GetValues(type) : Array.Empty<object>())
            _enumValues[_enumNames[value] = Print(value)] = value;
    }

    public Place Place { get; }

    /// <summary>Whether each key reads back from its name.</summary>
    public bool IsExact { get; }

    /// <summary>The name of a key; null if Json.NET would not make such a key of it.</summary>
    public string? NameOf(object key)
    {
        if (IsExact || _isText || (_isConvertible && key is DateOnly or DateTime { Kind: not DateTimeKind.Local }))
            return Print(key);
        if (!_isConvertible || Print(key) is var name && Convert(name, Json) is not { } read)
            return null;
        return key.Equals(read) || (!Shape.HasEquality(key.GetType()) && Print(read) == name) ? name : null;
    }

    /// <param name="formats">Reads a time that Json.NET has stored in the format of the application's settings.</param>
    /// <exception cref="JsonSerializationException">The name does not tell the key.</exception>
    public object Parse(string name, int depth = 0, JsonSerializer? formats = null)
    {
        if (_isText)
            return name;
        var key = _isConvertible ? Convert(name, formats ?? Json) : null;
        if (key is not null && (IsExact || Place.Type.Namespace is "System" || Print(key) == name))
            return key;
        return PrintedKeys.Find(name, Place.Type, depth)
            ?? key
            ?? throw new JsonSerializationException(
                $"The stored key '{name}' cannot be converted to {Place.Type}. Give the type a TypeConverter or a static Parse that reads "
                    + "this text."
            );
    }

    private string Print(object key) =>
        key switch
        {
            string text => text,
            Enum => _enumNames.GetValueOrDefault(key) ?? AskForName(key),
            int or long or Guid => ((IFormattable)key).ToString(null, Invariant),
            DateOnly day => day.ToString("O", Invariant),
            DateTime time => JsonConvert.ToString(time)[1..^1],
            // Json.NET would drop escapes and normalize it. A path of a file needs its scheme, or it would come back as a relative one.
            Uri uri
                when Uri.TryCreate(uri.OriginalString, UriKind.RelativeOrAbsolute, out var read)
                    && read.IsAbsoluteUri == uri.IsAbsoluteUri => uri.OriginalString,
            _ => AskForName(key),
        };

    private string AskForName(object key)
    {
        var alone = (IDictionary)Activator.CreateInstance(_dictionary)!;
        alone.Add(key, null);
        return JObject.FromObject(alone, Json).Properties().Single().Name;
    }

    private object? Convert(string name, JsonSerializer formats) =>
        Place.Type is var type && type == typeof(int) && int.TryParse(name, Invariant, out var number) ? number
        : type == typeof(long) && long.TryParse(name, Invariant, out var large) ? large
        : type == typeof(Guid) && Guid.TryParse(name, out var id) ? id
        : type == typeof(DateOnly) && DateOnly.TryParseExact(name, "O", Invariant, DateTimeStyles.None, out var day) ? day
        : type == typeof(DateTime) && DateTime.TryParseExact(name, IsoTime, Invariant, DateTimeStyles.RoundtripKind, out var time) ? time
        : _enumValues.GetValueOrDefault(name) ?? AskForKey(name, formats);

    private object? AskForKey(string name, JsonSerializer formats)
    {
        try
        {
            return ((IDictionary)new JObject { [name] = null }.ToObject(_dictionary, formats)!).Keys.Cast<object>().Single();
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
