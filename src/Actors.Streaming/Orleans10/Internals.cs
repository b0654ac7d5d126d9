using System.Collections;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Finds what Orleans' streams do not make public.</summary>
/// <remarks>All calls throw a <see cref="MissingMemberException"/> if this version of Orleans does not have it. So list each name
/// in <see cref="ClusterClient.Orleans10.Reliances"/>, which the start checks.</remarks>
internal static class Internals
{
    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public static Type TypeOf(string name) =>
        typeof(IStreamPubSub).Assembly.GetType($"Orleans.Streams.{name}") ?? throw new MissingMemberException("Orleans.Streams", name);

    public static FieldInfo FieldOf(Type type, string name) =>
        type.GetField(name, Members) ?? throw new MissingMemberException(type.Name, name);

    public static MethodInfo MethodOf(Type type, string name, params Type[] parameters) =>
        type.GetMethod(name, Members, parameters) ?? throw new MissingMemberException(type.Name, name);

    /// <summary>Calls a method, and throws what it throws.</summary>
    public static T Call<T>(this MethodInfo method, object target, params object?[] arguments) =>
        (T)method.Invoke(target, BindingFlags.DoNotWrapExceptions, null, arguments, null)!;

    /// <summary>The stored subscriptions, as a silo or a client reaches them.</summary>
    public static IStreamPubSub ExplicitPubSubOf(IServiceProvider services) =>
        (IStreamPubSub)Activator.CreateInstance(TypeOf("GrainBasedPubSubRuntime"), services.GetRequiredService<IGrainFactory>())!;

    public static List<object> ItemsOf(object target, string name) => [.. ((IEnumerable)Get(target, name)!).Cast<object>()];

    public static object? Get(object target, string name) =>
        target.GetType().GetMember(name, Members) switch
        {
            [FieldInfo field] => field.GetValue(target),
            [PropertyInfo property] => property.GetValue(target),
            _ => throw new MissingMemberException(target.GetType().Name, name),
        };
}
