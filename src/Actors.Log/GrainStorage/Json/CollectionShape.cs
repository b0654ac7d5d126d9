using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.Log.GrainStorage.Json;

/// <summary>A type that is stored item by item. The items of a dictionary are its pairs.</summary>
internal abstract class CollectionShape : Shape
{
    private static readonly Type[] Stacks = [typeof(Stack), typeof(Stack<>), typeof(ConcurrentStack<>), typeof(ImmutableStack<>)];

    protected CollectionShape(JsonContainerContract contract, Type item)
        : base(contract.UnderlyingType)
    {
        (Class, Item) = (ClassOf(contract, item), new(item, contract.ItemConverter));
        Fields = [.. ClassMembers.FieldsOf(Type).Where(field => !IsOfFramework(field.DeclaringType!) && !ClassMembers.IsIgnored(field))];
        for (var type = Class; type is not null; type = type.BaseType)
            IsStack |= Stacks.Contains(type.IsGenericType ? type.GetGenericTypeDefinition() : type);
    }

    /// <summary>The class that a reader makes if nothing names another one.</summary>
    public Type Class { get; }

    public Place Item { get; }

    /// <summary>The fields that a class of the application has beside the items. They are not stored.</summary>
    public FieldInfo[] Fields { get; }

    /// <summary>Whether the order of the items means nothing.</summary>
    public abstract bool IsUnordered { get; }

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
        if (contract.OnSerializingCallbacks.Count + contract.OnDeserializedCallbacks.Count > 0)
            return null;
        var shape = contract switch
        {
            { UnderlyingType.Namespace: "Microsoft.FSharp.Collections" } => null,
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
    Type KeyType { get; }

    Place Value { get; }

    object Pair(object? key, object? value);

    (object Key, object? Value) Split(object? pair);
}

/// <summary>A list, set, queue, stack or array.</summary>
internal class SequenceShape<T> : CollectionShape
{
    private readonly CollectionFactory<T> _factory;
    private readonly PropertyInfo? _comparer;
    private readonly MethodInfo? _clear,
        _add;

    public SequenceShape(JsonContainerContract contract)
        : base(contract, typeof(T))
    {
        _factory = new(Class, Containers);
        _comparer = Type.GetProperties().FirstOrDefault(property => property.Name is "Comparer" or "KeyComparer");
        _clear = Type.GetMethods().FirstOrDefault(method => method.Name == "Clear" && method.GetParameters().Length == 0);
        _add = Type.GetMethods()
            .FirstOrDefault(method =>
                method.Name is "Add" or "Enqueue" or "Push"
                && method.ReturnType == typeof(void)
                && method.GetParameters() is [var item]
                && item.ParameterType == typeof(T)
            );
        IsMutable = !Class.IsValueType && _factory.CreateEmpty(null) is { } empty && CanFill(empty);
    }

    public override bool IsUnordered =>
        Type.IsAssignableTo(typeof(ISet<T>)) || Type.IsAssignableTo(typeof(IReadOnlySet<T>)) || Type == typeof(ConcurrentBag<T>);

    public override bool CanCreate => IsMutable || Type.IsArray || _factory.TakesItems;

    public sealed override bool IsMutable { get; }

    public override bool HasAdd => new[] { typeof(ICollection<T>), typeof(IList), typeof(IDictionary) }.Any(Type.IsAssignableTo);

    /// <summary>The collections in which a constructor may want its items.</summary>
    protected virtual Type[] Containers => [typeof(List<T>), typeof(T[]), typeof(HashSet<T>)];

    public override object? ComparerOf(object collection) => _comparer?.GetValue(collection) is { } own && !IsDefault(own) ? own : null;

    public override bool CanFill(object collection) =>
        collection switch
        {
            ValueType or Array => false,
            ICollection<T> items => !items.IsReadOnly,
            IList items => items is { IsReadOnly: false, IsFixedSize: false },
            IDictionary items => !items.IsReadOnly,
            _ => collection.GetType() is var type && _add?.DeclaringType!.IsAssignableFrom(type) is true && _clear is not null,
        };

    public override void Fill(object collection, List<object?> items)
    {
        if (collection is ICollection<T> typed)
            Replace(typed.Clear, typed.Add, items);
        else if (collection is IList list)
            Replace(list.Clear, item => list.Add(item), items);
        else
            Replace(() => _clear!.Invoke(collection, null), item => _add!.Invoke(collection, [item]), items);
    }

    public override object? CreateEmpty(object? comparer) => IsMutable ? _factory.CreateEmpty(comparer) : null;

    public override object Create(List<object?> items, object? comparer) =>
        Type.IsArray
            ? InOrder(items).ToArray()
            : _factory.Create([.. InOrder(items)], comparer)
                ?? throw new JsonSerializationException(
                    $"{Type} is a collection without a way to add its items. Use a collection of .NET, implement ICollection<T>, "
                        + "or mark the class with [JsonObject]."
                );

    protected virtual bool IsDefault(object comparer) => IsDefaultOf<T>(comparer);

    protected static bool IsDefaultOf<TKey>(object comparer) =>
        comparer == EqualityComparer<TKey>.Default || comparer == Comparer<TKey>.Default;

    protected void Replace(Action clear, Action<T> add, List<object?> items)
    {
        clear();
        foreach (var item in InOrder(items))
            add(item);
    }

    private IEnumerable<T> InOrder(List<object?> items) => (IsStack ? Enumerable.Reverse(items) : items).Select(item => (T)item!);
}

/// <summary>A dictionary.</summary>
/// <param name="contract">What Json.NET knows of it.</param>
internal sealed class DictionaryShape<TKey, TValue>(JsonContainerContract contract)
    : SequenceShape<KeyValuePair<TKey, TValue>>(contract),
        IDictionaryShape
    where TKey : notnull
{
    public Type KeyType => typeof(TKey);

    public Place Value => Item with { Type = typeof(TValue) };

    public override bool IsUnordered => true;

    protected override Type[] Containers => [typeof(List<KeyValuePair<TKey, TValue>>), typeof(Dictionary<TKey, TValue>)];

    public object Pair(object? key, object? value) => KeyValuePair.Create((TKey)key!, (TValue)value!);

    public (object Key, object? Value) Split(object? pair) =>
        (KeyValuePair<TKey, TValue>)pair! is var (key, value) ? (key, value) : default;

    public override IEnumerable<object?> ItemsOf(object collection) =>
        collection is IEnumerable<KeyValuePair<TKey, TValue>> pairs
            ? pairs.Select(pair => (object?)pair)
            : ((IDictionary)collection).Keys.Cast<object>().Select(key => Pair(key, ((IDictionary)collection)[key]));

    public override void Fill(object collection, List<object?> items)
    {
        if (collection is IDictionary<TKey, TValue> typed)
            Replace(typed.Clear, pair => typed[pair.Key] = pair.Value, items);
        else
            Replace(((IDictionary)collection).Clear, pair => ((IDictionary)collection)[pair.Key] = pair.Value, items);
    }

    protected override bool IsDefault(object comparer) => IsDefaultOf<TKey>(comparer);
}
