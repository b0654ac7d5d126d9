using System.Reflection;
using System.Runtime.CompilerServices;
using Actors.Values;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>How a reader gives a member its value.</summary>
internal enum Access
{
    /// <summary>As Json.NET does: by a public setter or field, or one with its attribute.</summary>
    Public,

    /// <summary>By a private setter, or a field that is read-only or behind a property. Json.NET writes it and cannot set it.</summary>
    Private,

    /// <summary>It is not public, and has Orleans' <c>[Id]</c>. Json.NET does not know it.</summary>
    Marked,

    /// <summary>It cannot be set. A reader may fill the collection or object that it returns.</summary>
    Computed,
}

/// <summary>A property or field that is stored.</summary>
internal sealed class Member
{
    private readonly Func<object, object?>? _get;
    private readonly Action<object, object?>? _set;

    /// <summary>A member that Json.NET writes.</summary>
    public Member(JsonProperty property, JsonObjectContract owner)
        : this(property.PropertyName!, InfoOf(property), property.PropertyType!)
    {
        Contract = property;
        Place = new(property.PropertyType!, property.Converter ?? owner.ItemConverter, property.ItemConverter);
        Access =
            property.Writable ? Access.Public
            : _set is null ? Access.Computed
            : Access.Private;
        _get = property.Readable ? property.ValueProvider!.GetValue : null;
        _set = property.Writable ? property.ValueProvider!.SetValue : _set;
        IsPopulated = property.DefaultValueHandling?.HasFlag(DefaultValueHandling.Populate) is true;
        Required = property.IsRequiredSpecified ? property.Required : owner.ItemRequired ?? Required.Default;
        OmitsDefault =
            (property.NullValueHandling ?? owner.ItemNullValueHandling) is NullValueHandling.Ignore && Default is null
            || property.DefaultValueHandling is DefaultValueHandling.Ignore
            || owner.ExtensionDataSetter is not null
            || property.Required is Required.DisallowNull or Required.Always && Default is null;
    }

    /// <summary>A member that only Orleans' <c>[Id]</c> marks.</summary>
    public Member(string name, MemberInfo info, Type type)
    {
        (Name, Owner, Place, Access) = (name, info.DeclaringType!, new(type), Access.Marked);
        Info = info;
        Default = type.IsValueType && Nullable.GetUnderlyingType(type) is null ? RuntimeHelpers.GetUninitializedObject(type) : null;
        NeedsEscapes = !name.All(each => char.IsAsciiLetterOrDigit(each) || each is '_');
        var (property, field) = (info as PropertyInfo, ClassFields.FieldOf(info));
        IsPlain = ClassFields.IsAutomatic(info);
        _get = property is null ? field!.GetValue : property.GetValue;
        // A getter may make its field when it is first asked. If that is an object, it may be a view, and is filled.
        _set =
            property?.SetMethod is not null ? property.SetValue
            : IsPlain || (field is { IsStatic: false } && (type.IsValueType || type == typeof(string))) ? field!.SetValue
            : null;
        Field = _set is null ? null : field;
    }

    /// <summary>Its name in JSON.</summary>
    public string Name { get; }

    /// <summary>Whether its name has a character that JSON may escape.</summary>
    public bool NeedsEscapes { get; }

    public MemberInfo Info { get; }

    /// <summary>The class that declares it.</summary>
    public Type Owner { get; }

    public Place Place { get; }

    public Access Access { get; }

    /// <summary>What Json.NET's attributes say; null if the member is only marked.</summary>
    public JsonProperty? Contract { get; }

    /// <summary>The field that a reader sets: the member itself, or the one that the compiler has made for it.</summary>
    public FieldInfo? Field { get; }

    /// <summary>Whether it is read and set without code of the application.</summary>
    public bool IsPlain { get; }

    /// <summary>The default of its type.</summary>
    public object? Default { get; }

    /// <summary>Whether an attribute asks to leave the default out, or Json.NET would refuse it or take it for extension data.</summary>
    public bool OmitsDefault { get; }

    /// <summary>What Json.NET would demand of the stored value.</summary>
    public Required Required { get; }

    /// <summary>Whether an attribute gives it a value if it is missing.</summary>
    public bool IsPopulated { get; }

    /// <summary>Whether an attribute asks for a new value instead of filling the present one.</summary>
    public bool IsReplaced => Contract?.ObjectCreationHandling is ObjectCreationHandling.Replace;

    /// <summary>Whether a constructor takes it.</summary>
    public bool IsArgument { get; set; }

    /// <summary>Whether neither a reader nor the constructor sets it.</summary>
    public bool IsComputed => Access is Access.Computed && !IsArgument;

    public bool CanSet => _set is not null;

    /// <summary>Whether it is stored for this owner.</summary>
    public bool IsWritten(object owner) =>
        _get is not null && Contract?.ShouldSerialize?.Invoke(owner) is not false && Contract?.GetIsSpecified?.Invoke(owner) is not false;

    /// <summary>Whether a resolver has replaced this name, and no attribute.</summary>
    public bool IsRenamedFrom(string name) => Contract is { HasMemberAttribute: false } && name == Info.Name;

    /// <summary>Whether a name is the member's by another naming strategy, such as snake case, or by System.Text.Json.</summary>
    public bool IsSpelled(string name) =>
        IsRenamedFrom(name)
        || ClassMembers.AreAlike(Joined(name), Joined(Name))
        || name == Info.GetCustomAttribute<System.Text.Json.Serialization.JsonPropertyNameAttribute>()?.Name;

    public object? Get(object owner) => _get!(owner);

    /// <summary>Its value; null if there is no owner or no getter, or if the getter throws, as it may for an incomplete owner.</summary>
    public object? Peek(object? owner)
    {
        try
        {
            return owner is null ? null : _get?.Invoke(owner);
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return null;
        }
    }

    public void Set(object owner, object? value)
    {
        _set!(owner, value);
        Contract?.SetIsSpecified?.Invoke(owner, true);
    }

    public bool IsDefault(object? value) => Default is null ? value is null : RuntimeHelpers.Equals(value, Default);

    public static MemberInfo InfoOf(JsonProperty property) =>
        property
            .DeclaringType!.GetMember(
                property.UnderlyingName!,
                MemberTypes.Field | MemberTypes.Property,
                ClassFields.Declared | BindingFlags.Static
            )
            .First(info => info is not PropertyInfo indexer || indexer.GetIndexParameters().Length == 0);

    /// <summary>A name without the separators of its words. A leading one tells a field from its property.</summary>
    public static string Joined(string name) => string.Concat(name.Where((each, index) => index == 0 || each is not ('_' or '-')));
}
