using System.Text;
using Actors.Log.KeyValues;

namespace Actors.Torture.Maps;

/// <summary>Changes, lists and watches a map at random, and writes down what it sees. Its watches go on where an earlier process with the
/// same history has stopped.</summary>
/// <param name="registers">The cluster.</param>
/// <param name="name">The name of this process in the history.</param>
/// <param name="path">The history.</param>
/// <param name="time">The clock.</param>
internal sealed class MapTorture(IRegisters registers, string name, string path, TimeProvider time)
{
    private const int Writers = 3;

    private static readonly string[] Prefixes = ["", "a/", "b/", "a/1"];
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50),
        WatchTime = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();

    private long Now => (long)(time.GetTimestamp() * (1e9 / time.TimestampFrequency));

    /// <summary>Goes on until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var versions = Read();
        await using var history = new StreamWriter(path, append: true) { AutoFlush = true };
        // The last line may have no end.
        await history.WriteLineAsync();
        await using var map = new KeyValueMap(registers);
        await Task.WhenAll([
            .. Enumerable
                .Range(0, Writers)
                .Select(i => RepeatAsync(token => WriteAsync(map, $"{name}/w{i}", history, token), cancellationToken)),
            RepeatAsync(token => ListAsync(map, history, token), cancellationToken),
            .. Prefixes.Select(prefix => WatchAllAsync(prefix, versions, history, cancellationToken)),
        ]);
    }

    /// <summary>The last version that the watch of each prefix has shown.</summary>
    private Dictionary<string, long> Read()
    {
        var versions = new Dictionary<string, long>();
        if (File.Exists(path))
            foreach (var seen in File.ReadLines(path).Select(MapEvent.Parse))
                if (seen is { Kind: MapEventKind.Watch or MapEventKind.Change, Version: { } version })
                    versions[seen.Prefix] = version;
        return versions;
    }

    private void Add(StreamWriter history, MapEvent seen)
    {
        lock (_lock)
            history.WriteLine(seen.Write());
    }

    /// <summary>Repeats a call, whatever it throws: nodes are killed and cut off.</summary>
    private async Task RepeatAsync(Func<CancellationToken, Task> call, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                await call(cancellationToken);
            }
            catch (Exception)
            {
                // The next attempt goes on.
            }
            await Task.Delay(Pause * Random.Shared.NextDouble(), time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task WriteAsync(KeyValueMap map, string by, StreamWriter history, CancellationToken cancellationToken)
    {
        var began = Now;
        var keys = Enumerable
            .Range(0, Random.Shared.Next(1, 4))
            .Select(_ => $"{"abc"[Random.Shared.Next(3)]}/{Random.Shared.Next(12)}")
            .Distinct()
            .ToList();
        var values = keys.ConvertAll(_ => Random.Shared.Next(5) == 0 ? null : Guid.NewGuid().ToString("N"));
        TimeSpan? expiresAfter = Random.Shared.Next(2) == 0 ? TimeSpan.FromSeconds(Random.Shared.Next(1, 5)) : null;
        var id = await map.NewIdAsync(null, cancellationToken);
        KeyValueTransactionResult result;
        while (true)
            try
            {
                result = await map.TransactAsync(
                    transaction =>
                    {
                        foreach (var (key, value) in keys.Zip(values))
                            _ = value is null
                                ? transaction.Remove(key)
                                : transaction.Set(key, Encoding.UTF8.GetBytes(value), "", expiresAfter);
                    },
                    id,
                    cancellationToken
                );
                break;
            }
            catch (RegisterException) when (!cancellationToken.IsCancellationRequested)
            {
                // Repeated under the same id, it is made once.
                await Task.Delay(Pause, time, cancellationToken);
            }
        var cells = keys.Zip(values, result.Changes)
            .Where(change => change.Second is not null)
            .Select(change => new MapCell(change.First, change.Third.Version, change.Second, KeyValueChangeKind.Set));
        Add(history, new MapEvent(MapEventKind.Write, by, began, Now, result.Version, Cells: [.. cells], ExpiresAfter: expiresAfter));
    }

    private async Task ListAsync(KeyValueMap map, StreamWriter history, CancellationToken cancellationToken)
    {
        var (began, prefix) = (Now, Prefixes[Random.Shared.Next(Prefixes.Length)]);
        var page = await map.ListPageAsync(prefix, limit: int.MaxValue, cancellationToken: cancellationToken);
        Add(history, new MapEvent(MapEventKind.List, $"{name}/list", began, Now, page.Version, prefix, [.. page.Items.Select(Cell)]));
    }

    /// <summary>One watch after another, each on a map object of its own, so that it has to find its place anew.</summary>
    private async Task WatchAllAsync(
        string prefix,
        Dictionary<string, long> versions,
        StreamWriter history,
        CancellationToken cancellationToken
    )
    {
        long? after = versions.TryGetValue(prefix, out var kept) ? kept : 0;
        await RepeatAsync(
            async token =>
            {
                using var over = CancellationTokenSource.CreateLinkedTokenSource(token);
                await using var map = new KeyValueMap(registers);
                try
                {
                    await WatchAsync(map);
                }
                catch (KeyValueHistoryException)
                {
                    after = null;
                }

                async Task WatchAsync(KeyValueMap watched)
                {
                    var by = $"{name}/{prefix}/{Guid.NewGuid():N}";
                    List<MapCell>? present = after is null ? [] : null;
                    if (after is not null)
                        Add(history, new MapEvent(MapEventKind.Watch, by, Now, Now, after, prefix));
                    var hasBegun = false;
                    await foreach (var change in watched.WatchAsync(prefix, after, over.Token))
                    {
                        // On a busy machine, loading the map can take longer than a watch lasts.
                        if (!hasBegun)
                            over.CancelAfter(WatchTime * (0.2 + Random.Shared.NextDouble()));
                        hasBegun = true;
                        if (change.Kind == KeyValueChangeKind.Present)
                        {
                            present!.Add(Cell(new KeyValueEntry(change.Key, change.Item!)));
                            if (change.HasMore)
                                continue;
                            Add(history, new MapEvent(MapEventKind.Watch, by, Now, Now, change.Version, prefix, present));
                        }
                        else
                        {
                            if (present is { Count: 0 })
                                Add(history, new MapEvent(MapEventKind.Watch, by, Now, Now, null, prefix));
                            var cell = new MapCell(change.Key, change.Version, Text(change.Item), change.Kind);
                            Add(history, new MapEvent(MapEventKind.Change, by, Now, Now, change.Version, prefix, [cell]));
                        }
                        (after, present) = (change.Version, null);
                    }
                }
            },
            cancellationToken
        );
    }

    private static MapCell Cell(KeyValueEntry entry) => new(entry.Key, entry.Item.Version, Text(entry.Item));

    private static string? Text(KeyValueItem? item) => item is null ? null : Encoding.UTF8.GetString(item.Value);
}
