using System.Collections;
using System.Reflection;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using static Actors.Streaming.Orleans10.Internals;

namespace Actors.Streaming.Orleans10;

/// <summary>The implicit subscriptions of streams, class by class. Orleans finds none of them if one class has no grain for a
/// key.</summary>
internal sealed class ImplicitSubscribers(IServiceProvider services)
{
    public static readonly Type Table = TypeOf("ImplicitStreamSubscriberTable");

    private static readonly MethodInfo ClassesOf = MethodOf(Table, "GetOrAddImplicitSubscribers", typeof(string)),
        IdOf = MethodOf(Table, "MakeSubscriptionGuid", typeof(GrainType), typeof(QualifiedStreamId)),
        GrainOf = MethodOf(TypeOf("ImplicitStreamSubscriberTable+StreamSubscriber"), "GetGrainId", typeof(QualifiedStreamId)),
        TypeOfClass = MethodOf(GrainOf.DeclaringType!, "get_GrainType");

    private readonly object _table = services.GetRequiredService(Table);
    private readonly SubscriberClasses _classes = services.GetRequiredService<SubscriberClasses>();

    /// <summary>Those of the classes that any silo has now, or had a short time ago.</summary>
    /// <exception cref="TypeLoadException">The classes are unknown. <see cref="Addressees"/> tells that cause by this class.</exception>
    public List<FoundSubscription> Of(QualifiedStreamId stream)
    {
        var space = Encoding.UTF8.GetString(stream.StreamId.Namespace.Span);
        if (string.IsNullOrWhiteSpace(space))
            return [];
        _classes.RequirePredicates(stream.ProviderName);
        var subscribers = In(_table, space)
            .Concat(In(_classes.Table, space).Where(each => _classes.Counts(TypeOfClass.Call<GrainType>(each))));
        return [.. subscribers.DistinctBy(static each => TypeOfClass.Call<GrainType>(each)).Select(each => Find(each, stream))];
    }

    private static IEnumerable<object> In(object? table, string space)
    {
        try
        {
            return table is null ? [] : ClassesOf.Call<IEnumerable>(table, space).Cast<object>();
        }
        catch (Exception exception)
        {
            throw new TypeLoadException($"The classes that subscribe to namespace '{space}' are unknown. Fix their predicates.", exception);
        }
    }

    private FoundSubscription Find(object subscriber, QualifiedStreamId stream)
    {
        var type = TypeOfClass.Call<GrainType>(subscriber);
        var id = IdOf.Call<Guid>(_table, type, stream);
        try
        {
            return new(id, GrainOf.Call<GrainId>(subscriber, stream));
        }
        catch (Exception exception)
        {
            // The application may have its own mapper.
            return new(id, new GrainId(type, new IdSpan(stream.StreamId.Key.ToArray())), Problem: exception);
        }
    }
}
