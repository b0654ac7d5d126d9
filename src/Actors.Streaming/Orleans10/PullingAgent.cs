using System.Collections;
using System.Reflection;
using Actors.Streaming.Failures;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Internal;
using Orleans.Streams;
using static Actors.Streaming.Orleans10.Internals;

namespace Actors.Streaming.Orleans10;

/// <summary>Orleans' agent of a queue, as far as it must be changed so that no stream holds it up. Orleans uses it again when the queue
/// comes back to the silo.</summary>
internal sealed class PullingAgent
{
    /// <summary>The agent cannot end during a pause of its own. <see cref="AgentCalls"/> makes the rest of a longer one.</summary>
    private static readonly TimeSpan OwnPauseMax = TimeSpan.FromSeconds(1);

    private static readonly Type Type = TypeOf("PersistentStreamPullingAgent");

    private static readonly FieldInfo PubSubField = FieldOf(Type, "pubSub"),
        StreamsField = FieldOf(Type, "pubSubCache"),
        BackoffField = FieldOf(Type, "deliveryBackoffProvider");

    private static readonly MethodInfo Add = MethodOf(
            Type,
            "AddSubscriber",
            [typeof(GuidId), typeof(QualifiedStreamId), typeof(GrainId), typeof(string), typeof(CancellationToken)]
        ),
        Remove = MethodOf(Type, "RemoveSubscriber", [typeof(GuidId), typeof(QualifiedStreamId), typeof(CancellationToken)]);

    private readonly IGrainContext _agent;

    private PullingAgent(IGrainContext agent, string provider, EventCache cache, CrashGuard guard)
    {
        (_agent, Provider, Cache, Guard) = (agent, provider, cache, guard);
        (PubSub, Backoff) = ((IStreamPubSub)PubSubField.GetValue(agent)!, (IBackoffProvider)BackoffField.GetValue(agent)!);
        BackoffField.SetValue(agent, new ShortPauses(Backoff));
    }

    public string Provider { get; }

    public GrainId Id => _agent.GrainId;

    /// <summary>That of its present run.</summary>
    public EventCache Cache { get; private set; }

    /// <inheritdoc cref="Cache"/>
    public CrashGuard Guard { get; private set; }

    public required FailureLog Failures { get; init; }

    /// <summary>Orleans' <c>MaxEventDeliveryTime</c>.</summary>
    public required TimeSpan DeliveryMax { get; init; }

    /// <inheritdoc cref="Cache"/>
    public AgentPubSub Lookups => (AgentPubSub)PubSubField.GetValue(_agent)!;

    /// <summary>Orleans' own.</summary>
    public IStreamPubSub PubSub { get; }

    /// <summary>The pauses between attempts, as the application has them.</summary>
    public IBackoffProvider Backoff { get; }

    /// <summary>How often the stored lists of streams are rid of agents that no longer deliver them.</summary>
    public required TimeSpan TidyingPeriod { get; init; }

    /// <summary>Calls that remove it from the producers of a stream. A later run must not overtake them.</summary>
    public Dictionary<StreamId, Task> Leaving { get; } = [];

    /// <summary>Takes over the agent that calls. Orleans asks for a cache in its turn, before it reads.</summary>
    public static PullingAgent TakeOver(IServiceProvider services, string provider, EventCache cache, CrashGuard guard, FailureLog failures)
    {
        var options = services.GetOptionsByName<StreamPullingAgentOptions>(provider);
        var period = TimeSpan.FromSeconds(Math.Clamp(options.StreamInactivityPeriod.TotalSeconds / 10, 0.1, 180));
        var context = services.GetRequiredService<IGrainContextAccessor>().GrainContext!;
        var agent = Of(context)
            ?? new(context, provider, cache, guard)
            {
                TidyingPeriod = period,
                Failures = failures,
                DeliveryMax = options.MaxEventDeliveryTime,
            };
        (agent.Cache, agent.Guard) = (cache, guard);
        context.SetComponent(agent);
        PubSubField.SetValue(context, ActivatorUtilities.CreateInstance<AgentPubSub>(services, agent));
        return agent;
    }

    /// <summary>Null if it is no agent of our queues.</summary>
    public static PullingAgent? Of(IGrainContext? context) => (context as SystemTarget)?.GetComponent<PullingAgent>();

    /// <summary>The part of a pause after a failed call that the agent does not make itself.</summary>
    public TimeSpan RestOfPause(int attempts) => Backoff.Next(attempts - 1) - OwnPauseMax;

    /// <summary>Whether it follows the subscriptions of a stream. Call it in its turn.</summary>
    public bool Knows(QualifiedStreamId stream) => ((IDictionary)StreamsField.GetValue(_agent)!).Contains(stream);

    /// <summary>Has it ask a subscriber where to begin, and deliver to it. It ignores a stream that it does not know. Call it in its
    /// turn.</summary>
    public void AddSubscriber(StreamId stream, FoundSubscription found) =>
        Add.Call<Task>(_agent, GuidId.GetGuidId(found.Id), Qualified(stream), found.Subscriber, found.Filter, CancellationToken.None);

    /// <summary>Call it in its turn.</summary>
    public void RemoveSubscriber(StreamId stream, GuidId id) => Remove.Call<Task>(_agent, id, Qualified(stream), CancellationToken.None);

    public QualifiedStreamId Qualified(StreamId stream) => new(Provider, stream);

    private sealed class ShortPauses(IBackoffProvider backoff) : IBackoffProvider
    {
        public TimeSpan Next(int attempt) => TimeSpan.FromTicks(Math.Min(backoff.Next(attempt).Ticks, OwnPauseMax.Ticks));
    }
}
