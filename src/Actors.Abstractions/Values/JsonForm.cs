using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Values;

/// <summary>One way to write values: by the application's options, or by those options with public fields.</summary>
internal sealed class JsonForm
{
    private static readonly ConditionalWeakTable<JsonSerializerOptions, Tuple<JsonForm, JsonForm>> Known = [];

    /// <summary>Whether this thread has written an object as its base class. The type of a value cannot show that.</summary>
    [ThreadStatic]
    private static bool _hasCutObject;

    private readonly ConcurrentDictionary<Type, bool> _plain = new();

    private JsonForm(JsonSerializerOptions given, bool addsFields)
    {
        var contracts = given.TypeInfoResolver ?? new DefaultJsonTypeInfoResolver();
        Options = new(StrictJson.Of(given))
        {
            IncludeFields = given.IncludeFields || addsFields,
            TypeInfoResolver = (addsFields ? contracts.WithAddedModifier(ChooseFields) : contracts).WithAddedModifier(WatchSubclasses),
        };
        Options.MakeReadOnly();
    }

    public JsonSerializerOptions Options { get; }

    public static Tuple<JsonForm, JsonForm> Of(JsonSerializerOptions given) =>
        Known.GetValue(given, static given => new(new(given, addsFields: false), new(given, addsFields: !given.IncludeFields)));

    /// <inheritdoc cref="PlainTypes"/>
    public bool IsPlain(Type type) => _plain.GetOrAdd(type, static (type, options) => new PlainTypes(options).Has(type), Options);

    /// <summary>Writes a value, and tells whether only a comparison can show that the JSON keeps the value.</summary>
    public (TJson Json, bool NeedsCheck) Write<T, TJson>(T value, Func<T, JsonSerializerOptions, TJson> write)
    {
        _hasCutObject = false;
        var json = write(value, Options);
        return (json, _hasCutObject || !IsPlain(typeof(T)));
    }

    /// <summary>Leaves out the public fields that hold no data, which may be secrets, and lets a reader set the others.</summary>
    private static void ChooseFields(JsonTypeInfo contract)
    {
        foreach (var member in contract.Properties.ToList())
        {
            if (member.AttributeProvider is not FieldInfo field || field.IsDefined(typeof(JsonIncludeAttribute)))
                continue;
            // JSON that was written without fields stays readable.
            member.IsRequired = false;
            if (member.AssociatedParameter is not null)
                continue;
            // F# makes the field behind a mutable member of a record public.
            if (ClassFields.IsTool(field) || ClassFields.IsIgnoredByAny(field) || field.Name.EndsWith('@'))
                contract.Properties.Remove(member);
            else
                member.Set ??= field.SetValue;
        }
    }

    private static void WatchSubclasses(JsonTypeInfo contract)
    {
        if (contract is not { Kind: JsonTypeInfoKind.Object, Type: { IsSealed: false } type })
            return;
        contract.OnSerializing += value => _hasCutObject |= value.GetType() != type;
    }
}
