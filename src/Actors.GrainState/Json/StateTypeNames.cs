using System.Collections.Concurrent;
using System.Reflection.Metadata;
using System.Text.RegularExpressions;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>The names of classes in stored states. Orleans decides which of them make a class, and the application adds the former names of
/// classes that it has renamed.</summary>
/// <param name="storage">The name of the storage.</param>
/// <param name="orleans">Orleans' rule.</param>
/// <param name="formerNames">The former names, each with the class that it stands for now.</param>
internal sealed partial class StateTypeNames(string storage, ISerializationBinder orleans, IDictionary<string, Type> formerNames)
    : ISerializationBinder
{
    // Orleans sets no limit.
    private static readonly TypeNameParseOptions Limits = new() { MaxNodes = 1000 };

    private readonly ConcurrentDictionary<Type, bool> _readable = new();
    private readonly ConcurrentDictionary<Type, string> _names = new();
    private readonly ConcurrentDictionary<string, Type> _found = new();

    /// <summary>The name that is stored: that of Json.NET, and a scalar of .NET without its assembly.</summary>
    public string NameOf(Type type) => _names.GetOrAdd(type, static (type, names) => names.Format(type), this);

    /// <summary>The class of a stored name.</summary>
    /// <exception cref="JsonSerializationException">This silo does not have the class, or does not allow it.</exception>
    public Type Find(string name) =>
        _found.TryGetValue(name, out var type) ? type
        : !TypeName.TryParse(name, out var parsed, Limits) ? throw NoName()
        : _found[name] = BindToType(parsed.AssemblyName?.FullName, parsed.FullName);

    /// <summary>Whether a silo finds a class by the name that is stored.</summary>
    public bool CanRead(Type type) => _readable.GetOrAdd(type, IsFound);

    /// <inheritdoc/>
    public void BindToName(Type serializedType, out string? assemblyName, out string? typeName) =>
        orleans.BindToName(serializedType, out assemblyName, out typeName);

    /// <inheritdoc/>
    public Type BindToType(string? assemblyName, string typeName)
    {
        // Orleans parses a name by recursion.
        if (!TypeName.TryParse(assemblyName is null ? typeName : $"{typeName}, {assemblyName}", out var name, Limits))
            throw NoName();
        if (HasFormer(name))
            return Replace(name);
        try
        {
            // An application's own rule may answer with null.
            return orleans.BindToType(assemblyName, typeName) ?? throw new JsonSerializationException();
        }
        catch (JsonSerializationException)
        {
            // Orleans' advice is to allow every class, so its exception stays out.
            throw Missing(MissingIn(name));
        }
    }

    private static JsonSerializationException NoName() => new("The stored \"$type\" is not a class name.");

    private JsonSerializationException Missing(string name) =>
        new(
            name.StartsWith("System.", StringComparison.Ordinal) || name.StartsWith("<>z", StringComparison.Ordinal)
                ? $"This silo does not allow the class '{name}'. Store its data in a list, a dictionary or a class of your own, or give "
                    + "the member a [JsonConverter]."
                : $"This silo does not allow the class '{name}', or does not have it. Mark the class with [GenerateSerializer]. "
                    + "If it was renamed or moved, tell the storage its former name: "
                    + $"silo.AddWriteOnceGrainStorage(\"{storage}\", o => o.FormerNames[\"{name}\"] = typeof(...))."
        );

    private string Format(Type type)
    {
        BindToName(type, out var assemblyName, out var typeName);
        var isBare = type is { Namespace: "System", IsGenericType: false, IsArray: false } && Finds(null, typeName!, type);
        return Details().Replace(assemblyName is null || isBare ? typeName! : $"{typeName}, {assemblyName}", "");
    }

    private bool IsFound(Type type) =>
        TypeName.TryParse(NameOf(type), out var name, Limits) && Finds(name.AssemblyName?.FullName, name.FullName, type);

    private bool Finds(string? assemblyName, string typeName, Type? expected = null)
    {
        try
        {
            return BindToType(assemblyName, typeName) is var found && (expected is null || found == expected);
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return false;
        }
    }

    private bool HasFormer(TypeName name) => formerNames.ContainsKey(name.AssemblyQualifiedName) || PartsOf(name).Any(HasFormer);

    /// <summary>The type with the classes that have taken the place of others. Its other parts are asked for one by one.</summary>
    private Type Replace(TypeName name) =>
        formerNames.TryGetValue(name.AssemblyQualifiedName, out var type) ? type
        : name.IsSZArray ? Replace(name.GetElementType()).MakeArrayType()
        : name.IsArray ? Replace(name.GetElementType()).MakeArrayType(name.GetArrayRank())
        : name.IsConstructedGenericType
            ? Replace(name.GetGenericTypeDefinition()).MakeGenericType([.. name.GetGenericArguments().Select(Replace)])
        : BindToType(name.AssemblyName?.FullName, name.FullName);

    /// <summary>The class that is missing, and not a list of it.</summary>
    private string MissingIn(TypeName name) =>
        PartsOf(name).FirstOrDefault(part => !Finds(part.AssemblyName?.FullName, part.FullName)) is { } missing
            ? MissingIn(missing)
            : name.AssemblyQualifiedName;

    private static IEnumerable<TypeName> PartsOf(TypeName name) =>
        name.IsArray ? [name.GetElementType()]
        : name.IsConstructedGenericType ? [name.GetGenericTypeDefinition(), .. name.GetGenericArguments()]
        : [];

    /// <summary>What the name of an assembly has in memory, but not in a state.</summary>
    [GeneratedRegex(@", Version=[^,\]]+, Culture=[^,\]]+, PublicKeyToken=[^,\]]+")]
    private static partial Regex Details();
}
