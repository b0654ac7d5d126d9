using Actors.Streaming.Failures;
using Actors.Streaming.Queues;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Tells an agent, in the exception of a delivery, how many events of the batch the subscriber has accepted before. If those were
/// dead-lettered too, the subscriber would get them again under new tokens.</summary>
internal sealed class AcceptedEvents : IIncomingGrainCallFilter
{
    private const string RefusedKey = "actors.refused-event",
        ClassKey = "actors.exception-class",
        TextKey = "actors.exception-text";

    /// <summary>Before the application's filters, so that they see the subscriber's own exception.</summary>
    public static void Add(IServiceCollection services)
    {
        if (!services.Any(static service => !service.IsKeyedService && service.ImplementationType == typeof(AcceptedEvents)))
            services.Insert(0, ServiceDescriptor.Singleton<IIncomingGrainCallFilter, AcceptedEvents>());
    }

    /// <summary>Adds what the exception of a delivery tells to the trouble that it has caused.</summary>
    public static Trouble AddTo(Trouble trouble, Exception exception) =>
        trouble with
        {
            Class = exception.Data[ClassKey] as string ?? trouble.Class,
            Exception = exception.Data[TextKey] as string ?? trouble.Exception,
            Refused = new[] { trouble.Refused, exception.Data[RefusedKey] as StreamSequenceToken }.Max(),
        };

    /// <summary>For an agent that has delivered the earlier events of the batch singly.</summary>
    public static void NoteRefused(Exception exception, StreamSequenceToken refused) => exception.Data[RefusedKey] = refused;

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.MethodName == AgentCalls.Deliver
        && context.Request.GetArgumentCount() > 2
        && context.Request.GetArgument(2) is EventBatch { Count: > 1 } events
            ? WatchAsync(context, new(events))
            : context.Invoke();

    private static async Task WatchAsync(IIncomingGrainCallContext context, Watched events)
    {
        context.Request.SetArgument(2, events);
        try
        {
            await context.Invoke().ConfigureAwait(true);
        }
        catch (InconsistentStateException conflict) when (events.Offered is { } refused)
        {
            // Orleans deactivates the grain only if it sees this very exception.
            conflict.Data[RefusedKey] = refused;
            throw;
        }
        catch (Exception exception) when (events.Offered is { } refused)
        {
            // As texts, because Orleans cannot send every exception of an application to another process.
            throw new OrleansException($"The subscriber has failed at event {refused}: {exception}")
            {
                Data =
                {
                    [RefusedKey] = refused,
                    [ClassKey] = exception.GetType().Name,
                    [TextKey] = FailureCause.TextOf(exception),
                },
            };
        }
    }

    /// <summary>Orleans takes the next event when the subscriber has accepted one. For an observer of batches, it takes all at
    /// once.</summary>
    private sealed class Watched(EventBatch events) : IBatchContainer
    {
        /// <summary>The event that Orleans has taken, until it asks for the next one.</summary>
        public StreamSequenceToken? Offered { get; private set; }

        public StreamId StreamId => events.StreamId;

        public StreamSequenceToken SequenceToken => events.SequenceToken;

        public bool ImportRequestContext() => events.ImportRequestContext();

        public IEnumerable<Tuple<T, StreamSequenceToken>> GetEvents<T>()
        {
            foreach (var each in events.GetEvents<T>())
            {
                Offered = each.Item2;
                yield return each;
                Offered = null;
            }
        }
    }
}
