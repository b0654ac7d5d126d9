using System.Collections;
using System.Collections.Concurrent;
using System.Reflection.Metadata;

namespace Actors.GrainState.Json;

/// <summary>What a stored <c>$type</c> means for <see cref="PlainJson"/>.</summary>
/// <param name="Name">The name of the class without assemblies, as <see cref="Type.ToString"/> gives it.</param>
/// <param name="IsCollection">Whether the name would pass for an entry of a dictionary.</param>
internal sealed record PlainClass(string Name, bool IsCollection)
{
    private const int KnownMax = 1000;

    private static readonly ConcurrentDictionary<string, PlainClass> Known = new();
    private static readonly TypeNameParseOptions Limits = new() { MaxNodes = 200 };
    private static readonly string[] Collections = ["System.Collections.", "System.Dynamic.", "Microsoft.FSharp.Collections."];

    /// <summary>Null if the text is not the name of a class with its assembly, or of a class of .NET.</summary>
    public static PlainClass? Of(string stored)
    {
        if (Known.TryGetValue(stored, out var known))
            return known;
        if (
            !TypeName.TryParse(stored, out var name, Limits)
            || (name.AssemblyName is null && !stored.StartsWith("System.", StringComparison.Ordinal))
        )
            return null;
        if (Known.Count >= KnownMax)
            Known.Clear();
        var definition = name.IsConstructedGenericType ? name.GetGenericTypeDefinition() : name;
        return Known[stored] = new(NameOf(name), !definition.IsSimple || HasItems(name.AssemblyName?.Name, definition.FullName));
    }

    /// <summary>A stored name loads no assembly.</summary>
    private static bool HasItems(string? assembly, string type) =>
        Array
            .Find(AppDomain.CurrentDomain.GetAssemblies(), loaded => loaded.GetName().Name == assembly)
            ?.GetType(type)
            ?.GetInterfaces()
            .Any(each => each == typeof(IDictionary) || each.Name is "IDictionary`2" or "IReadOnlyDictionary`2")
        ?? Array.Exists(Collections, prefix => type.StartsWith(prefix, StringComparison.Ordinal));

    private static string NameOf(TypeName name) =>
        name.IsConstructedGenericType
            ? $"{name.GetGenericTypeDefinition().FullName}[{string.Join(',', name.GetGenericArguments().Select(NameOf))}]"
        : name.IsSZArray ? $"{NameOf(name.GetElementType())}[]"
        : name.FullName;
}
