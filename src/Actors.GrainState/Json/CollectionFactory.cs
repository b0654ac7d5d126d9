using System.Reflection;
using Actors.Values;

namespace Actors.GrainState.Json;

/// <summary>Makes the collections of one class, by its constructors or by the static methods of immutable and frozen collections.</summary>
internal sealed class CollectionFactory<T>
{
    private readonly Type[] _containers;
    private readonly Way[] _ways;
    private readonly ConstructorInfo? _empty;

    /// <param name="type">The class.</param>
    /// <param name="containers">The collections in which a parameter may want the items; the first is a list.</param>
    public CollectionFactory(Type type, Type[] containers)
    {
        _containers = containers;
        _ways =
        [
            .. MethodsOf(type)
                .Select(method => new Way(method, [.. method.GetParameters().Select(parameter => parameter.ParameterType)]))
                .Where(way =>
                    way.Parameters.Count(IsComparer) <= 1
                    && way.Parameters.Where(each => !IsComparer(each)).ToList() is var rest
                    && (rest is [] || (rest is [var items] && ContainerFor(items) is not null))
                )
                .OrderBy(way => way.Parameters.Length)
                .ThenByDescending(way => way.Parameters.Any(parameter => parameter.IsAssignableFrom(containers[0]))),
        ];
        _empty = _ways is [(ConstructorInfo empty, []), ..] ? empty : null;
        TakesItems = _ways.Any(way => way.TakesItems);
    }

    public bool TakesItems { get; }

    /// <summary>An empty collection; null if the class has no constructor for that.</summary>
    public object? CreateEmpty(object? comparer) => comparer is null && _empty is not null ? _empty.Invoke(null) : Create(null, comparer);

    /// <summary>A collection with a comparer, if the class takes one; null if there is no way.</summary>
    public object? Create(List<T>? items, object? comparer)
    {
        var ways = _ways.Where(way => way.TakesItems == items is not null);
        var way = comparer is null
            ? null
            : ways.FirstOrDefault(way => way.Parameters.Any(type => IsComparer(type) && type.IsInstanceOfType(comparer)));
        var passed = way is null ? null : comparer;
        if ((way ?? ways.FirstOrDefault()) is not var (method, parameters))
            return null;
        object?[] arguments = [.. parameters.Select(type => IsComparer(type) ? passed : Contain(items!, ContainerFor(type)!, comparer))];
        return method is ConstructorInfo constructor ? constructor.Invoke(arguments) : method.Invoke(null, arguments);
    }

    private Type? ContainerFor(Type parameter) =>
        parameter == typeof(object) ? null : _containers.FirstOrDefault(parameter.IsAssignableFrom);

    private static object Contain(List<T> items, Type container, object? comparer) =>
        container == typeof(List<T>) ? items
        : container.IsArray ? items.ToArray()
        : Activator.CreateInstance(container, comparer is null ? [items] : [items, comparer])!;

    private static IEnumerable<MethodBase> MethodsOf(Type type)
    {
        if (type is { Namespace: Shape.FSharpCollections, Name: "FSharpList`1" })
            return [type.Assembly.GetType($"{type.Namespace}.ListModule")!.GetMethod("OfSeq")!.MakeGenericMethod(typeof(T))];
        var constructors = type.IsAbstract || type.IsArray ? [] : type.GetConstructors(ClassFields.Declared);
        var creators = type is { IsGenericType: true, Namespace: "System.Collections.Immutable" or "System.Collections.Frozen" }
            ? type.Assembly.GetType($"{type.Namespace}.{type.Name.Split('`')[0]}")?.GetMethods() ?? []
            : [];
        return constructors
            .Where(constructor => constructor.IsPublic || (creators.Length == 0 && constructor.GetParameters().Length == 0))
            .Concat<MethodBase>(
                creators
                    .Where(method => method.Name is "CreateRange" or "ToFrozenDictionary" or "ToFrozenSet")
                    .Where(method => method.GetGenericArguments().Length == type.GenericTypeArguments.Length)
                    .Select(method => method.MakeGenericMethod(type.GenericTypeArguments))
            );
    }

    private static bool IsComparer(Type type) => type.Name is "IEqualityComparer`1" or "IComparer`1";

    private sealed record Way(MethodBase Method, Type[] Parameters)
    {
        public bool TakesItems { get; } = !Parameters.All(IsComparer);
    }
}
