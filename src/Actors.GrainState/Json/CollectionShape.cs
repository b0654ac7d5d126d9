using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Actors.Values;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>A type that is stored item by item. The items of a dictionary are its pairs.</summary>
internal abstract class CollectionShape : Shape
{
    private static readonly Type[] Stacks = [typeof(Stack), typeof(Stack<>), typeof(ConcurrentStack<>), typeof(ImmutableStack<>)];

    protected CollectionShape(JsonContainerContract contract, Type item)
        : base(contract.UnderlyingType)
    {
        (Class, Item) = (ClassOf(contract, item), new(item, contract is JsonDictionaryContract ? null : contract.ItemConverter));
        var classes = ClassFields.ClassesOf(Class).ToList();
        IsStack = classes.Any(type => Stacks.Contains(type.IsGenericType ? type.GetGenericTypeDefinition() : type));
        IsPlain =
            OwnFields is []
            && !classes.Any(type => !ClassFields.IsOfFramework(type) && type.GetMethods(ClassFields.Declared).Any(each => each.IsVirtual));
    }

    /// <summary>The class that a reader makes if nothing names another one.</summary>
    public Type Class { get; }

    public Place Item { get; }

    /// <summary>Whether the application has given it no fields, which are not stored, and no code that takes or lists items.</summary>
    public bool IsPlain { get; }

    /// <summary>Whether the order of the items means nothing.</summary>
    public abstract bool IsUnordered { get; }

    /// <summary>Whether it keeps its items in the order of a comparer.</summary>
    public abstract bool IsSorted { get; }

    /// <summary>Whether a reader can make such a collection.</summary>
    public abstract bool CanCreate { get; }

    /// <summary>Whether a reader makes it empty, and adds the items.</summary>
    public abstract bool IsMutable { get; }

    /// <summary>Whether it takes items by one of the interfaces of .NET.</summary>
    public abstract bool HasAdd { get; }

    /// <summary>Whether it lists the item first that was added last.</summary>
    protected bool IsStack { get; }

    /// <summary>The shape of a collection; null if only Json.NET knows how to make it.</summary>
    public static CollectionShape? Of(JsonContainerContract contract)
    {
        if (
            contract.OnSerializingCallbacks.Count + contract.OnDeserializedCallbacks.Count > 0
            && contract.UnderlyingType.Namespace is not FSharpCollections
        )
            return null;
        var shape = contract switch
        {
            JsonArrayContract { OverrideCreator: null } array => typeof(SequenceShape<>).MakeGenericType(
                array.CollectionItemType ?? typeof(object)
            ),
            JsonDictionaryContract { OverrideCreator: null } map => typeof(DictionaryShape<,>).MakeGenericType(
                map.DictionaryKeyType ?? typeof(object),
                map.DictionaryValueType ?? typeof(object)
            ),
            _ => null,
        };
        return shape is null ? null : (CollectionShape)Activator.CreateInstance(shape, contract)!;
    }

    /// <summary>Whether it is the default of a struct, such as <c>ImmutableArray</c>, which cannot be enumerated.</summary>
    public bool IsUnset(object collection) =>
        Type.IsValueType && RuntimeHelpers.Equals(collection, RuntimeHelpers.GetUninitializedObject(Type));

    public virtual IEnumerable<object?> ItemsOf(object collection) => ((IEnumerable)collection).Cast<object?>();

    /// <summary>The comparer of a set or dictionary; null for the default one.</summary>
    public abstract object? ComparerOf(object collection);

    public abstract bool CanFill(object collection);

    /// <summary>Replaces the items of a collection.</summary>
    public abstract void Fill(object collection, List<object?> items);

    /// <summary>An empty collection that can be filled; null if it takes its items when it is made.</summary>
    public abstract object? CreateEmpty(object? comparer);

    /// <exception cref="JsonSerializationException">The class offers no way to make it.</exception>
    public abstract object Create(List<object?> items, object? comparer);

    private static Type ClassOf(JsonContainerContract contract, Type item) =>
        contract.CreatedType is not { IsInterface: true } declared
            ? contract.CreatedType
            : new[] { typeof(List<>), typeof(HashSet<>) }
                .Select(each => each.MakeGenericType(item))
                .FirstOrDefault(declared.IsAssignableFrom)
                ?? declared;
}

/// <summary>A collection of keys and values.</summary>
internal interface IDictionaryShape
{
    KeyShape Key { get; }

    Place Value { get; }

    object Pair(object? key, object? value);

    (object Key, object? Value) Split(object? pair);
}
