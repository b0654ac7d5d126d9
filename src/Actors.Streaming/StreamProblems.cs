using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Timelines;
using Actors.Streaming.Agents;
using Actors.Streaming.Failures;
using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Streaming;

/// <summary>Reports the streams and queues of a provider whose events wait, and the streams that have failures. No text has the message
/// of an exception, which may have anything of the application.</summary>
internal sealed class StreamProblems(StreamAdapterFactory provider, IServiceProvider services) : IProblemSource
{
    /// <summary>More streams of a kind are one problem together.</summary>
    private const int StreamsMax = 50;

    private readonly TimeProvider _time = services.OwnClock();
    private readonly TimeSpan _bound = services.GetOptionsByName<WriteOnceStreamOptions>(provider.Name).DelayedAfter;
    private readonly ConcurrentDictionary<uint, QueueWatch> _watches = new();

    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        var failed = provider.Failures.FindStreamsAsync(cancellationToken);
        var queues = Task.WhenAll(provider.Queues.Select(queue => LookAsync(queue.Number, queue.Here, cancellationToken)));
        await Task.WhenAll(failed, queues).ConfigureAwait(false);
        var delays = provider.Queues.SelectMany(queue => queue.Here is { } here ? StreamDelay.FindAll(here.Cache, _bound) : []);
        return
        [
            .. provider.Queues.Select(queue => DescribeCrashes(queue.Number, queue.Here)).OfType<Finding>(),
            .. (await queues.ConfigureAwait(false)).OfType<Finding>(),
            .. Limit(delays.OrderByDescending(static delay => delay.Age).Select(Describe), "have events that wait"),
            .. Limit((await failed.ConfigureAwait(false)).Select(Describe), "have failures"),
        ];
    }

    private async Task<Finding?> LookAsync(uint number, StreamQueue? here, CancellationToken cancellationToken)
    {
        var age = here?.Cache.Ages.Of(here.Cache.End)
            ?? await _watches
                .GetOrAdd(number, _ => new(provider.SlotsOf($"{number}"), provider.SlotsOf($"{number}/progress"), _time))
                .LookAsync(cancellationToken)
                .ConfigureAwait(false);
        return age < _bound || (services.GetService<DrillGate>() is { } drill && await drill.IsDrillAsync().ConfigureAwait(false))
            ? null
            : new(
                ProblemNames.StreamDelayed,
                $"{provider.Name}, queue {number}",
                $"The queue has not got past an event for {Seconds(age)} s. Any of its streams may wait.",
                "Read the logs of the silos: its agent may be stopped or overloaded.",
                _time.GetUtcNow() - age
            );
    }

    private Finding? DescribeCrashes(uint number, StreamQueue? here)
    {
        if (here?.Guard is not { Record: { IsCareful: true } record, Calm: var calm } || calm >= record.CarefulFor)
            return null;
        var pace = calm.Ticks < 0 ? $"pauses for {Seconds(-calm) + 1} s more" : "delivers one event at a time";
        var accused = record.Suspects is [.., var last] ? $" A silo died while {Describe(last.Call, here.Cache)} ran alone." : "";
        return new(
            ProblemNames.StreamCrashing,
            $"{provider.Name}, queue {number}",
            $"Silos have died repeatedly while the events from sequence number {record.From} on waited, so the queue {pace}.{accused}",
            "Look for a stack overflow or a lack of memory in the output of the silos that died, and correct the subscriber. The queue "
                + "dead-letters an event that keeps killing its silo, and returns to full speed by itself."
        );
    }

    private static string Describe(SubscriberCall call, EventCache cache)
    {
        var work = call.Event is not null ? $"the event with sequence number {call.Position}" : "the activation for an event";
        lock (cache.Lock)
            return
                cache.Places.FirstOrDefault(place => place.Lag.Subscription == call.Subscription && place.Subscriber is not null) is { } of
                ? $"{work} of stream {of.Lag.Stream} in subscriber {of.Subscriber}"
                : $"{work} in subscription {call.Subscription}";
    }

    private Finding Describe(StreamDelay delay)
    {
        var subscriber = delay.Subscriber is { } known ? $"Subscriber {known}" : "A subscriber";
        var (cause, remedy) = delay switch
        {
            { State: HoldState.Impossible } => (
                $"The class '{delay.Subscriber?.Type}' subscribes to the stream, but has no grain for its key.",
                "Correct the key at the producer, or the class. The events are dead-lettered."
            ),
            { State: HoldState.Registering or HoldState.Checking or HoldState.Expected } => (
                $"The stream's subscriptions cannot be looked up{(delay.Exception is null ? "" : $": {delay.Exception}")}.",
                "Bring the grain storage of the subscriptions back, usually PubSubStore. The log of this silo has the exception."
            ),
            { Exception: { } exception } => (
                $"{subscriber} fails with {exception}.",
                "Correct the subscriber. The log of this silo has the exception."
            ),
            _ => ($"{subscriber} is slow, or does not answer.", "Make the subscriber faster, or spread the events over more streams."),
        };
        var detail = $"An event has waited for {Seconds(delay.Age)} s. {cause}";
        return new(ProblemNames.StreamDelayed, $"{provider.Name}/{delay.Stream}", detail, remedy, _time.GetUtcNow() - delay.Age);
    }

    private Finding Describe(FailedStream failed) =>
        new(
            ProblemNames.StreamFailures,
            $"{provider.Name}/{failed.Stream}",
            failed.Count == 1
                ? "The stream has 1 dead letter: a subscriber did not process an event."
                : $"The stream has {failed.Count} dead letters.",
            "'actors stream failures' shows the causes. Correct them, and resend the events, or drop them with 'remove' in place of "
                + $"'resend': actors stream resend {ShellText.Join(provider.Name, "--stream", $"{failed.Stream}")}",
            failed.Since
        );

    private static long Seconds(TimeSpan age) => (long)age.TotalSeconds;

    private IEnumerable<Finding> Limit(IEnumerable<Finding> findings, string what)
    {
        List<Finding> all = [.. findings];
        return all.Count <= StreamsMax
            ? all
            :
            [
                .. all[..StreamsMax],
                all[StreamsMax] with
                {
                    Subject = provider.Name,
                    Detail = $"{all.Count - StreamsMax} more streams {what}.",
                },
            ];
    }
}
