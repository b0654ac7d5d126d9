using System.Reflection;
using System.Security.Cryptography;
using System.Text;

namespace Actors.GrainState.Storage;

/// <summary>Two hashes by which silos compare the states of a grain class.</summary>
internal sealed class StateLayout
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>The classes that the declared states reach. Generic ones count by their definition, so the list ends.</summary>
    private readonly OrderedDictionary<Type, int> _classes = [];

    public StateLayout(Type grain)
    {
        var text = new StringBuilder();
        try
        {
            text.AppendJoin(',', StatesOf(grain).Select(NameOf));
            for (var index = 0; index < _classes.Count; index++)
                text.Append('\n').AppendJoin(';', MembersOf(_classes.GetAt(index).Key));
        }
        catch (Exception exception) when (exception is TypeLoadException or IOException)
        {
            // A member needs an assembly that the application lacks.
            _classes.Clear();
        }
        var assemblies = _classes.Keys.Append(grain).Select(type => type.Assembly).Append(Assembly.GetEntryAssembly()).Distinct();
        Members = HashOf($"{text}");
        Build = HashOf($"{grain} {string.Join(' ', assemblies.Select(assembly => assembly?.ManifestModule.ModuleVersionId))}");
    }

    /// <summary>Of the members of the declared states, and of all classes that these declare.</summary>
    public string Members { get; }

    /// <summary>Of the code. It stands for the classes that no declaration shows: subclasses, and states that a factory makes.</summary>
    public string Build { get; }

    /// <summary>Whether <see cref="Members"/> has the members of a class.</summary>
    public bool Covers(Type type) => _classes.ContainsKey(DefinitionOf(type));

    /// <summary>As of <c>IPersistentState&lt;T&gt;</c>, <c>ITransactionalState&lt;T&gt;</c>, <c>Grain&lt;T&gt;</c> and
    /// <c>JournaledGrain&lt;T&gt;</c>.</summary>
    private static IEnumerable<Type> StatesOf(Type grain)
    {
        var holders = grain
            .GetConstructors(Declared)
            .SelectMany(constructor => constructor.GetParameters())
            .Where(parameter =>
                parameter.CustomAttributes.Any(each => each.AttributeType.GetInterface("Orleans.IFacetMetadata") is not null)
            )
            .Select(parameter => parameter.ParameterType)
            .ToList();
        for (var type = grain.BaseType; type is not null; type = type.BaseType)
            holders.Add(type);
        return holders.SelectMany(holder => holder.GenericTypeArguments);
    }

    private List<string> MembersOf(Type type) =>
        [
            $"{AttributesOf(type)}:{(type.BaseType is { } parent ? NameOf(parent) : "")}",
            .. from member in type.GetFields(Declared).Concat<MemberInfo>(type.GetProperties(Declared))
            orderby member.MetadataToken
            let held = member is FieldInfo field ? field.FieldType : ((PropertyInfo)member).PropertyType
            select $"{AttributesOf(member)}{member.Name}:{NameOf(held)}",
        ];

    /// <summary>A class of the application counts by its number, because a state does not store its name.</summary>
    private string NameOf(Type type)
    {
        if (type.HasElementType)
            return $"{NameOf(type.GetElementType()!)}[]";
        var definition = DefinitionOf(type);
        var isOwn = !type.IsGenericParameter && type.Namespace?.Split('.')[0] is not ("System" or "Microsoft" or "Orleans");
        if (isOwn)
            _classes.TryAdd(definition, _classes.Count);
        return $"{(isOwn ? _classes[definition] : definition.Name)}<{string.Join(',', type.GenericTypeArguments.Select(NameOf))}>";
    }

    /// <summary>Without those of the compiler, which depend on its settings.</summary>
    private static string AttributesOf(MemberInfo member) =>
        string.Concat(
            member.CustomAttributes.Where(each =>
                each.AttributeType.Namespace is not ("System.Diagnostics" or "System.Runtime.CompilerServices")
            )
        );

    private static Type DefinitionOf(Type type) => type.IsGenericType ? type.GetGenericTypeDefinition() : type;

    private static string HashOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 8);
}
