using System.Collections.Concurrent;
using System.Dynamic;
using System.Reflection;
using System.Text.Unicode;
using Actors.Values;
using Newtonsoft.Json;
using Newtonsoft.Json.Converters;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>How the values of each type are stored. Json.NET's contracts decide it, so its attributes and converters apply.</summary>
/// <param name="settings">The settings of Json.NET.</param>
/// <param name="names">The names of classes.</param>
/// <param name="listed">The types that the application hands to System.Text.Json.</param>
internal sealed class Shapes(JsonSerializerSettings settings, StateTypeNames names, ICollection<Type> listed)
{
    private static readonly ProtobufBytes Bytes = new();

    private readonly ConcurrentDictionary<Type, Shape> _shapes = new();
    private readonly DefaultContractResolver _usual = new();
    private readonly IContractResolver _ofParts = StateContracts.OnlyNames(settings.ContractResolver!)
        ? new MarkedContracts(names) { NamingStrategy = ((DefaultContractResolver)settings.ContractResolver!).NamingStrategy }
        : settings.ContractResolver!;
    private readonly IContractResolver? _chosen = settings.ContractResolver is StateContracts ? null : settings.ContractResolver;
    private readonly JsonSerializer _json = JsonSerializer.CreateDefault(settings);

    /// <summary>Whether the settings ask for new objects instead of filling those of initializers.</summary>
    public bool Replaces => _json.ObjectCreationHandling is ObjectCreationHandling.Replace;

    /// <summary>Whether the settings ask for times in another format than ISO 8601.</summary>
    public bool HasDateFormat =>
        _json.DateFormatHandling is not DateFormatHandling.IsoDateFormat || _json.DateFormatString != new JsonSerializer().DateFormatString;

    /// <summary>Json.NET with only those settings that tell the meaning of a text: formats and the time zone.</summary>
    public JsonSerializer Formats =>
        field ??= new()
        {
            MetadataPropertyHandling = MetadataPropertyHandling.Ignore,
            DateFormatString = _json.DateFormatString,
            DateTimeZoneHandling = _json.DateTimeZoneHandling,
            Culture = _json.Culture,
        };

    /// <summary>Whether an attribute or the settings give a missing member its default instead of its initializer.</summary>
    public bool IsPopulated(Member member) =>
        member.IsPopulated
        || (
            _json.DefaultValueHandling.HasFlag(DefaultValueHandling.Populate)
            && member.Contract is { Writable: true, DefaultValueHandling: null }
        );

    /// <summary>Whether the application hands a type to System.Text.Json.</summary>
    public bool IsListed(Type type) => listed.Count > 0 && listed.Any(type.IsAssignableTo);

    /// <summary>The class of a handed value whose place declares another type.</summary>
    /// <inheritdoc cref="StateTypeNames.Find" path="/exception"/>
    public Type FindHanded(string name) =>
        listed.Concat(SystemTextJson.Documents).FirstOrDefault(type => names.NameOf(type) == name) ?? names.Find(name);

    public Shape Of(Type type) => _shapes.TryGetValue(type, out var shape) ? shape : _shapes.GetOrAdd(type, Create(type));

    public Shape Of(object value) => Of(value.GetType());

    /// <summary>Whether stored content can be put into a value.</summary>
    public bool IsFillable(object? value) =>
        value is not (null or ValueType)
        && Of(value) switch
        {
            CollectionShape collection => collection.CanFill(value),
            var shape => shape is not (ScalarShape or UnionShape),
        };

    /// <summary>Whether Json.NET, and so release 0.4, reads into the value of a member that it cannot set. It skips stacks and
    /// queues.</summary>
    public bool IsFilledByJsonNet(object? value) => IsFillable(value) && Of(value!) is not CollectionShape { HasAdd: false };

    /// <summary>Whether Json.NET leaves a member that can be set as the initializer has made it.</summary>
    public bool IsSkippedByJsonNet(Member member, Initial owner) =>
        member.Access is Access.Marked
        || (member is { Access: Access.Private, IsArgument: false } && !IsFilledByJsonNet(owner.Of(member).Value));

    /// <summary>Json.NET for a part of a state, with the ids of the whole state.</summary>
    public JsonSerializer NewSerializer(IReferenceResolver ids, bool isIso = false)
    {
        var json = JsonSerializer.CreateDefault(settings);
        (json.ReferenceResolver, json.MaxDepth, json.ContractResolver) = (ids, settings.MaxDepth, _ofParts);
        if (isIso)
            (json.DateFormatString, json.DateFormatHandling) = (null!, DateFormatHandling.IsoDateFormat);
        return json;
    }

    private Shape Create(Type type)
    {
        var contract = (_chosen ?? _usual).ResolveContract(type);
        var converter = contract.Converter ?? _json.Converters.Append(Bytes).FirstOrDefault(each => each.CanConvert(type));
        // A case with fields is a class derived from its union.
        if (
            (converter ?? contract.InternalConverter)?.GetType() == typeof(DiscriminatedUnionConverter)
            && Nullable.GetUnderlyingType(type) is null
        )
            return type.IsValueType || type.BaseType == typeof(object) ? new UnionShape(type, _chosen ?? _usual) : Of(type.BaseType!);
        if (converter is not null)
            return new ForeignShape(type, converter);
        if (Nullable.GetUnderlyingType(type) is { } value)
            return Of(value);
        if (contract.InternalConverter is { } own and not KeyValuePairConverter && type != typeof(ExpandoObject))
            return new ForeignShape(type, own);
        return contract switch
        {
            { OnErrorCallbacks.Count: > 0 } => null,
            JsonPrimitiveContract or JsonStringContract => new ScalarShape(type, isText: contract is JsonStringContract, _json),
            JsonObjectContract members => new ObjectShape(
                members,
                _usual.ResolveContract(type) as JsonObjectContract ?? members,
                _json.DefaultValueHandling
            ),
            JsonContainerContract items => (Shape?)CollectionShape.Of(items),
            _ => null,
        } ?? new ForeignShape(type, null);
    }
}

/// <summary>How the values of one type are stored.</summary>
internal abstract class Shape(Type type)
{
    public const string FSharpCollections = "Microsoft.FSharp.Collections";

    public Type Type => type;

    /// <summary>Whether the type is one of .NET, or a collection of F# or protobuf, which an application cannot change.</summary>
    public bool IsFramework { get; } = ClassFields.IsOfFramework(type);

    /// <summary>Whether it is a union or a collection of F#.</summary>
    public bool IsOfFSharp { get; protected init; } = type.Namespace is FSharpCollections;

    /// <summary>Whether it is a record or a type of F#, whose equality follows its members: it overlooks the offset of a time, and goes
    /// around a cycle until the stack overflows.</summary>
    public bool IsRecord { get; } = type.GetMethod("<Clone>$", ClassFields.Declared) is not null || FSharpMarkOf(type) is not null;

    /// <summary>The fields that the application has declared, and has not marked as ignored.</summary>
    public FieldInfo[] OwnFields => field ??= [.. ClassFields.Of(type).Where(IsOwn)];

    public static bool HasEquality(Type type) => type.GetMethod(nameof(Equals), [typeof(object)])?.DeclaringType != typeof(object);

    /// <summary>The attribute that the compiler of F# gives each type; null for other types.</summary>
    protected static CustomAttributeData? FSharpMarkOf(Type type) =>
        ClassFields
            .ClassesOf(type)
            .SelectMany(each => each.CustomAttributes)
            .FirstOrDefault(each => each.AttributeType.Name is "CompilationMappingAttribute");

    private static bool IsOwn(FieldInfo field) => !ClassFields.IsOfFramework(field.DeclaringType!) && ClassMembers.MayHaveData(field);
}

/// <summary>A type that Json.NET writes and reads by itself: it has a converter, or is a <c>JToken</c> or <c>ISerializable</c>.</summary>
/// <param name="type">The declared or actual type of a value.</param>
/// <param name="converter">Its converter; null for none.</param>
internal sealed class ForeignShape(Type type, JsonConverter? converter) : Shape(type)
{
    private static readonly Assembly OfOrleans = typeof(Orleans.Serialization.GrainIdConverter).Assembly;

    public JsonConverter? Converter => converter;

    /// <summary>Whether a converter is known to read all that it writes.</summary>
    public static bool IsExact(JsonConverter? converter) =>
        converter is StringEnumConverter or ProtobufBytes || converter?.GetType().Assembly == OfOrleans;

    /// <summary>The same for one value. Orleans stores the key of a grain as text, and takes no empty one.</summary>
    public static bool IsExact(JsonConverter? converter, object value) =>
        IsExact(converter)
        && (value is not GrainId id || Utf8.IsValid(id.Key.AsSpan()) && !id.Key.AsSpan().Trim((byte)' ').IsEmpty && !id.Type.IsDefault);
}
