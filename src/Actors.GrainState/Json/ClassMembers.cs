using System.Reflection;
using System.Runtime.Serialization;
using Actors.Values;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>Which members of a class are stored, and which fields are not.</summary>
internal static class ClassMembers
{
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
        foreach (var info in ClassFields.ClassesOf(contract.UnderlyingType).SelectMany(type => type.GetMembers(ClassFields.Declared)))
        {
            if (!info.IsDefined(typeof(IdAttribute)) || IsIgnored(info) || known.Any(other => AreSame(other, info)))
                continue;
            // Json.NET ignores case, and would give a field "items" to the property "Items".
            var name = ClassFields.NameOf(info);
            while (!taken.Add(name))
                name = $"_{name}";
            if (new Member(name, info, (info as FieldInfo)?.FieldType ?? ((PropertyInfo)info).PropertyType) is { CanSet: true } member)
                members.Add(member);
            known.Add(info);
        }
        return members;
    }

    /// <summary>Whether the application would miss what a field has. It may have marked the field as ignored, or the property that shows
    /// it.</summary>
    public static bool MayHaveData(FieldInfo field) =>
        !ClassFields.IsTool(field)
        && !IsIgnored(field)
        && !field
            .DeclaringType!.GetProperties(ClassFields.Declared)
            .Any(property => HasIgnore(property) && ClassFields.IsBehind(field.Name, property.Name));

    /// <summary>Whether a field, or the property that shows it, has Orleans' <c>[Id]</c>.</summary>
    public static bool HasId(FieldInfo field) =>
        field.IsDefined(typeof(IdAttribute))
        || field
            .DeclaringType!.GetProperties(ClassFields.Declared)
            .Any(property => property.IsDefined(typeof(IdAttribute)) && ClassFields.IsBehind(ClassFields.NameOf(field), property.Name));

    /// <summary>Json.NET ignores the case of names.</summary>
    public static bool AreAlike(string? name, string? other) => string.Equals(name, other, StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether an attribute says that a field, or its property, is not to be stored.</summary>
    private static bool IsIgnored(MemberInfo info) =>
        HasIgnore(info) || (ClassFields.PropertyOf(info) is { } property && HasIgnore(property));

    private static bool HasIgnore(MemberInfo info) =>
        info.IsDefined(typeof(JsonIgnoreAttribute))
        || info.IsDefined(typeof(JsonExtensionDataAttribute))
        || info.IsDefined(typeof(IgnoreDataMemberAttribute))
        || info.IsDefined(typeof(NonSerializedAttribute));

    /// <summary>Also a property and its field, or the property that overrides it.</summary>
    private static bool AreSame(MemberInfo known, MemberInfo info) =>
        ClassFields.NameOf(known) == ClassFields.NameOf(info)
        && (known.DeclaringType == info.DeclaringType || (info as PropertyInfo)?.GetMethod is { IsVirtual: true });
}
