using System.Collections;
using System.Reflection;

namespace Actors.ClusterClient.Orleans10;

/// <summary>Tells a call filter how far its call has come. No filter can see that: a grain's own filter comes after all others.</summary>
internal static class IncomingCalls
{
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly Type? Invoker = typeof(IClusterClient).Assembly.GetType("Orleans.Runtime.GrainMethodInvoker");

    private static readonly FieldInfo? Stage = Invoker?.GetField("stage", Private),
        Filters = Invoker?.GetField("filters", Private);

    /// <summary>Whether the grain's method runs or has run. Orleans sets the response also if the method throws. While the method runs, the
    /// call is past the stages of the silo's filters and the grain's. An exception that was never thrown is a filter's refusal.</summary>
    public static bool HasBegun(this IIncomingGrainCallContext call) =>
        call.Response is { Exception: not { StackTrace: null, InnerException: null } }
        || (
            call.GetType() == Invoker
            && Stage?.GetValue(call) is int stage
            && Filters?.GetValue(call) is ICollection filters
            && stage > filters.Count + 1
        );
}
