using System.Collections;
using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.Log.GrainStorage.Json;

/// <summary>The keys of a dictionary as names in JSON, the way Json.NET writes them.</summary>
internal static class DictionaryKeys
{
    private static readonly JsonSerializer Json = new() { MetadataPropertyHandling = MetadataPropertyHandling.Ignore };

    /// <summary>Whether each key of a type reads back from its name.</summary>
    public static bool IsExact(Type type) =>
        Type.GetTypeCode(type) is TypeCode.String or (>= TypeCode.Boolean and <= TypeCode.UInt64) || type == typeof(Guid);

    /// <summary>Whether Json.NET makes an equal key of this one's name.</summary>
    public static bool ReadsBack(object key, Type type) => IsConvertible(type) && key.Equals(Convert(NameOf(key, type), type));

    public static string NameOf(object key, Type type)
    {
        if (key is string or int or long or Guid)
            return System.Convert.ToString(key, CultureInfo.InvariantCulture)!;
        var alone = (IDictionary)Activator.CreateInstance(DictionaryOf(type))!;
        alone.Add(key, null);
        return JObject.FromObject(alone, Json).Properties().Single().Name;
    }

    /// <exception cref="JsonSerializationException">The name does not tell the key.</exception>
    public static object Parse(string name, Type type)
    {
        if (type.IsAssignableFrom(typeof(string)))
            return name;
        var key = IsConvertible(type) ? Convert(name, type) : null;
        return (
            key is not null && (type.IsEnum || type.Namespace is "System" || NameOf(key, type) == name) ? key : Rebuild(name, type) ?? key
        )
            ?? throw new JsonSerializationException(
                $"The stored key '{name}' does not tell a {type}. Give the type a TypeConverter or a static Parse that reads this text."
            );
    }

    private static Type DictionaryOf(Type key) => typeof(Dictionary<,>).MakeGenericType(key, typeof(object));

    private static bool IsConvertible(Type type) =>
        TypeDescriptor.GetConverter(type).CanConvertFrom(typeof(string))
        || new[] { "op_Implicit", "op_Explicit" }.Any(name => type.GetMethod(name, [typeof(string)]) is not null)
        || (type.Namespace is "System" or "System.Numerics" && !type.IsGenericType);

    private static object? Convert(string name, Type type)
    {
        try
        {
            return type == typeof(int) ? int.Parse(name, CultureInfo.InvariantCulture)
                : type == typeof(long) ? long.Parse(name, CultureInfo.InvariantCulture)
                : ((IDictionary)new JObject { [name] = null }.ToObject(DictionaryOf(type), Json)!).Keys.Cast<object>().Single();
        }
        catch (Exception exception) when (exception is JsonException or FormatException or OverflowException)
        {
            return null;
        }
    }

    /// <summary>Releases 0.3 and 0.4 stored any other key as its <c>ToString</c>. This is the key that prints so; null if none is
    /// found.</summary>
    private static object? Rebuild(string printed, Type type)
    {
        var parse = type.GetMethod("Parse", BindingFlags.Public | BindingFlags.Static, [typeof(string)]);
        IEnumerable<Func<object?>> ways =
        [
            () => parse?.Invoke(null, [printed]),
            .. type.GetConstructors().Select(constructor => (Func<object?>)(() => Construct(printed, constructor))),
        ];
        return ways.Select(Try).FirstOrDefault(key => key?.ToString() == printed);

        static object? Try(Func<object?> way)
        {
            try
            {
                return way();
            }
            catch (Exception exception) when (exception is TargetInvocationException or JsonException or ArgumentException)
            {
                return null;
            }
        }
    }

    /// <summary>Reads <c>Sku { Code = a, Size = 2 }</c>, <c>(a, 2)</c>, or the only argument.</summary>
    private static object? Construct(string printed, ConstructorInfo constructor)
    {
        var (type, parameters) = (constructor.DeclaringType!, constructor.GetParameters());
        var form =
            type.IsAssignableTo(typeof(ITuple)) ? $@"\({string.Join(", ", parameters.Select(_ => "(.*)"))}\)"
            : printed.EndsWith(" }") ? $@"\w+ \{{ {string.Join(", ", parameters.Select(parameter => $"{parameter.Name} = (.*)"))} \}}"
            : "(.*)";
        var (greedy, lazy) = (Parts(form), Parts(form.Replace("(.*)", "(.*?)")));
        // If a text contains the separator, two keys print alike.
        if (greedy.Count != parameters.Length || !greedy.SequenceEqual(lazy))
            return null;
        return constructor.Invoke([.. parameters.Zip(greedy, (parameter, part) => ValueOf(part, parameter.ParameterType))]);

        List<string> Parts(string pattern) =>
            [.. Regex.Match(printed, $@"^{pattern}\z", RegexOptions.Singleline).Groups.Values.Skip(1).Select(group => group.Value)];

        static object? ValueOf(string part, Type type) =>
            Nullable.GetUnderlyingType(type) is not { } value ? Parse(part, type)
            : part.Length == 0 ? null
            : Parse(part, value);
    }
}
