using System.Reflection;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>
/// A member such as <c>IReadOnlyList&lt;Line&gt;</c> may hold a list, an array, or what the compiler makes of <c>[line]</c>. Where no silo
/// could read the name of that class, the content is stored without it: the reader makes a collection of its own.
/// </summary>
/// <param name="names">Knows which names can be read.</param>
internal class StateContracts(StateTypeNames names) : DefaultContractResolver
{
    private static readonly Type[] Sequences = [typeof(IEnumerable<>), typeof(IReadOnlyCollection<>), typeof(IReadOnlyList<>)];

    /// <summary>Whether a resolver differs from Json.NET's own in no more than its naming strategy.</summary>
    public static bool OnlyNames(IContractResolver resolver) =>
        resolver
            is DefaultContractResolver
            {
                IgnoreSerializableAttribute: true,
                IgnoreSerializableInterface: false,
                IgnoreIsSpecifiedMembers: false,
                IgnoreShouldSerializeMembers: false
            }
        && (resolver is StateContracts || resolver.GetType().Assembly == typeof(DefaultContractResolver).Assembly);

    /// <inheritdoc/>
    protected override JsonProperty CreateProperty(MemberInfo member, MemberSerialization memberSerialization)
    {
        var property = base.CreateProperty(member, memberSerialization);
        if (property.PropertyType is { IsConstructedGenericType: true } type && Sequences.Contains(type.GetGenericTypeDefinition()))
            property.Converter ??= new Content(names, type);
        return property;
    }

    /// <param name="names">Knows which names can be read.</param>
    /// <param name="declared">The type of the member.</param>
    private sealed class Content(StateTypeNames names, Type declared) : JsonConverter
    {
        public override bool CanRead => false;

        public override bool CanConvert(Type objectType) => declared.IsAssignableFrom(objectType);

        /// <summary>The name is written where the class is not the expected one. An array of bytes would be a bare string.</summary>
        public override void WriteJson(JsonWriter writer, object? value, JsonSerializer serializer)
        {
            value = value is byte[] bytes ? bytes.ToList() : value!;
            serializer.Serialize(writer, value, names.CanRead(value.GetType()) ? declared : value.GetType());
        }

        public override object ReadJson(JsonReader reader, Type objectType, object? existingValue, JsonSerializer serializer) =>
            throw new NotSupportedException();
    }
}
