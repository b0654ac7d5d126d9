using Actors.Streaming.Failures;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// Watches the calls of our agents to subscribers. It notes their exceptions, and ends the wait for them when the agent ends: until then,
/// the silo would take no other queue, and would not stop.
/// </summary>
/// <param name="classes">A call waits for a class that has just left.</param>
internal sealed class AgentCalls(
    IServiceProvider services,
    SubscriberClasses classes,
    [OwnClock] TimeProvider time,
    ILogger<AgentCalls> logger
) : IOutgoingGrainCallFilter
{
    public const string Deliver = "DeliverBatch";

    private const string Ask = "GetSequenceToken",
        Tell = "ErrorInStream";

    private static readonly GrainType Rendezvous = GrainType.Create("pubsubrendezvous");

    private readonly SubscriberPlacement _placement = new(services, time);

    public CallTurns Turns { get; } = new(time);

    /// <summary>It needs the call filters, so it is looked up later.</summary>
    public IClusterMembershipService Membership => field ??= services.GetRequiredService<IClusterMembershipService>();

    public ILogger Logger => logger;

    public Task SendAsync(IOutgoingGrainCallContext context, string provider) => _placement.InvokeAsync(context, provider, mayMove: true);

    public Task Invoke(IOutgoingGrainCallContext context) =>
        context.TargetId.Type == Rendezvous ? _placement.InvokeAsync(context, $"{context.TargetId.Key}".Split('/')[0], mayMove: false)
        : PullingAgent.Of(context.SourceContext) is { } agent && context.MethodName is Deliver or Ask or Tell ? WatchAsync(context, agent)
        : context.Invoke();

    private async Task WatchAsync(IOutgoingGrainCallContext context, PullingAgent agent)
    {
        var (cache, subscription) = (agent.Cache, ((GuidId)context.Request.GetArgument(0)!).Guid);
        try
        {
            cache.Ended.ThrowIfCancellationRequested();
            await classes.WaitForAsync(context.TargetId, cache.Ended).ConfigureAwait(true);
            // The subscription of a client ends with its process, and Orleans does not repeat the report of an error.
            if (context.TargetId.IsClient() || context.MethodName == Tell)
                await SendAsync(context, agent.Provider).WaitAsync(cache.Ended).ConfigureAwait(false);
            else
                await new GuardedCall(context, agent, this, time).RunAsync().ConfigureAwait(false);
            // Otherwise the subscriber has not taken the events, but asks for others.
            if (context.MethodName == Deliver && context.Result is null)
                cache.Troubles.Forget(subscription, context.TargetId);
        }
        catch (Exception exception) when (context.MethodName != Tell && !cache.Ended.IsCancellationRequested)
        {
            var rest = agent.RestOfPause(cache.Troubles.OnFailed(subscription, context.TargetId, exception).Attempts);
            if (rest > TimeSpan.Zero && exception is not ClientNotAvailableException)
                await Task.Delay(rest, time, cache.Ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!cache.Ended.IsCancellationRequested)
                throw;
            Abandon(context);
        }
        catch (Exception) when (cache.Ended.IsCancellationRequested)
        {
            Abandon(context);
        }
    }

    /// <summary>The progress was taken when the agent began to end, so the next agent delivers the events. After an exception, this one
    /// would tell the subscriber that they have failed.</summary>
    private static void Abandon(IOutgoingGrainCallContext context) => context.Result = null;
}
