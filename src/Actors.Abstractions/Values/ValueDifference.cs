using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Values;

/// <summary>Compares a value with what System.Text.Json has read back, field by field. Their JSON would show nothing: a lost field is
/// missing in both. Ignored members, the class of a collection and its comparer do not count.</summary>
/// <param name="options">The options with which the value was written.</param>
internal sealed partial class ValueDifference(JsonSerializerOptions options)
{
    private const string KeepIt = "Its initializer, setter, constructor or JSON options must not change what is read.";
    private const string Changed = $"would come back with another value. {KeepIt}";

    /// <summary>The objects that are being compared, and meanwhile count as equal: a private field may lead back to its owner.</summary>
    private readonly HashSet<Pair> _open = [];

    /// <summary>The pairs that were found equal, in that order, once a cycle or a shared object is possible. They stay open: a graph has
    /// far more paths than objects.</summary>
    private readonly Stack<Pair> _equal = [];

    private bool _isGraph = options.ReferenceHandler is not null;

    /// <summary>Whether a converter of the application defines what is kept of a value, as when it rounds a time. Default: true.</summary>
    public bool TrustsConverters { get; init; } = true;

    /// <summary>Sees each two values with the innermost field above them, and tells whether they count as equal.</summary>
    public Func<FieldInfo?, object, object, bool>? Excuses { get; init; }

    /// <summary>The first difference, with its member and its fix; null if there is none. Values stay out of the text, which goes to
    /// logs.</summary>
    public Difference? Find(object? written, object? read) => Find(written, read, field: null, isRead: true);

    /// <inheritdoc cref="Find(object, object)"/>
    public Difference? Find(Type declared, object? written, object? read) =>
        IsConverted(declared, written, read) ? null : Find(written, read);

    /// <summary>Whether the JSON of a value tells all of it, and its fields do not.</summary>
    public static bool IsText(Type type) =>
        type == typeof(JsonElement)
        || type == typeof(JsonDocument)
        || type.IsAssignableTo(typeof(JsonNode))
        || type.Name == typeof(Memory<>).Name
        || type.Name == typeof(ReadOnlyMemory<>).Name;

    /// <param name="isRead">Whether a reader has set all members above the values. Otherwise no converter has made the second.</param>
    private Difference? Find(object? written, object? read, FieldInfo? field, bool isRead)
    {
        (written, read) = (OrNull(written), OrNull(read));
        if (ReferenceEquals(written, read))
            return null;
        if (written is null || read is null)
            return new("", Changed);
        var type = written.GetType();
        if (type == read.GetType() && (type.IsPrimitive || type.IsEnum || written is string) && written.Equals(read))
            return null;
        if (Excuses?.Invoke(field, written, read) is true || (isRead && TrustsConverters && options.HasConverter(read.GetType())))
            return null;
        if (IsText(type) && IsText(read.GetType()))
            return JsonElement.DeepEquals(ElementOf(written), ElementOf(read)) ? null : new("", Changed);
        var (pair, known) = (new Pair(written, read), _equal.Count);
        if (!type.IsValueType && !_open.Add(pair))
        {
            _isGraph = true;
            return null;
        }
        RuntimeHelpers.EnsureSufficientExecutionStack();
        var difference =
            written is IEnumerable items and not string && read is IEnumerable others and not (string or JsonNode)
                ? FindInItems(items, others, field, isRead) ?? (type == read.GetType() ? FindInObject(written, read, isRead) : null)
            : type == read.GetType() ? FindInObject(written, read, isRead)
            : new("", $"is a {type}, and would come back as a {read.GetType()}. {FixOf(type, read.GetType())}");
        // What was found equal below may rest on this pair.
        while (difference is not null && _equal.Count > known)
            _open.Remove(_equal.Pop());
        if (difference is null && _isGraph && !type.IsValueType)
            _equal.Push(pair);
        else
            _open.Remove(pair);
        return difference;
    }

    /// <summary>The converter of a declared type also writes the values of its subclasses, which have no converter of their own.</summary>
    private bool IsConverted(Type? declared, object? written, object? read) =>
        TrustsConverters && declared is not null && written is not null && read is not null && options.HasConverter(declared);

    private Difference? FindInObject(object written, object read, bool isRead)
    {
        var (type, fields) = (written.GetType(), ClassFields.WithData(written.GetType()));
        if (ClassFields.IsOfFramework(type) && fields is [])
            return written is IEnumerable and not string || AreAlike(written, read) ? null : new("", OfFramework(type, isRead));
        var contract = options.ContractOf(type);
        List<FieldInfo>? unread = null;
        foreach (var field in fields)
        {
            var member = contract?.MemberOf(field);
            if (field.FieldType.IsPointer || (isRead && TrustsConverters && IsLeftToApplication(contract, field, member)))
                continue;
            var isSet = member?.IsRead() is true && !member.Hides(field);
            // What a stored property shows counts, since its getter may turn null into empty.
            var (one, other) = isSet ? (Peek(member!, written), Peek(member!, read)) : (field.GetValue(written), field.GetValue(read));
            if (isRead && isSet && IsConverted(member!.PropertyType, one, other))
                continue;
            if (Find(one, other, field, isRead && isSet) is not { } difference)
                continue;
            if (isSet)
                return difference.Inside($".{JsonContracts.NameOf(field, member)}");
            (unread ??= []).Add(field);
        }
        if (unread is not null && FindLost(written, read, unread, contract) is { } lost)
            return written is IEnumerable
                ? new($".{ClassFields.NameOf(lost)}", "belongs to a collection, of which only the items are stored. Keep it beside them.")
                : JsonContracts.Unread(lost, contract?.MemberOf(lost));
        if (written is Exception && written.ToString() != read.ToString())
            return new("", OfFramework(type, isRead));
        return isRead && contract is not null ? FindInLazy(written, read, contract) : null;
    }

    /// <summary>A <see cref="Lazy{T}"/> computes itself, unless a reader replaces it.</summary>
    private Difference? FindInLazy(object written, object read, JsonTypeInfo contract)
    {
        foreach (var member in contract.Properties)
            if (
                member.PropertyType.Name == typeof(Lazy<>).Name
                && member.IsRead()
                && !member.HasConverter()
                && Find(Peek(member, written), Peek(member, read)) is { } difference
            )
                return difference.Inside($".{(member.AttributeProvider as MemberInfo)?.Name}");
        return null;
    }

    /// <summary>Whether a converter stores a field, or a modifier of the contract has removed its public property.</summary>
    private static bool IsLeftToApplication(JsonTypeInfo? contract, FieldInfo field, JsonPropertyInfo? member) =>
        member is null
            ? contract?.Kind is JsonTypeInfoKind.Object && ClassFields.PropertyOf(field)?.GetMethod?.IsPublic is true
            : member.IsRead() && member.HasConverter();

    /// <summary>The first of some unequal fields that is no cache. The writer has asked each property, which may have filled one, and
    /// the code that a read runs may fill another.</summary>
    private FieldInfo? FindLost(object written, object read, List<FieldInfo> unread, JsonTypeInfo? contract)
    {
        foreach (var member in contract?.Properties ?? [])
            Peek(member, read);
        return unread.Find(field =>
            field.GetValue(written) is var value
            && (value is not null || ClassFields.IsPublic(field) || contract?.MayRebuild() is not true)
            && Find(value, field.GetValue(read), field, isRead: false) is not null
        );
    }

    /// <summary>The fields of .NET's classes have caches and handles, so their equality stands for them, or else what they show.</summary>
    private bool AreAlike(object written, object read) =>
        written.Equals(read)
        || (
            written.GetType().GetMethod(nameof(Equals), [typeof(object)])!.DeclaringType == typeof(object)
            && written.ToString() == read.ToString()
            && (options.ContractOf(written.GetType())?.Properties ?? []).All(member =>
                Find(Peek(member, written), Peek(member, read), field: null, isRead: false) is null
            )
        );

    /// <summary>Null if the getter throws, as it may for an incomplete object.</summary>
    private static object? Peek(JsonPropertyInfo member, object owner)
    {
        try
        {
            return member.Get?.Invoke(owner);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return null;
        }
    }

    private string OfFramework(Type type, bool isRead) =>
        isRead && options.ContractOf(type)?.Kind is JsonTypeInfoKind.Object
            ? $"is a {type}, whose content is not stored. Use another type, or give it a [JsonConverter]."
            : Changed;

    private static string FixOf(Type written, Type read) =>
        written.IsSubclassOf(read) && ClassFields.IsOfFramework(read) ? "Use another type, or give it a [JsonConverter]."
        : written.IsSubclassOf(read) ? $"Mark {read.Name} with [JsonDerivedType(typeof({written.Name}), \"{written.Name}\")]."
        : "Declare its type instead of object. For JSON of any shape, use a JsonElement.";

    /// <summary>JSON has one null.</summary>
    private static object? OrNull(object? value) =>
        value is JsonElement { ValueKind: JsonValueKind.Null or JsonValueKind.Undefined } ? null : value;

    private JsonElement ElementOf(object text) => text as JsonElement? ?? JsonSerializer.SerializeToElement(text, options);

    private readonly record struct Pair(object Written, object Read)
    {
        public bool Equals(Pair other) => Written == other.Written && Read == other.Read;

        public override int GetHashCode() => HashCode.Combine(RuntimeHelpers.GetHashCode(Written), RuntimeHelpers.GetHashCode(Read));
    }
}

/// <summary>Where a value would read back changed.</summary>
/// <param name="Path">The members and items that lead there, such as <c>.Lines[3].Sku</c>.</param>
/// <param name="Problem">The rest of the sentence, and the fix.</param>
internal sealed record Difference(string Path, string Problem)
{
    public Difference Inside(string step) => this with { Path = step + Path };

    public override string ToString() => Path is "" ? $"The value {Problem}" : $"Member '{Path.TrimStart('.')}' {Problem}";
}
