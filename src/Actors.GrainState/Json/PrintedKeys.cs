using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>Releases 0.3 and 0.4 stored a key that they could not convert as its <c>ToString</c>.</summary>
internal static class PrintedKeys
{
    /// <summary>The most keys inside each other. A constructor may take its own class.</summary>
    private const int DepthMax = 4;

    private static readonly ConditionalWeakTable<Type, KeyShape> Parts = [];

    /// <summary>The key that prints so; null if none is found.</summary>
    public static object? Find(string printed, Type type, int depth)
    {
        var parse = type.GetMethod("Parse", BindingFlags.Public | BindingFlags.Static, [typeof(string)]);
        IEnumerable<Func<object?>> ways =
        [
            () => parse?.Invoke(null, [printed]),
            .. type.GetConstructors().Select(constructor => (Func<object?>)(() => Construct(printed, constructor, depth))),
        ];
        return depth == DepthMax ? null : ways.Select(Try).FirstOrDefault(key => key?.ToString() == printed);

        static object? Try(Func<object?> way)
        {
            try
            {
                return way();
            }
            catch (Exception exception)
                when (exception is TargetInvocationException or JsonException or ArgumentException && !MemoryShortage.Is(exception))
            {
                return null;
            }
        }
    }

    /// <summary>Reads <c>Sku { Code = a, Size = 2 }</c>, <c>(a, 2)</c>, or the only argument.</summary>
    private static object? Construct(string printed, ConstructorInfo constructor, int depth)
    {
        var (type, parameters) = (constructor.DeclaringType!, constructor.GetParameters());
        var form =
            type.IsAssignableTo(typeof(ITuple)) ? $@"\({string.Join(", ", parameters.Select(_ => "(.*)"))}\)"
            : printed.EndsWith(" }") ? $@"[^ ]+ \{{ {string.Join(", ", parameters.Select(parameter => $"{parameter.Name} = (.*)"))} \}}"
            : "(.*)";
        var (greedy, lazy) = (Split(printed, form), Split(printed, form.Replace("(.*)", "(.*?)")));
        // If a text contains the separator, two keys print alike.
        if (greedy.Count != parameters.Length || !greedy.SequenceEqual(lazy))
            return null;
        return constructor.Invoke([.. parameters.Zip(greedy, (parameter, part) => ValueOf(part, parameter.ParameterType))]);

        object? ValueOf(string part, Type declared) =>
            Nullable.GetUnderlyingType(declared) is var value && value is not null && part.Length == 0
                ? null
                : Parts.GetValue(value ?? declared, static each => new(each)).Parse(part, depth + 1);
    }

    private static List<string> Split(string printed, string pattern) =>
        [
            .. Regex
                .Match(printed, $@"^{pattern}\z", RegexOptions.Singleline | RegexOptions.NonBacktracking)
                .Groups.Values.Skip(1)
                .Select(group => group.Value),
        ];
}
