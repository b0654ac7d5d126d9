using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.Serialization;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>Which members of a class are stored, and which fields are not.</summary>
internal static class ClassMembers
{
    private static readonly ConcurrentDictionary<MemberInfo, bool> IgnoredByAny = new();

    /// <summary>The members of Json.NET in its order, then those that only <c>[Id]</c> marks. These have the same names with any
    /// resolver, and do not include a public member that a resolver omits.</summary>
    public static List<Member> StoredOf(JsonObjectContract contract, JsonObjectContract usual)
    {
        var members = contract.Properties.Where(property => !property.Ignored).Select(property => new Member(property, contract)).ToList();
        if (contract.MemberSerialization is not MemberSerialization.OptOut)
            return members;
        var known = contract.Properties.Union(usual.Properties).Select(Member.InfoOf).ToList();
        var taken = contract
            .Properties.Concat(usual.Properties)
            .Concat(usual.CreatorParameters)
            .Select(property => property.PropertyName!)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (var info in ClassesOf(contract.UnderlyingType).SelectMany(type => type.GetMembers(Member.Declared)))
        {
            if (!info.IsDefined(typeof(IdAttribute)) || IsIgnored(info) || known.Any(other => AreSame(other, info)))
                continue;
            // Json.NET ignores case, and would give a field "items" to the property "Items".
            var name = Member.NameOf(info);
            while (!taken.Add(name))
                name = $"_{name}";
            if (new Member(name, info, (info as FieldInfo)?.FieldType ?? ((PropertyInfo)info).PropertyType) is { CanSet: true } member)
                members.Add(member);
            known.Add(info);
        }
        return members;
    }

    /// <summary>All fields but those of events.</summary>
    public static IEnumerable<FieldInfo> FieldsOf(Type type) =>
        ClassesOf(type)
            .SelectMany(each => each.GetFields(Member.Declared).Where(field => each.GetEvent(field.Name, Member.Declared) is null));

    /// <summary>Whether a field is no more than a means of its object: code, a lock, or a value that computes itself.</summary>
    public static bool IsTool(FieldInfo field) =>
        field.FieldType is var type && (type.IsAssignableTo(typeof(Delegate)) || IsOfThreads(type) || type.Name == typeof(Lazy<>).Name);

    /// <summary>Whether the application would miss what a field has. It may have marked the field as ignored, or the property that shows
    /// it.</summary>
    public static bool MayHaveData(FieldInfo field) =>
        !IsTool(field)
        && !IsIgnored(field)
        && !field.DeclaringType!.GetProperties(Member.Declared).Any(property => HasIgnore(property) && IsBehind(field.Name, property.Name));

    /// <summary>Whether a field, or the property that shows it, has Orleans' <c>[Id]</c>.</summary>
    public static bool HasId(FieldInfo field) =>
        field.IsDefined(typeof(IdAttribute))
        || field
            .DeclaringType!.GetProperties(Member.Declared)
            .Any(property => property.IsDefined(typeof(IdAttribute)) && IsBehind(Member.NameOf(field), property.Name));

    /// <summary>Whether a field is named after a property, as <c>_lines</c> after <c>Lines</c>.</summary>
    public static bool IsBehind(string field, string property) =>
        AreAlike(field.StartsWith("m_", StringComparison.Ordinal) ? field[2..] : field.TrimStart('_'), property);

    /// <summary>Json.NET ignores the case of names.</summary>
    public static bool AreAlike(string? name, string? other) => string.Equals(name, other, StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether a field, or its property, is public.</summary>
    public static bool IsPublic(FieldInfo field) => field.IsPublic || PropertyOf(field)?.GetMethod?.IsPublic is true;

    /// <summary>Whether an attribute of any serializer, such as <c>[ProtoIgnore]</c>, leaves out a member or the property that shows
    /// it.</summary>
    public static bool IsIgnoredByAny(MemberInfo info) =>
        IgnoredByAny.GetOrAdd(info, static info =>
            info.DeclaringType!.GetProperties(Member.Declared)
                .Where(property => IsBehind(Member.NameOf(info), property.Name))
                .Append(info)
                .SelectMany(each => each.GetCustomAttributes())
                .Any(attribute =>
                    attribute is System.Text.Json.Serialization.JsonIgnoreAttribute ignore
                        ? ignore.Condition is System.Text.Json.Serialization.JsonIgnoreCondition.Always
                        : attribute.GetType().Name.Contains("Ignore", StringComparison.Ordinal)
                )
        );

    public static bool IsOfThreads(Type type) => type.Namespace?.StartsWith("System.Threading") is true;

    /// <summary>The class and its bases. The base comes first, so that its members keep their names whatever derives from it.</summary>
    public static IEnumerable<Type> ClassesOf(Type? type) => type is null ? [] : ClassesOf(type.BaseType).Append(type);

    /// <summary>Whether an attribute says that a field, or its property, is not to be stored.</summary>
    private static bool IsIgnored(MemberInfo info) => HasIgnore(info) || (PropertyOf(info) is { } property && HasIgnore(property));

    /// <summary>The property for which the compiler has made a field.</summary>
    private static PropertyInfo? PropertyOf(MemberInfo field) =>
        field.Name.StartsWith('<') ? field.DeclaringType!.GetProperty(Member.NameOf(field), Member.Declared) : null;

    private static bool HasIgnore(MemberInfo info) =>
        info.IsDefined(typeof(JsonIgnoreAttribute))
        || info.IsDefined(typeof(JsonExtensionDataAttribute))
        || info.IsDefined(typeof(IgnoreDataMemberAttribute))
        || info.IsDefined(typeof(NonSerializedAttribute));

    /// <summary>Also a property and its field, or the property that overrides it.</summary>
    private static bool AreSame(MemberInfo known, MemberInfo info) =>
        Member.NameOf(known) == Member.NameOf(info)
        && (known.DeclaringType == info.DeclaringType || (info as PropertyInfo)?.GetMethod is { IsVirtual: true });
}
