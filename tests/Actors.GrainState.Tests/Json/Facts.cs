using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Tests;

/// <summary>All that a value has, one line for each field and item, found by reflection alone: equal values have equal lines.</summary>
internal sealed class Facts
{
    private readonly List<string> _lines = [];
    private readonly Dictionary<object, string> _paths = new(ReferenceEqualityComparer.Instance);

    public static List<string> Of<T>(T value)
    {
        var facts = new Facts();
        facts.Add("", value, typeof(T));
        return facts._lines;
    }

    private void Add(string path, object? value, Type declared)
    {
        if (value is null or Delegate or SemaphoreSlim)
            _lines.Add($"{path} = {value?.GetType().Name ?? "null"}");
        else if (TextOf(value) is { } text)
            _lines.Add($"{path} = {(value is System.Net.IPAddress ? "" : value.GetType().Name)} {text}");
        else if (value is IEnumerable items)
            AddItems(path, items, declared);
        else if (value is not ValueType && !_paths.TryAdd(value, path))
            _lines.Add($"{path} is {_paths[value]}");
        else
        {
            _lines.Add($"{path} is a {value.GetType().Name}");
            for (var type = value.GetType(); type is not null; type = type.BaseType)
                foreach (
                    var field in type.GetFields(
                        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly
                    )
                )
                    Add($"{path}.{field.Name.TrimStart('<').Split('>')[0]}", field.GetValue(value), field.FieldType);
        }
    }

    private void AddItems(string path, IEnumerable collection, Type declared)
    {
        var type = collection.GetType();
        if (type.IsValueType && RuntimeHelpers.Equals(collection, RuntimeHelpers.GetUninitializedObject(type)))
        {
            _lines.Add($"{path} = default");
            return;
        }
        var items = collection.Cast<object?>().ToList();
        _lines.Add($"{path} has {items.Count}");
        if (!declared.IsAbstract)
            _lines.Add($"{path} is a {type.Name}");
        var interfaces = type.GetInterfaces();
        if (type.Name.Contains("Bag") || interfaces.Any(each => each.Name is "ISet`1" or "IDictionary" or "IReadOnlyDictionary`2"))
            items =
            [
                .. items.OrderBy(
                    item => string.Join('\n', Of(item?.GetType().GetProperty("Key")?.GetValue(item) ?? item)),
                    StringComparer.Ordinal
                ),
            ];
        var itemType = interfaces.FirstOrDefault(each => each.Name == "IEnumerable`1")?.GenericTypeArguments[0] ?? typeof(object);
        foreach (var (index, item) in items.Index())
            Add($"{path}[{index}]", item, itemType);
    }

    private static string? TextOf(object value) =>
        value switch
        {
            string text => string.Concat(text.Select(each => char.IsSurrogate(each) ? $"\\u{(int)each:x}" : $"{each}")),
            JToken token => token.ToString(Newtonsoft.Json.Formatting.None),
            DateTime or DateTimeOffset or TimeOnly => ((IFormattable)value).ToString("O", CultureInfo.InvariantCulture),
            IFormattable or IConvertible or System.Net.IPAddress or GrainId => Convert.ToString(value, CultureInfo.InvariantCulture),
            _ => null,
        };
}
