using System.Collections.Concurrent;
using Actors.GrainState.Versions;
using Microsoft.Extensions.Options;
using Orleans.CodeGeneration;
using Orleans.Configuration;

namespace Actors.Server.Overload;

/// <summary>
/// Holds a burst of grain calls back in the silo that makes them, in a <see cref="CallLine"/> for each method. The thread pool has no
/// priorities, so probes, lease renewals and the status are quick only while its queue is short.
/// </summary>
internal sealed class PacedCalls(
    StateAdmission states,
    OverloadWatch watch,
    IOptions<SiloMessagingOptions> messaging,
    [OwnClock] TimeProvider time
) : IOutgoingGrainCallFilter
{
    private readonly ConcurrentDictionary<(GrainType Grain, Type Method), CallLine?> _lines = new();

    public Task Invoke(IOutgoingGrainCallContext context) =>
        _lines
            .GetOrAdd(
                (context.TargetId.Type, context.Request.GetType()),
                static (_, call) => call.Self.NewLine(call.context),
                (Self: this, context)
            )
            ?.SendAsync(context)
        ?? context.Invoke();

    /// <summary>Null for the runtime's own calls, the steps of a commit or subscription, and calls whose failure no caller sees.</summary>
    private CallLine? NewLine(IOutgoingGrainCallContext call) =>
        call.TargetId.IsSystemTarget()
        || call.TargetId.IsClient()
        || call.InterfaceName.StartsWith("Orleans.Transactions.", StringComparison.Ordinal)
        || call.InterfaceName.StartsWith("Orleans.Streams.IPubSub", StringComparison.Ordinal)
        || (call.Request is IRequest request && request.Options.HasFlag(InvokeMethodOptions.OneWay))
            ? null
            : new(
                call.TargetId.Type,
                call.Request.GetDefaultResponseTimeout() ?? messaging.Value.ResponseTimeout,
                new(isTick: call.Request.GetInterfaceType() == typeof(IRemindable)),
                states,
                watch.Counts,
                time
            );
}
