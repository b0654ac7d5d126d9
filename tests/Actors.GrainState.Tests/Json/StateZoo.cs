using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.Reflection;
using System.Runtime.CompilerServices;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Tests;

/// <summary>Makes up classes of states, by putting kinds of members and collections into each other, and values of them.</summary>
/// <param name="random">The source of all choices.</param>
/// <param name="isInitial">Whether the values are for initializers. They differ from the others, so no reader is right by chance.</param>
internal sealed class StateZoo(Random random, bool isInitial = false)
{
    /// <summary>The first value of each type is that of initializers.</summary>
    private static readonly object[][] Scalars =
    [
        [true, false, true],
        [7, 0, -1, int.MaxValue],
        [7L, 0L, long.MinValue],
        [7.5m, 0m, 1.10m, 5m, decimal.MinValue],
        [7.5, 0.0, 0.1, 1e300, double.PositiveInfinity],
        [7.5f, 0f, 0.1f],
        ["initial", "", "a", "$type", "$ref", "$id", "$values", "1", "2026-01-02T03:04:05+02:00", "東京 \"\\\n"],
        [DateTime.UnixEpoch, default(DateTime), new DateTime(2026, 1, 2, 3, 4, 5, 6, 7, DateTimeKind.Utc)],
        [DateTimeOffset.UnixEpoch, default(DateTimeOffset), new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.FromHours(-7))],
        [DateOnly.MaxValue, default(DateOnly), new DateOnly(2026, 1, 2)],
        [TimeSpan.FromDays(7), TimeSpan.Zero, TimeSpan.FromTicks(-1)],
        [Guid.AllBitsSet, Guid.Empty, new Guid("6f9619ff-8b86-d011-b42d-00c04fc964ff")],
        [DayOfWeek.Monday, DayOfWeek.Sunday, DayOfWeek.Friday, (DayOfWeek)99],
    ];

    private static readonly Type[] Members =
    [
        typeof(Settable<>),
        typeof(PrivateSetter<>),
        typeof(GetOnly<>),
        typeof(MarkedField<>),
        typeof(ReadOnlyField<>),
        typeof(Positional<>),
        typeof(BesideArgument<>),
        typeof(Constructed<>),
        typeof(FullProperty<>),
        typeof(SharedInitializer<>),
        typeof(Struct<>),
        typeof(WithView<>),
    ];

    /// <summary>Each declared collection, and the classes that it may hold.</summary>
    private static readonly Dictionary<Type, Type[]> Collections = new[]
    {
        typeof(List<>),
        typeof(Stack<>),
        typeof(Queue<>),
        typeof(LinkedList<>),
        typeof(ConcurrentQueue<>),
        typeof(ReadOnlyCollection<>),
        typeof(ImmutableArray<>),
        typeof(ImmutableList<>),
        typeof(ImmutableStack<>),
    }
        .Select(type => KeyValuePair.Create(type, new[] { type }))
        .Concat([
            new(typeof(IEnumerable<>), [typeof(List<>), typeof(Stack<>), typeof(ImmutableList<>)]),
            new(typeof(IReadOnlyList<>), [typeof(List<>), typeof(ReadOnlyCollection<>)]),
            new(typeof(ICollection<>), [typeof(List<>), typeof(LinkedList<>)]),
            new(typeof(HashSet<>), [typeof(HashSet<>)]),
            new(typeof(ImmutableHashSet<>), [typeof(ImmutableHashSet<>)]),
            new(typeof(Dictionary<,>), [typeof(Dictionary<,>)]),
            new(typeof(ConcurrentDictionary<,>), [typeof(ConcurrentDictionary<,>)]),
            new(typeof(ImmutableDictionary<,>), [typeof(ImmutableDictionary<,>)]),
            new(typeof(IDictionary<,>), [typeof(Dictionary<,>), typeof(ConcurrentDictionary<,>)]),
            new(typeof(IReadOnlyDictionary<,>), [typeof(Dictionary<,>), typeof(ImmutableDictionary<,>)]),
        ])
        .ToDictionary();

    /// <summary>Times, and texts that look like times. If there are any, they are most of the values that may be one of them.</summary>
    public object[] Times { get; init; } = [];

    /// <summary>A class with a member.</summary>
    public Type NextClass(int depth) => Pick(Members).MakeGenericType(NextType(depth - 1));

    /// <summary>A class with a dictionary whose keys are times, which several settings of Json.NET affect.</summary>
    public Type NextCalendar() =>
        typeof(Positional<>).MakeGenericType(
            typeof(Dictionary<,>).MakeGenericType(Pick(Times).GetType(), Pick([typeof(object), NextType(0)]))
        );

    /// <summary>A type that leads to places of <c>object</c> or to tokens. Lists, arrays and structs give a state no id.</summary>
    public Type NextUntyped(int depth) =>
        depth == 0 ? Pick([typeof(object), typeof(object), typeof(object), typeof(JToken)])
        : NextUntyped(depth - 1) is var inner && random.Next(7) is var kind && kind == 0 ? inner.MakeArrayType()
        : kind switch
        {
            1 => typeof(List<>).MakeGenericType(inner),
            2 => Pick([typeof(Dictionary<,>), typeof(ImmutableDictionary<,>)]).MakeGenericType(typeof(string), inner),
            3 => typeof(Struct<>).MakeGenericType(inner),
            4 => typeof(ValueTuple<,>).MakeGenericType(inner, NextType(0)),
            _ => Pick(Members).MakeGenericType(inner),
        };

    public object? Next(Type type, bool mayBeNull = true)
    {
        if (mayBeNull && !isInitial && random.Next(6) == 0)
            return type.IsValueType ? Array.CreateInstance(type, 1).GetValue(0) : null;
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (Array.FindAll(Times, type.IsInstanceOfType) is [_, ..] times && (type == typeof(TimeOnly) || random.Next(3) > 0))
            return Pick(times);
        if (type == typeof(JToken))
            return new JArray(Some(typeof(object), mayBeNull: false).Where(each => each is string or DateTime or DateTimeOffset or long));
        if (type == typeof(object))
            return NextOf(Pick(Scalars));
        if (Array.Find(Scalars, values => values[0].GetType() == type) is { } scalars)
            return NextOf(scalars);
        if (type.IsAssignableTo(typeof(IEnumerable)))
            return NextCollection(type);
        if (type == typeof(OddStates.Animal))
            return random.Next(2) == 0
                ? new OddStates.Animal { Name = (string)NextOf(Scalars[6]) }
                : new OddStates.Cat { Lives = (int)NextOf(Scalars[1]) };
        if (type == typeof(OddStates.Sku))
            return new OddStates.Sku((string)Next(typeof(string), mayBeNull: false)!, random.Next(2));
        var made = RuntimeHelpers.GetUninitializedObject(type);
        foreach (var field in type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic))
            field.SetValue(made, Next(field.FieldType));
        return made;
    }

    private Type NextType(int depth)
    {
        if (depth == 0 || random.Next(5) == 0)
            return random.Next(8) switch
            {
                0 => typeof(object),
                1 => typeof(OddStates.Animal),
                2 => typeof(int?),
                3 => typeof(byte[]),
                _ => Pick(Scalars)[0].GetType(),
            };
        if (random.Next(3) == 0)
            return NextClass(depth);
        if (random.Next(12) == 0)
            return NextType(depth - 1).MakeArrayType();
        var collection = Pick([.. Collections.Keys]);
        var key = Pick([typeof(string), typeof(string), typeof(OddStates.Sku), Pick(Scalars)[0].GetType()]);
        return collection.Name.Contains("Dictionary") ? collection.MakeGenericType(key, NextType(depth - 1))
            : collection.Name.Contains("Set") ? collection.MakeGenericType(key)
            : collection.MakeGenericType(NextType(depth - 1));
    }

    private object NextCollection(Type type)
    {
        if (type == typeof(byte[]))
            return new byte[isInitial ? 7 : random.Next(3)];
        var parts = type.IsArray ? [type.GetElementType()!] : type.GenericTypeArguments;
        var item = parts is [var only] ? only : typeof(KeyValuePair<,>).MakeGenericType(parts);
        object?[] values = parts is [var key, var value]
            ? [.. Some(key, mayBeNull: false).Distinct().Select(each => Activator.CreateInstance(item, each, Next(value)))]
            : [.. Some(item, mayBeNull: true)];
        var items = Array.CreateInstance(item, values.Length);
        values.CopyTo(items, 0);
        if (type.IsArray)
            return items;
        var kind = Pick(Collections[type.GetGenericTypeDefinition()]);
        return kind.Name.StartsWith("Immutable")
            ? kind
                .Assembly.GetType($"{kind.Namespace}.{kind.Name[..^2]}")!
                .GetMethods()
                .First(method => method.Name == "CreateRange" && method.GetParameters() is [{ ParameterType.Name: "IEnumerable`1" }])
                .MakeGenericMethod(parts)
                .Invoke(null, [items])!
            : Activator.CreateInstance(kind.MakeGenericType(parts), [items])!;
    }

    private IEnumerable<object?> Some(Type type, bool mayBeNull) =>
        Enumerable.Range(0, isInitial ? 1 : random.Next(4)).Select(_ => Next(type, mayBeNull));

    private object NextOf(object[] scalars) => scalars[isInitial ? 0 : random.Next(1, scalars.Length)];

    private TItem Pick<TItem>(TItem[] items) => items[random.Next(items.Length)];

    /// <summary>An initializer: a new value each time, and always an equal one.</summary>
    private static T Initial<T>() => (T)new StateZoo(new(7), isInitial: true).Next(typeof(T), mayBeNull: false)!;

    private sealed class Settable<T>
    {
        public T Value { get; set; } = Initial<T>();
    }

    private sealed class PrivateSetter<T>
    {
        public T Value { get; private set; } = Initial<T>();
    }

    private sealed class GetOnly<T>
    {
        public T Value { get; } = Initial<T>();
    }

    private sealed class ReadOnlyField<T>
    {
        public readonly T Value = Initial<T>();
    }

    private sealed class MarkedField<T>
    {
        [Id(0)]
        private readonly T _value = Initial<T>();

        public override string? ToString() => _value?.ToString();
    }

    private sealed record Positional<T>(T Value);

    private sealed record BesideArgument<T>(int Number)
    {
        public T Value { get; init; } = Initial<T>();
    }

    private sealed class Constructed<T>(T value)
    {
        public T Value { get; } = value;
    }

    private sealed class FullProperty<T>
    {
        private T _value = Initial<T>();

        public T Value
        {
            get => _value;
            set => _value = value;
        }
    }

    private sealed class SharedInitializer<T>
    {
        private static readonly T Shared = Initial<T>();

        public T Value { get; set; } = Shared;
    }

    private readonly record struct Struct<T>(T Value);

    private sealed class WithView<T>
    {
        public T View => Value;
        public T Value { get; set; } = Initial<T>();
    }
}
