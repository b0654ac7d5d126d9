using System.Collections.Concurrent;

namespace Actors.Features.Tests;

/// <summary>What the grains and jobs of the shop have done, on all silos.</summary>
public sealed class Events
{
    private readonly ConcurrentQueue<string> _all = new();

    public Task NoteAsync(string text)
    {
        _all.Enqueue(text);
        return Task.CompletedTask;
    }

    /// <summary>Waits for so many different events with a prefix, and returns all of them in their order.</summary>
    public async Task<List<string>> AwaitAsync(string prefix, int count = 1)
    {
        await Eventually.IsAsync($"the shop notes '{prefix}' {count} times", () => Task.FromResult(Found().Count >= count));
        return Found();

        List<string> Found() => [.. _all.Where(each => each.StartsWith(prefix, StringComparison.Ordinal)).Distinct()];
    }
}
