using System.Reflection;
using System.Runtime.Serialization;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.Log.GrainStorage.Json;

/// <summary>Which members of a class are stored, and which fields are not.</summary>
internal static class ClassMembers
{
    /// <summary>The members of Json.NET in its order, then those that only <c>[Id]</c> marks.</summary>
    public static List<Member> StoredOf(JsonObjectContract contract)
    {
        var members = contract.Properties.Where(property => !property.Ignored).Select(property => new Member(property, contract)).ToList();
        if (contract.MemberSerialization is not MemberSerialization.OptOut)
            return members;
        var known = contract.Properties.Select(Member.InfoOf).ToList();
        var taken = contract
            .Properties.Concat(contract.CreatorParameters)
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

    /// <summary>The fields that can have data: not those of events and locks.</summary>
    public static IEnumerable<FieldInfo> FieldsOf(Type type) =>
        ClassesOf(type)
            .SelectMany(each => each.GetFields(Member.Declared))
            .Where(field => !typeof(Delegate).IsAssignableFrom(field.FieldType) && !IsOfThreads(field.FieldType));

    /// <summary>Whether an attribute says that a field, or its property, is not to be stored.</summary>
    public static bool IsIgnored(MemberInfo info) => HasIgnore(info) || (PropertyOf(info) is { } property && HasIgnore(property));

    /// <summary>Whether a field, or its property, is public.</summary>
    public static bool IsPublic(FieldInfo field) => field.IsPublic || PropertyOf(field)?.GetMethod?.IsPublic is true;

    public static bool IsOfThreads(Type type) => type.Namespace?.StartsWith("System.Threading") is true;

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

    /// <summary>The base class first, so that its members keep their names whatever derives from it.</summary>
    private static IEnumerable<Type> ClassesOf(Type? type) => type is null ? [] : ClassesOf(type.BaseType).Append(type);
}
