using System.Collections.Concurrent;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>A subscriber that notes what it is told.</summary>
public sealed class Probe : IAsyncObserver<int>, IAsyncBatchObserver<int>
{
    /// <summary>Stands for a report of missing events in <see cref="Heard"/>.</summary>
    public const int Gap = -1;

    private static readonly ConcurrentDictionary<string, Probe> Named = new();

    private readonly ConcurrentQueue<(int Number, StreamSequenceToken? Token)> _heard = new();

    /// <summary>Called before an event is taken.</summary>
    public Func<int, Task> Taking { get; set; } = _ => Task.CompletedTask;

    /// <summary>Called when its grain is activated.</summary>
    public Action Activating { get; set; } = () => { };

    /// <summary>Ends the call that keeps its grain busy.</summary>
    public TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The token with which its grain resumes.</summary>
    public StreamSequenceToken? Checkpoint { get; set; }

    /// <summary>All events and gaps, in order.</summary>
    public IReadOnlyList<int> Heard => [.. _heard.Select(heard => heard.Number)];

    /// <summary>The events in order, once for each token.</summary>
    public IEnumerable<int> Counted => _heard.DistinctBy(heard => heard.Token).Select(heard => heard.Number);

    public ConcurrentQueue<Exception> Errors { get; } = new();

    /// <summary>The probe of a grain. It outlives the activations.</summary>
    public static Probe Of(string grain) => Named.GetOrAdd(grain, _ => new());

    public StreamSequenceToken TokenOf(int number) => _heard.First(heard => heard.Number == number).Token!;

    public Task WaitForAsync(int number) => Eventually.IsAsync($"{number} has come", () => Task.FromResult(Heard.Contains(number)));

    /// <summary>Waits for the last of some numbers, and demands them all in order. Repetitions do not count.</summary>
    public async Task ExpectAsync(params IEnumerable<int> numbers)
    {
        await WaitForAsync(numbers.Last());
        Assert.Equal(numbers, Heard.Distinct());
    }

    public async Task OnNextAsync(int item, StreamSequenceToken? token = null)
    {
        await Taking(item);
        _heard.Enqueue((item, token));
    }

    public async Task OnNextAsync(IList<SequentialItem<int>> items)
    {
        foreach (var item in items)
            await OnNextAsync(item.Item, item.Token);
    }

    public Task OnCompletedAsync() => Task.CompletedTask;

    public Task OnErrorAsync(Exception ex)
    {
        Errors.Enqueue(ex);
        if (ex is QueueCacheMissException)
            _heard.Enqueue((Gap, null));
        return Task.CompletedTask;
    }
}
