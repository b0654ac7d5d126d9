using System.Collections.Concurrent;

namespace Actors.Infrastructure;

/// <summary>The grain calls that these packages make for themselves. The application's call filters may refuse them.</summary>
internal static class SystemCalls
{
    public const string Remedy =
        "Begin each such filter with this line: if (context.IsWriteOnceSystemCall()) { await context.Invoke(); return; }";

    private const string Mark = "actors.system";

    private static readonly ConcurrentDictionary<Type, bool> Internal = new();

    public static bool Include(IGrainCallContext context) =>
        context.Request.GetInterfaceType() is var called
        && (IsInternal(called) || (called == typeof(IWriteOnceGrain) && RequestContext.Get(Mark) is true));

    /// <summary>Whether a grain interface is one that only these packages can call.</summary>
    public static bool IsInternal(Type grain) =>
        grain.IsNotPublic
        && Internal.GetOrAdd(grain, static type =>
            type.Assembly.GetName().Name is "Actors.ClusterClient" or "Actors.Server" or "Actors.Streaming"
        );

    /// <summary>Calls a grain that applications call too, so that filters can tell the two callers apart.</summary>
    public static async Task<T> CallAsync<T>(IWriteOnceGrain grain, Func<IWriteOnceGrain, Task<T>> call)
    {
        RequestContext.Set(Mark, true);
        return await call(grain).ConfigureAwait(false);
    }

    /// <summary>Whether the failure comes neither from the transport nor from these packages. If the called method cannot fail, a
    /// filter has then refused the call.</summary>
    public static bool MayBeRefusal(Exception failure) =>
        failure switch
        {
            TimeoutException or OperationCanceledException or ObjectDisposedException or RegisterException => false,
            OrleansException when failure.GetType() != typeof(OrleansException) => !IsOfOrleans(failure.GetType().Assembly.GetName().Name),
            // Orleans throws these while it knows no silo with the grain's class.
            OrleansException or ArgumentException => !IsOfOrleans(failure.Source),
            _ => true,
        };

    /// <summary>The message of a failed call, with the remedy if a filter may be the cause.</summary>
    public static string Explain(Exception failure) =>
        MayBeRefusal(failure)
            ? $"{failure.Message.TrimEnd('.')}. A grain call filter in this process or on a node may have refused the call. {Remedy}"
            : failure.Message;

    private static bool IsOfOrleans(string? assembly) => assembly is "Orleans.Core" or "Orleans.Core.Abstractions" or "Orleans.Runtime";
}
