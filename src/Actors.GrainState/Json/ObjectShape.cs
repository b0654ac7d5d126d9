using System.Reflection;
using System.Runtime.CompilerServices;
using Actors.Values;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>A class or struct that is stored member by member.</summary>
internal sealed class ObjectShape : Shape
{
    /// <summary>The flag of F# for a union or record whose cases or fields are private.</summary>
    private const int NonPublicRepresentation = 32;

    private readonly Dictionary<string, Member> _members;
    private readonly ConstructorInfo? _constructor;
    private readonly FieldInfo[] _otherFields;
    private readonly Lazy<Initial> _initial;
    private readonly Lazy<object[]> _constants;
    private readonly bool _isPlain;

    /// <param name="contract">The class as the application's resolver sees it.</param>
    /// <param name="usual">The class as Json.NET's own resolver sees it.</param>
    /// <param name="defaults">What the settings say of defaults.</param>
    public ObjectShape(JsonObjectContract contract, JsonObjectContract usual, DefaultValueHandling defaults)
        : base(contract.UnderlyingType)
    {
        (Contract, Members) = (contract, [.. ClassMembers.StoredOf(contract, usual)]);
        _members = Members.ToDictionary(member => member.Name);
        _otherFields = [.. ClassFields.Of(Type).Where(field => !Members.Any(member => member.Field == field))];
        var omitted =
            contract == usual ? [] : usual.Properties.Select(each => each.UnderlyingName).Except(Members.Select(each => each.Info.Name));
        IsOptIn = contract.MemberSerialization is MemberSerialization.OptIn;
        Unstored = [.. _otherFields.Where(field => ClassMembers.MayHaveData(field) && (!IsOptIn || ClassMembers.HasId(field)))];
        Unstored = [.. Unstored.Where(field => !omitted.Contains(ClassFields.NameOf(field)))];
        HasPrivateData = !_otherFields.All(ClassFields.IsTool) || Members.Any(member => member.Access is Access.Marked);
        // Without private data, a computed value is made of the other members. So a reader needs these first.
        if (!HasPrivateData)
            Members = [.. Members.OrderBy(member => member.Access is Access.Computed)];
        IsProtobuf = Type.GetInterfaces().Any(each => each.FullName is "Google.Protobuf.IMessage");
        HasSetterCode = Members.Any(member => member is { CanSet: true, IsPlain: false });
        _constructor = ConstructorOf(contract);
        Arguments =
        [
            .. _constructor
                ?.GetParameters()
                .Zip(contract.CreatorParameters, (parameter, property) => ArgumentOf(parameter, property, defaults))
                ?? [],
        ];
        IsOpaque =
            Members.All(member => member.IsComputed)
            && (SystemTextJson.HasConverter(Type) || FSharpMarkOf(Type)?.ConstructorArguments[0].Value is >= NonPublicRepresentation);
        IsChosenConstructor = _constructor?.IsDefined(typeof(JsonConstructorAttribute)) is true;
        NeedsConstructor = _otherFields.Length > 0 || IsChosenConstructor;
        HasCallbacks = contract.OnDeserializingCallbacks.Count + contract.OnDeserializedCallbacks.Count > 0;
        (_initial, _constants) = (new(() => new(Sample(), Sample())), new(FindConstants));
        _isPlain =
            Unstored.Length == 0
            && !HasSetterCode
            && !HasCallbacks
            && !Members.Any(member => member.Name.StartsWith('$'))
            && (Arguments.Length == 0 || (!NeedsConstructor && Arguments.All(argument => argument.IsMember)));
    }

    public JsonObjectContract Contract { get; }

    public Member[] Members { get; }

    /// <summary>The parameters of the constructor with which an object is made.</summary>
    public Argument[] Arguments { get; }

    /// <summary>The fields that are neither stored nor marked as ignored. A property or the constructor may restore them.</summary>
    public FieldInfo[] Unstored { get; }

    /// <summary>Whether only the members with an attribute of Json.NET are stored. Then the others are left out on purpose, unless they
    /// have an <c>[Id]</c>.</summary>
    public bool IsOptIn { get; }

    /// <summary>Whether a computed member may return more than the public members tell.</summary>
    public bool HasPrivateData { get; }

    /// <summary>Whether its private fields are known to be its content, which no member restores.</summary>
    public bool IsOpaque { get; }

    public bool IsProtobuf { get; }

    public bool HasSetterCode { get; }

    /// <summary>Whether the application has marked the constructor for reading.</summary>
    public bool IsChosenConstructor { get; }

    /// <summary>Whether the members alone do not make a complete object.</summary>
    public bool NeedsConstructor { get; }

    /// <summary>Whether the application changes what is read, on purpose.</summary>
    public bool HasCallbacks { get; }

    /// <summary>Whether an object reads back if its members do: no code of the application can change or refuse it.</summary>
    public bool IsPlain => _isPlain && (Arguments.Length > 0 || Initial.Value is not null);

    public Initial Initial => _initial.Value;

    /// <summary>The member with a name, in any case.</summary>
    public Member? Find(string name) => _members.GetValueOrDefault(name) ?? FindAlike(name);

    /// <summary>The member that another resolver or serializer has stored under a name. Extension data takes every name as it is, unless
    /// it is the member's name in the code.</summary>
    public Member? FindRespelled(string name) =>
        Array.Find(Members, member => Contract.ExtensionDataSetter is null ? member.IsSpelled(name) : member.IsRenamedFrom(name));

    /// <summary>Whether an object has a value in a field that is not stored.</summary>
    public bool Holds(object owner, object value) => _otherFields.Any(field => field.GetValue(owner) == value);

    /// <summary>The static instance with the same members, such as <c>Status.Paid</c>; null if there is none. The application compares
    /// these by reference.</summary>
    public object? ConstantLike(object read) => _constants.Value is [] ? null : OnlyConstantLike(read);

    /// <summary>A new object. If it has <see cref="Arguments"/>, <see cref="Construct"/> follows: they may refer to it.</summary>
    public object Create()
    {
        if (Type.IsAbstract)
            throw new JsonSerializationException(
                $"The stored value names no class, and {Type} is abstract. Declare the class that it was written with."
            );
        if (Arguments.Length == 0 && (Contract.OverrideCreator?.Invoke() ?? Contract.DefaultCreator?.Invoke()) is { } made)
            return made;
        return Arguments.Length > 0 || !NeedsConstructor
            ? RuntimeHelpers.GetUninitializedObject(Type)
            : throw new JsonSerializationException($"{Type} needs a constructor without parameters, or one with [JsonConstructor].");
    }

    public void Construct(object made, object?[] arguments) => _constructor!.Invoke(made, arguments);

    private Member? FindAlike(string name) => Array.Find(Members, member => ClassMembers.AreAlike(member.Name, name));

    private object? OnlyConstantLike(object read) =>
        Array.FindAll(_constants.Value, constant =>
            Members.All(member => member.IsComputed || Equals(member.Peek(constant), member.Peek(read)))
        )
            is [var only]
            ? only
            : null;

    /// <summary>States may share only what none of them can change.</summary>
    private object[] FindConstants() =>
        HasEquality(Type)
        || _otherFields.Length > 0
        || !ClassFields.Of(Type).All(field => field.IsInitOnly && (field.FieldType.IsValueType || field.FieldType == typeof(string)))
            ? []
            :
            [
                .. Type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
                    .Where(field => field.IsInitOnly && field.FieldType == Type)
                    .Select(field => field.GetValue(null))
                    .Where(constant => constant?.GetType() == Type)
                    .Distinct()!,
            ];

    /// <summary>An object whose constructor refuses default arguments still shows the initializers.</summary>
    private object? Sample()
    {
        object? made = null;
        try
        {
            made = Create();
            if (Arguments.Length > 0)
                Construct(made, [.. Arguments.Select(argument => argument.Default)]);
            return made;
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            return made;
        }
    }

    private Argument ArgumentOf(ParameterInfo parameter, JsonProperty property, DefaultValueHandling defaults)
    {
        var member = Find(property.PropertyName!)
            ?? Array.Find(Members, each => ClassMembers.AreAlike(parameter.Name, each.Contract?.UnderlyingName));
        member?.IsArgument = true;
        var type = parameter.ParameterType.IsByRef ? parameter.ParameterType.GetElementType()! : parameter.ParameterType;
        var place = new Place(type, property.Converter ?? Contract.ItemConverter, member?.Place.ItemConverter);
        var isPopulated = (property.DefaultValueHandling ?? defaults).HasFlag(DefaultValueHandling.Populate);
        var fallback =
            isPopulated ? property.DefaultValue
            : parameter.HasDefaultValue ? parameter.DefaultValue
            : null;
        if (fallback is not null && Nullable.GetUnderlyingType(place.Type) is { IsEnum: true } kind)
            fallback = Enum.ToObject(kind, fallback);
        return new(member?.Name ?? property.PropertyName!, place, member, fallback, isPopulated);
    }

    /// <summary>The constructor with parameters that Json.NET calls; null if it calls none.</summary>
    private static ConstructorInfo? ConstructorOf(JsonObjectContract contract) =>
        contract.CreatorParameters.Count == 0 || (contract.OverrideCreator is null && contract.DefaultCreator is not null)
            ? null
            : contract
                .UnderlyingType.GetConstructors(ClassFields.Declared)
                .First(constructor =>
                    constructor
                        .GetParameters()
                        .Select(parameter => parameter.ParameterType)
                        .SequenceEqual(contract.CreatorParameters.Select(parameter => parameter.PropertyType))
                );
}

/// <summary>A parameter of a constructor.</summary>
/// <param name="Name">Its name in JSON.</param>
/// <param name="Place">Its type.</param>
/// <param name="Member">The member of this name; null if there is none.</param>
/// <param name="Default">Its value if it is missing.</param>
/// <param name="IsPopulated">Whether an attribute gives that value, and not the parameter.</param>
internal sealed record Argument(string Name, Place Place, Member? Member, object? Default, bool IsPopulated)
{
    /// <summary>Whether the argument can be given to its member as it is.</summary>
    public bool IsMember { get; } = Member is { IsPlain: true } && Member.Place.Type == Place.Type;
}
