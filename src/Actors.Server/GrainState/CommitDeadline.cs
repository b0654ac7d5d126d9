using Actors.GrainState.Transactions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.GrainState;

/// <summary>
/// Ends a call of Orleans' two-phase commit at the response timeout, when its caller has given up. Such a call may wait for another one
/// that settles an earlier transaction. But a grain that deactivates takes no more calls, and waits for those that run, so it would hang
/// for two hours. Orleans deactivates grains when another silo leaves, which is just when transactions are unsettled.
/// </summary>
/// <remarks>Orleans treats a <see cref="TimeoutException"/> as an unknown outcome. The next activation settles the transaction from its
/// stored state, as after a crash.</remarks>
internal sealed partial class CommitDeadline(IOptions<SiloMessagingOptions> messaging, ILogger<CommitDeadline> logger)
    : IIncomingGrainCallFilter
{
    private const string Protocol = "Orleans.Transactions.Abstractions";

    /// <summary>Adds the filters of transactions once, if the application has their package. Others need none, which slow each
    /// call.</summary>
    public static void Add(IServiceCollection services)
    {
        if (RefusedPrepares.ManagerType is null)
            return;
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IIncomingGrainCallFilter, CommitDeadline>());
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IIncomingGrainCallFilter, RefusedPrepares>());
    }

    /// <inheritdoc/>
    public Task Invoke(IIncomingGrainCallContext context) =>
        context.InterfaceMethod.DeclaringType?.Namespace == Protocol
            ? InvokeWithinAsync(context, messaging.Value.ResponseTimeout)
            : context.Invoke();

    private async Task InvokeWithinAsync(IIncomingGrainCallContext context, TimeSpan timeout)
    {
        var call = context.Invoke();
        try
        {
            await call.WaitAsync(timeout);
        }
        catch (TimeoutException) when (!call.IsCompleted)
        {
            LogEnded(context.MethodName, context.TargetId, timeout);
            throw;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The call {Method} of a transaction on grain {Grain} has not ended within {Timeout}. Its outcome is unknown."
    )]
    private partial void LogEnded(string method, GrainId grain, TimeSpan timeout);
}
