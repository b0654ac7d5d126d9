using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;

namespace Actors.Values;

/// <summary>The fields of a class, and which of them hold the application's data, whatever serializer stores the class.</summary>
internal static class ClassFields
{
    public const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConditionalWeakTable<Type, FieldInfo[]> Data = [];
    private static readonly ConcurrentDictionary<MemberInfo, bool> Ignored = new();

    /// <summary>All fields but those of events.</summary>
    public static IEnumerable<FieldInfo> Of(Type type) =>
        ClassesOf(type).SelectMany(each => each.GetFields(Declared).Where(field => each.GetEvent(field.Name, Declared) is null));

    /// <summary>The fields whose values the application would miss. Those of .NET's classes have caches and handles, except in
    /// tuples.</summary>
    public static FieldInfo[] WithData(Type type) =>
        Data.GetValue(type, static type =>
            [
                .. Of(type)
                    .Where(field => (IsTuple(type) || !IsOfFramework(field.DeclaringType!)) && !IsTool(field) && !IsIgnoredByAny(field)),
            ]
        );

    /// <summary>The class and its bases. The base comes first, so that its members keep their names whatever derives from it.</summary>
    public static IEnumerable<Type> ClassesOf(Type? type) => type is null ? [] : ClassesOf(type.BaseType).Append(type);

    /// <summary>Whether a field is no more than a means of its object: code, a lock, or a value that computes itself.</summary>
    public static bool IsTool(FieldInfo field) =>
        field.FieldType is var type && (type.IsAssignableTo(typeof(Delegate)) || IsOfThreads(type) || type.Name == typeof(Lazy<>).Name);

    public static bool IsOfThreads(Type type) => type.Namespace?.StartsWith("System.Threading") is true;

    /// <summary>Whether a type is one of .NET, or a collection of F# or protobuf, which an application cannot change.</summary>
    public static bool IsOfFramework(Type type) =>
        type.Namespace is "System" or "Microsoft.FSharp.Collections" or "Google.Protobuf.Collections"
        || type.Namespace?.StartsWith("System.") is true;

    public static bool IsTuple(Type type) => type.IsAssignableTo(typeof(ITuple)) || type.Name == typeof(KeyValuePair<,>).Name;

    /// <summary>Whether an attribute of any serializer, such as <c>[ProtoIgnore]</c>, leaves out a member or the property that shows
    /// it.</summary>
    public static bool IsIgnoredByAny(MemberInfo info) =>
        Ignored.GetOrAdd(info, static info =>
            info.DeclaringType!.GetProperties(Declared)
                .Where(property => IsBehind(NameOf(info), property.Name))
                .Append(info)
                .SelectMany(each => each.GetCustomAttributes())
                .Any(attribute =>
                    attribute is JsonIgnoreAttribute ignore
                        ? ignore.Condition
                            is JsonIgnoreCondition.Always
                                or JsonIgnoreCondition.WhenWriting
                                or JsonIgnoreCondition.WhenReading
                        : attribute is NonSerializedAttribute || IsIgnoring(attribute.GetType().Name)
                )
        );

    /// <summary>An attribute such as <c>[BsonIgnoreIfNull]</c> leaves out no data.</summary>
    private static bool IsIgnoring(string attribute) =>
        attribute.Contains("Ignore", StringComparison.Ordinal) && !attribute.Contains("IgnoreIf", StringComparison.Ordinal);

    /// <summary>Whether a field is named after a property, as <c>_lines</c> after <c>Lines</c>.</summary>
    public static bool IsBehind(string field, string property) =>
        property.Equals(
            field.StartsWith("m_", StringComparison.Ordinal) ? field[2..] : field.TrimStart('_'),
            StringComparison.OrdinalIgnoreCase
        );

    /// <summary>Whether a field, or its property, is public.</summary>
    public static bool IsPublic(FieldInfo field) => field.IsPublic || PropertyOf(field)?.GetMethod?.IsPublic is true;

    /// <summary>The property for which the compiler has made a field.</summary>
    public static PropertyInfo? PropertyOf(MemberInfo field) =>
        field.Name.StartsWith('<') ? field.DeclaringType!.GetProperty(NameOf(field), Declared) : null;

    /// <summary>The field of a member: the member itself, or the field that the compiler has made for it.</summary>
    public static FieldInfo? FieldOf(MemberInfo info) =>
        info as FieldInfo ?? info.DeclaringType!.GetField($"<{info.Name}>k__BackingField", Declared);

    /// <summary>Whether a member is read and set without code of the application.</summary>
    public static bool IsAutomatic(MemberInfo info) =>
        FieldOf(info) is { IsStatic: false }
        && (info as PropertyInfo)?.GetAccessors(nonPublic: true).All(each => each.IsDefined(typeof(CompilerGeneratedAttribute)))
            is not false;

    /// <summary>The name in the source code: that of the property or parameter, if the compiler has made the field.</summary>
    public static string NameOf(MemberInfo field) => field.Name.StartsWith('<') ? field.Name[1..field.Name.LastIndexOf('>')] : field.Name;
}
