using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Values;

/// <summary>What the contracts of System.Text.Json say about types and fields.</summary>
internal static class JsonContracts
{
    private static readonly ConditionalWeakTable<JsonSerializerOptions, ConcurrentDictionary<Type, JsonTypeInfo?>> Known = [];

    /// <summary>Null if the serializer has no contract for the type, as it may for that of a private field.</summary>
    public static JsonTypeInfo? ContractOf(this JsonSerializerOptions options, Type type) =>
        Known.GetOrCreateValue(options).GetOrAdd(type, Resolve, options);

    /// <summary>The member that stores a field, or shows it; null if there is none.</summary>
    public static JsonPropertyInfo? MemberOf(this JsonTypeInfo contract, FieldInfo field)
    {
        var name = ClassFields.NameOf(field);
        return contract.Properties.FirstOrDefault(member =>
            member is { Get: not null, AttributeProvider: MemberInfo info } && (info.Name == name || ClassFields.IsBehind(name, info.Name))
        );
    }

    /// <summary>Whether a reader gives a member its stored value.</summary>
    public static bool IsRead(this JsonPropertyInfo member) => member.Set is not null || member.AssociatedParameter is not null;

    /// <summary>Whether a member is a <c>new</c> property of a subclass, and so does not store the field of its name.</summary>
    public static bool Hides(this JsonPropertyInfo member, FieldInfo field) =>
        member.AttributeProvider is PropertyInfo { GetMethod: { } getter }
        && getter.DeclaringType != field.DeclaringType
        && ClassFields.PropertyOf(field) is not null
        && getter.GetBaseDefinition().DeclaringType!.IsSubclassOf(field.DeclaringType!);

    /// <summary>Whether a member names a converter of the application. For a nullable value, a built-in one wraps it.</summary>
    public static bool HasConverter(this JsonPropertyInfo member) =>
        member.CustomConverter is { } converter
        && (
            !converter.IsBuiltIn()
            || (
                (member.AttributeProvider as MemberInfo)?.GetCustomAttribute<JsonConverterAttribute>() is { } named
                && (named.ConverterType ?? named.GetType()).Assembly != typeof(JsonConverter).Assembly
            )
        );

    /// <summary>Whether code of the application runs with the stored values, and so may set any field.</summary>
    public static bool MayRebuild(this JsonTypeInfo contract) =>
        contract.OnDeserialized is not null
        || contract.PreferredPropertyObjectCreationHandling is JsonObjectCreationHandling.Populate
        || contract.Properties.Any(member =>
            member.ObjectCreationHandling is JsonObjectCreationHandling.Populate
            || (member is { Set: not null, AttributeProvider: MemberInfo info } && !ClassFields.IsAutomatic(info))
        )
        || (contract.CreateObject is null && contract.Type.GetMethod("<Clone>$", ClassFields.Declared) is null);

    /// <summary>The name by which the application knows a field.</summary>
    /// <param name="member">See <see cref="MemberOf"/>.</param>
    public static string NameOf(FieldInfo field, JsonPropertyInfo? member) =>
        (member?.AttributeProvider as MemberInfo)?.Name ?? ClassFields.NameOf(field);

    /// <summary>Why no reader sets a field, and the fix.</summary>
    /// <inheritdoc cref="NameOf" path="/param"/>
    public static Difference Unread(FieldInfo field, JsonPropertyInfo? member)
    {
        var cause = (member?.AttributeProvider as PropertyInfo, field.IsPublic) switch
        {
            ({ } other, _) when member!.Hides(field) =>
                $"of {field.DeclaringType!.Name} is hidden by that of {other.DeclaringType!.Name}. Rename one of them",
            ({ SetMethod: not null }, _) => "has no public setter. Mark it with [JsonInclude]",
            (not null, _) => "has no setter. Give it an init accessor, or a parameter of the constructor",
            (null, true) => "is a field that the JSON leaves out. Make it a property, or mark it with [JsonInclude]",
            (null, false) => "is not public. Make it a public property with a setter",
        };
        return new($".{NameOf(field, member)}", $"{cause}. If it need not be stored, mark it with [JsonIgnore].");
    }

    /// <summary>Whether a converter of the application writes a type.</summary>
    public static bool HasConverter(this JsonSerializerOptions options, Type type) =>
        options.ContractOf(type)?.Converter.IsBuiltIn() is false;

    public static bool IsBuiltIn(this JsonConverter converter) => converter.GetType().Assembly == typeof(JsonConverter).Assembly;

    private static JsonTypeInfo? Resolve(Type type, JsonSerializerOptions options)
    {
        try
        {
            return options.TryGetTypeInfo(type, out var contract) ? contract : null;
        }
        catch (Exception exception) when (exception is InvalidOperationException or NotSupportedException or ArgumentException)
        {
            return null;
        }
    }
}
