using Actors;
using Actors.Infrastructure;

namespace Orleans;

/// <summary>Lets the application's grain call filters recognize the calls of Actors.</summary>
public static class WriteOnceGrainCallContextExtensions
{
    /// <summary>
    /// Whether Actors makes this call for its own work, between silos or from a client to the nodes. Such a call has no tenant or user in
    /// its <see cref="RequestContext"/>, and a filter that demands one must let it pass:
    /// <code>
    /// if (context.IsWriteOnceSystemCall()) { await context.Invoke(); return; }
    /// </code>
    /// </summary>
    /// <remarks>Returns false for the application's own calls to <see cref="IWriteOnceGrain"/>, <see cref="IProposerGrain"/> and
    /// <see cref="IAcceptorGrain"/>, and for all calls to Orleans' interfaces. The result does not authenticate the caller.</remarks>
    /// <param name="context">The call, in an incoming or outgoing filter of a silo or client.</param>
    public static bool IsWriteOnceSystemCall(this IGrainCallContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return SystemCalls.Include(context);
    }
}
