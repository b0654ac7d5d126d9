using System.Collections.Concurrent;
using Actors.Protocol.Register;
using Actors.Protocol.Scheduling;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Scheduling.Tests;

/// <summary>What a node does around a job: nothing of it repeats work that is done, or keeps the job from running.</summary>
public sealed class JobTests : IAsyncDisposable
{
    private const string Daily = "0 18 * * *";

    private static readonly TimeSpan UntilDue = TimeSpan.FromHours(6);

    private readonly ScheduledNodes _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_job_is_disposed_and_stays_done_if_that_fails()
    {
        var disposed = 0;
        _nodes.Disposal = () => throw new InvalidOperationException($"{Interlocked.Increment(ref disposed)}");
        await _nodes.StartAsync(Daily, o => o.Attempts = 1);
        await _nodes.UntilKnownAsync(Daily);
        _nodes.Move(UntilDue);
        var status = await _nodes.UntilAsync("it has a result", status =>
            status.Occurrences is [{ State: OccurrenceState.Done or OccurrenceState.Failed }]
        );
        Assert.Equal((OccurrenceState.Done, 1), (status.Occurrences[0].State, disposed));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Other_nodes_do_not_ask_for_the_lock_of_an_attempt_that_outlasts_its_lease()
    {
        var (ends, asking, following) = (new TaskCompletionSource(), new ConcurrentBag<string>(), new ConcurrentBag<string>());
        _nodes.Work = (_, _, _) => ends.Task;
        await _nodes.StartAsync(Daily);
        await _nodes.UntilKnownAsync(Daily);
        foreach (var (node, registers) in _nodes.Registers)
            registers.Fault = (call, next) =>
            {
                if (SlotKey.TryParse(call.Key, out var slot) && slot.Log == "schedules/shop/locks")
                    if (call.Kind == RegisterCallKind.Propose)
                        asking.Add(node);
                    else if (call.Kind == RegisterCallKind.Wait && slot.Slot > 0)
                        following.Add(node);
                return next();
            };
        _nodes.Move(UntilDue);
        await _nodes.UntilBegunAsync(1);
        var runner = _nodes.Begun.Single().Node;
        var other = _nodes.Clocks.Keys.First(node => node != runner);
        await Eventually.IsAsync("another node watches the lock", () =>
        {
            if (!following.Contains(other))
                _nodes.Move(TimeSpan.FromMinutes(30), other);
            return Task.FromResult(following.Contains(other));
        });
        Assert.DoesNotContain(other, asking);
        ends.SetResult();
        await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done, Attempts: 1 }]);
    }

    /// <summary>Its disk may be full.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_log_that_fails_stops_no_job()
    {
        _nodes.Log = new Lines(_ => throw new IOException("No space left on device"));
        await _nodes.StartAsync(Daily, o => (o.Attempts, o.RetryDelay) = (1, TimeSpan.Zero));
        await _nodes.UntilKnownAsync(Daily);
        _nodes.Move(UntilDue);
        await _nodes.UntilAsync("it is done", status => status.Occurrences is [{ State: OccurrenceState.Done }]);
        Assert.Single(_nodes.Begun);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_that_stops_while_its_attempt_begins_leaves_it_to_another_one()
    {
        await _nodes.StartAsync(Daily, o => o.Attempts = 1);
        await _nodes.UntilKnownAsync(Daily);
        var (goesOn, slow) = (new TaskCompletionSource(), (string?)null);
        foreach (var (node, registers) in _nodes.Registers)
            registers.Fault = async (call, next) =>
            {
                var answer = await next();
                if (call.Proposal?.Value.Bytes.Span.IndexOf("\"begins\""u8) >= 0)
                    Interlocked.CompareExchange(ref slow, node, null);
                // It has begun, and the node does not learn of it yet.
                if (Volatile.Read(ref slow) == node)
                    await goesOn.Task;
                return answer;
            };
        _nodes.Move(UntilDue);
        await Eventually.IsAsync("an attempt begins", () => Task.FromResult(Volatile.Read(ref slow) is not null));
        var stop = _nodes.StopAsync(slow!);
        goesOn.SetResult();
        await stop;
        var other = _nodes.Clocks.Keys.First(node => node != slow);
        var status = await _nodes.UntilAsync(
            "it has a result",
            status => status.Occurrences is [{ State: OccurrenceState.Done or OccurrenceState.Failed }],
            other
        );
        Assert.Equal((OccurrenceState.Done, 1), (status.Occurrences[0].State, _nodes.Begun.Count));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_schedule_that_too_few_nodes_have_is_reported()
    {
        var lines = new ConcurrentQueue<string>();
        _nodes.Log = new Lines(lines.Enqueue);
        await _nodes.StartAsync(Daily, null, "n2");
        await _nodes.UntilKnownAsync(Daily, nodes: 1);
        await Eventually.IsAsync("the log says so", () =>
        {
            _nodes.Move(TimeSpan.FromSeconds(10));
            return Task.FromResult(lines.Any(line => line.Contains($"'{Daily} UTC': 1 of 3 silos", StringComparison.Ordinal)));
        });
    }

    private sealed class Lines(Action<string> add) : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) =>
            categoryName.StartsWith("Actors.Scheduling", StringComparison.Ordinal) ? this : NullLogger.Instance;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => add(formatter(state, exception));

        public void Dispose() { }
    }
}
