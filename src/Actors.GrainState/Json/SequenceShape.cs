using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

/// <summary>A list, set, queue, stack or array.</summary>
internal class SequenceShape<T> : CollectionShape
{
    private readonly CollectionFactory<T> _factory;
    private readonly PropertyInfo? _comparer;
    private readonly bool _isUnordered;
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
        _isUnordered = new[] { typeof(ISet<T>), typeof(IReadOnlySet<T>), typeof(ConcurrentBag<T>) }.Any(Type.IsAssignableTo);
        HasAdd = new[] { typeof(ICollection<T>), typeof(IList), typeof(IDictionary) }.Any(Type.IsAssignableTo);
        IsMutable = !Class.IsValueType && _factory.CreateEmpty(null) is { } empty && CanFill(empty);
    }

    public override bool IsUnordered => _isUnordered;

    public override bool IsSorted => _comparer?.PropertyType.Name is "IComparer`1";

    public override bool CanCreate => IsMutable || Type.IsArray || _factory.TakesItems;

    public sealed override bool IsMutable { get; }

    public sealed override bool HasAdd { get; }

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
            : _factory.Create(InOrder(items), comparer)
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

    private List<T> InOrder(List<object?> items)
    {
        var typed = items.ConvertAll(static item => (T)item!);
        if (IsStack)
            typed.Reverse();
        return typed;
    }
}

/// <summary>A dictionary.</summary>
/// <param name="contract">What Json.NET knows of it.</param>
internal sealed class DictionaryShape<TKey, TValue>(JsonContainerContract contract)
    : SequenceShape<KeyValuePair<TKey, TValue>>(contract),
        IDictionaryShape
    where TKey : notnull
{
    public KeyShape Key { get; } = new(typeof(TKey));

    public Place Value { get; } = new(typeof(TValue), contract.ItemConverter);

    public override bool IsUnordered => true;

    public override bool CanCreate => IsOfFSharp || base.CanCreate;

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

    /// <summary>A map of F# takes tuples.</summary>
    public override object Create(List<object?> items, object? comparer) =>
        IsOfFSharp
            ? Activator.CreateInstance(Type, items.Cast<KeyValuePair<TKey, TValue>>().Select(pair => Tuple.Create(pair.Key, pair.Value)))!
            : base.Create(items, comparer);

    protected override bool IsDefault(object comparer) => IsDefaultOf<TKey>(comparer);
}
