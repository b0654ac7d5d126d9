using System.Collections.Concurrent;
using Orleans.Streams;
using Orleans.Streams.Core;

namespace Actors.Bench.Streams;

/// <param name="Producer">Who has sent it.</param>
/// <param name="Number">Of the producer.</param>
/// <param name="Bytes">The size that is measured.</param>
[GenerateSerializer]
public sealed record SentEvent(int Producer, long Number, byte[] Bytes);

/// <summary>Tells a producer of this process that its event has come.</summary>
[ImplicitStreamSubscription(Receiver.Space)]
public sealed class Receiver : Grain, IGrainWithStringKey, IAsyncObserver<SentEvent>, IStreamSubscriptionObserver
{
    internal const string Space = "measured";

    private static readonly ConcurrentDictionary<(int, long), TaskCompletionSource> s_expected = new();

    /// <summary>What all receivers of this process do before they take an event; null for nothing.</summary>
    internal static Func<SentEvent, Task>? Work { get; set; }

    /// <summary>Completes when the event has come. Call it before the event is sent.</summary>
    internal static Task ExpectAsync(int producer, long number) =>
        (s_expected[(producer, number)] = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <inheritdoc/>
    public Task OnSubscribed(IStreamSubscriptionHandleFactory handleFactory) => handleFactory.Create<SentEvent>().ResumeAsync(this);

    /// <inheritdoc/>
    public async Task OnNextAsync(SentEvent item, StreamSequenceToken? token = null)
    {
        if (Work is { } work)
            await work(item);
        if (s_expected.TryRemove((item.Producer, item.Number), out var expected))
            expected.SetResult();
    }

    /// <inheritdoc/>
    public Task OnErrorAsync(Exception ex) => Task.CompletedTask;
}
