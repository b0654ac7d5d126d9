using System.Reflection;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>Makes Json.NET keep the <c>[Id]</c> members of an object that a converter passes on to it. Otherwise a converter that is added
/// to the settings would lose what <see cref="StateWriter"/> has stored.</summary>
/// <param name="names">Knows which names can be read.</param>
internal sealed class MarkedContracts(StateTypeNames names) : StateContracts(names)
{
    /// <inheritdoc/>
    protected override JsonObjectContract CreateObjectContract(Type objectType)
    {
        var contract = base.CreateObjectContract(objectType);
        if (!objectType.IsDefined(typeof(GenerateSerializerAttribute)) || contract.ExtensionDataSetter is not null)
            return contract;
        foreach (
            var member in ClassMembers.StoredOf(contract, contract).Where(each => each.IsPlain && each.Info.IsDefined(typeof(IdAttribute)))
        )
        {
            var type = member.Place.Type;
            var property = member.Contract
                ?? new()
                {
                    PropertyName = member.Name,
                    PropertyType = type,
                    Readable = HasNoObjects(type),
                };
            if (member.Contract is null)
            {
                property.ObjectCreationHandling = ObjectCreationHandling.Replace;
                contract.Properties.Add(property);
            }
            if (!property.Writable)
                (property.Writable, property.ValueProvider) = (true, new ReflectionValueProvider(member.Field!));
            if (!member.OmitsDefault && property.Converter is null && IsSimple(Nullable.GetUnderlyingType(type) ?? type))
                (property.NullValueHandling, property.DefaultValueHandling) = (
                    member.Default is null ? NullValueHandling.Include : property.NullValueHandling,
                    property.DefaultValueHandling ?? DefaultValueHandling.Include
                );
        }
        return contract;
    }

    private static bool IsSimple(Type type) => Type.GetTypeCode(type) > TypeCode.DBNull;

    /// <summary>Release 0.6 skips a private member here, and would read a later reference to an object in it as null.</summary>
    private static bool HasNoObjects(Type type) =>
        type.IsArray ? HasNoObjects(type.GetElementType()!)
        : type.IsGenericType ? type.GenericTypeArguments.All(HasNoObjects)
        : type.IsValueType || type == typeof(string);
}
