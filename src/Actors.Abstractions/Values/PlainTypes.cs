using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Values;

/// <summary>The types whose values read back equal, unless they hold a subclass: no code of the application runs between their fields
/// and the JSON. Their values need no comparison. In doubt, a type is not plain.</summary>
internal sealed class PlainTypes(JsonSerializerOptions options)
{
    private static readonly Type[] Scalars =
    [
        typeof(string),
        typeof(decimal),
        typeof(Guid),
        typeof(DateTime),
        typeof(DateTimeOffset),
        typeof(DateOnly),
        typeof(TimeOnly),
        typeof(TimeSpan),
        typeof(JsonElement),
        typeof(byte[]),
        typeof(ReadOnlyMemory<byte>),
    ];

    private static readonly Type[] Lists =
    [
        typeof(List<>),
        typeof(IList<>),
        typeof(IReadOnlyList<>),
        typeof(ICollection<>),
        typeof(IReadOnlyCollection<>),
        typeof(IEnumerable<>),
        typeof(ImmutableArray<>),
        typeof(ImmutableList<>),
    ];

    /// <summary>The collections whose first type argument is a key.</summary>
    private static readonly Type[] Keyed =
    [
        typeof(HashSet<>),
        typeof(ImmutableHashSet<>),
        typeof(Dictionary<,>),
        typeof(IDictionary<,>),
        typeof(IReadOnlyDictionary<,>),
        typeof(ImmutableDictionary<,>),
    ];

    private readonly HashSet<Type> _met = [];

    public bool Has(Type type)
    {
        if (!_met.Add(type))
            return true;
        if (options.ReferenceHandler is not null || options.ContractOf(type) is not { } contract || !contract.Converter.IsBuiltIn())
            return false;
        if (IsOneWay(options.NumberHandling) || IsOneWay(contract.NumberHandling))
            return false;
        if (Nullable.GetUnderlyingType(type) is { } value)
            return Has(value);
        var generic = type.IsGenericType ? type.GetGenericTypeDefinition() : null;
        return contract.Kind is JsonTypeInfoKind.Object ? IsPlainObject(contract)
            : IsScalar(type) ? true
            : type.IsSZArray || Lists.Contains(generic) ? Has(contract.ElementType!)
            : Keyed.Contains(generic)
                && options.DictionaryKeyPolicy is null
                && IsScalar(type.GenericTypeArguments[0])
                && type.GenericTypeArguments.All(Has);
    }

    private static bool IsScalar(Type type) => type.IsPrimitive || type.IsEnum || Scalars.Contains(type);

    /// <summary>Whether numbers are written as text, which the reader refuses.</summary>
    private static bool IsOneWay(JsonNumberHandling? numbers) =>
        (numbers & (JsonNumberHandling.WriteAsString | JsonNumberHandling.AllowReadingFromString)) is JsonNumberHandling.WriteAsString;

    private bool IsPlainObject(JsonTypeInfo contract) =>
        contract is { PolymorphismOptions: null, OnDeserializing: null, OnDeserialized: null }
        && (contract.PreferredPropertyObjectCreationHandling ?? options.PreferredObjectCreationHandling)
            is JsonObjectCreationHandling.Replace
        && !options.IgnoreReadOnlyProperties
        && !options.IgnoreReadOnlyFields
        && ClassFields.ClassesOf(contract.Type).All(IsTransparent)
        && (contract.CreateObject is not null || OnlyAssigns(contract))
        && ClassFields.WithData(contract.Type).All(field => IsPlainField(field, contract))
        && contract.Properties.All(member => member.Set is null || IsData(member, contract));

    private static bool IsTransparent(Type type) =>
        type == typeof(object) || type == typeof(ValueType) || ClassFields.IsTuple(type) || !ClassFields.IsOfFramework(type);

    /// <summary>Another setter may change any field, and another member may have a type that cannot be read.</summary>
    private static bool IsData(JsonPropertyInfo member, JsonTypeInfo contract) =>
        member.AttributeProvider is MemberInfo info
        && ClassFields.WithData(contract.Type).Any(field => field.Name == ClassFields.FieldOf(info)?.Name);

    private bool IsPlainField(FieldInfo field, JsonTypeInfo contract) =>
        contract.MemberOf(field) is { AttributeProvider: MemberInfo info, IsExtensionData: false, ObjectCreationHandling: null } member
        && member.IsRead()
        && member.CustomConverter?.IsBuiltIn() is not false
        && !IsOneWay(member.NumberHandling)
        && ClassFields.IsAutomatic(info)
        && ClassFields.FieldOf(info)!.HasSameMetadataDefinitionAs(field)
        // A default that is left out comes back as the member's initializer, or is missed by the reader.
        && (
            (member.ShouldSerialize is null && options.DefaultIgnoreCondition is JsonIgnoreCondition.Never)
            || member is { IsRequired: false, AssociatedParameter: { DefaultValue: null } }
        )
        && Has(field.FieldType);

    /// <summary>Whether a record's constructor has no room for more than an assignment of each parameter: 7 bytes of IL, 8 from the
    /// fourth on, and 7 to call the base and return. An unoptimized build adds a <c>nop</c>.</summary>
    private static bool OnlyAssigns(JsonTypeInfo contract) =>
        contract.ConstructorAttributeProvider is ConstructorInfo constructor
        && contract.Type.GetMethod("<Clone>$", ClassFields.Declared) is not null
        && constructor.GetParameters().Length is var count
        && contract.Properties.Count(member => member.AssociatedParameter is { IsMemberInitializer: false }) == count
        && constructor.GetMethodBody()?.GetILAsByteArray() is { } code
        && code.Length - (code is [.., 0, _] ? 1 : 0) == (7 * count) + Math.Max(0, count - 3) + 7;
}
