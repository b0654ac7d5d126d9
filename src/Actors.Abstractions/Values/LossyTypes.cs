using System.Collections;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Values;

/// <summary>Finds a loss without a value, for a caller that must refuse a type before it has one. In doubt, it finds none.</summary>
internal sealed class LossyTypes(JsonSerializerOptions options)
{
    private readonly HashSet<Type> _met = [];

    /// <summary>A member that no reader can restore, and its fix; null if none is known.</summary>
    public Difference? Find(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (!_met.Add(type) || options.GetTypeInfo(type) is var contract && !contract.Converter.IsBuiltIn())
            return null;
        if (type == typeof(object))
            return new("", "is an object, and would come back as a JsonElement. Declare its type, or use a JsonElement.");
        if (contract.ElementType is { } item)
            return Find(item)?.Inside("[…]");
        if (
            contract.PolymorphismOptions?.DerivedTypes.Select(each => Find(each.DerivedType)).FirstOrDefault(each => each is not null) is
            { } derived
        )
            return derived;
        if (contract.Kind is not JsonTypeInfoKind.Object || (contract.CreateObject is null && IsOnlyBase(contract)))
            return null;
        if (type.IsAbstract)
            return new("", $"is a {type}, which is abstract. Declare a class, or mark {type.Name} with [JsonDerivedType].");
        var parameters = (contract.ConstructorAttributeProvider as ConstructorInfo)?.GetParameters().Length ?? 0;
        if (
            contract.CreateObject is null
            && (parameters == 0 || contract.Properties.Count(each => each.AssociatedParameter is not null) < parameters)
        )
            return new("", $"is a {type}, which no reader can create. Give it a public constructor whose parameters match its properties.");
        return contract
            .Properties.Where(member => member.IsRead() && member is { CustomConverter: null, IsExtensionData: false })
            .Where(member => member.AttributeProvider is not FieldInfo field || Varies(field))
            .Select(member => Find(member.PropertyType)?.Inside($".{(member.AttributeProvider as MemberInfo)?.Name}"))
            .FirstOrDefault(each => each is not null)
            ?? (contract.MayRebuild() || RecordConstructors.MayCompute(contract) ? null : FindUnread(contract));
    }

    private static bool IsOnlyBase(JsonTypeInfo contract) =>
        contract.PolymorphismOptions is not null && (contract.Type.IsAbstract || contract.Type.GetConstructors() is []);

    private static Difference? FindUnread(JsonTypeInfo contract) =>
        Array.Find(ClassFields.WithData(contract.Type), field => contract.MemberOf(field)?.IsRead() is not true && Varies(field))
            is { } lost
            ? JsonContracts.Unread(lost, contract.MemberOf(lost))
            : null;

    /// <summary>A read-only field may be a constant, unless it is a collection to fill. A nullable private field may be a cache, and
    /// so may the <c>field</c> of a property that has no setter.</summary>
    private static bool Varies(FieldInfo field) =>
        field.IsInitOnly
            ? field.FieldType.IsAssignableTo(typeof(IEnumerable)) && field.FieldType.GetMethod("Clear")?.ReturnType == typeof(void)
            : ClassFields.PropertyOf(field) is not { SetMethod: null }
                && (ClassFields.IsPublic(field) || new NullabilityInfoContext().Create(field).ReadState is NullabilityState.NotNull);
}
