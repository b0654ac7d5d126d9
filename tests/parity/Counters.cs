using System.Collections.Concurrent;

namespace Parity;

/// <summary>Counts events of this process by name. Scenarios and grains wait for counts instead of times.</summary>
internal static class Counters
{
    private static readonly ConcurrentDictionary<string, int> Counts = new();
    private static readonly ConcurrentDictionary<(string Name, int Count), TaskCompletionSource> Waits = new();

    public static int Of(string name) => Counts.GetValueOrDefault(name);

    public static void Add(string name) => WaitFor(name, Counts.AddOrUpdate(name, 1, (_, count) => count + 1)).SetResult();

    public static Task ReachedAsync(string name, int count = 1) => WaitFor(name, count).Task;

    /// <summary>A barrier. It never opens if one of the parties is held until another one ends.</summary>
    public static Task MeetAsync(string name, int parties)
    {
        Add(name);
        return ReachedAsync(name, parties);
    }

    /// <summary>Some counts that are still awaited.</summary>
    public static string Report() =>
        string.Join(
            '\n',
            Waits
                .Where(wait => !wait.Value.Task.IsCompleted)
                .Take(20)
                .Select(wait => $"{wait.Key.Name}: {Of(wait.Key.Name)} of {wait.Key.Count}")
        );

    private static TaskCompletionSource WaitFor(string name, int count) =>
        Waits.GetOrAdd((name, count), _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
}
