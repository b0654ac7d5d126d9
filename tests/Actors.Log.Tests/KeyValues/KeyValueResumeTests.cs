using Actors.Log.KeyValues;
using Actors.Log.Machines;
using Actors.Protocol.Register;

namespace Actors.Log.Tests;

/// <summary>What watches cost the process that serves them.</summary>
public sealed class KeyValueResumeTests
{
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The first attempt may have taken so long that its caller did not learn the reason, and asks again.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_log_is_read_once_to_learn_that_a_version_is_too_old()
    {
        await using (var writer = new KeyValueMap(_registers, options: Maps.Options))
        {
            await writer.TransactAsync(_ => { }, cancellationToken: Token);
            await Eventually.IsAsync("the log is trimmed", async () =>
            {
                for (var i = 0; i < 16; i++)
                    await writer.SetAsync("a", [1], cancellationToken: Token);
                return _registers.FloorOf(new SlotKey("kv", 0)) > 0;
            });
        }
        await using var map = new KeyValueMap(_registers, options: Maps.Options);
        await Assert.ThrowsAsync<KeyValueHistoryException>(ResumeAsync);
        _registers.Fault = RegisterFaults.NoQuorum.When(call => call.Key.Value.Contains("snapshots", StringComparison.Ordinal));
        await Assert.ThrowsAsync<KeyValueHistoryException>(ResumeAsync);

        Task ResumeAsync() => map.WatchAsync("", 1, Token).UntilAsync(_ => false);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_that_leaves_during_a_change_keeps_no_place_among_those_that_wait()
    {
        var (state, _) = KeyValueState.Empty.Upgraded().Apply(new KeyValueCommand("a/1", [1]), rules: 2);
        var history = new KeyValueHistory("kv");
        history.OnLoaded(state);
        var watches = new KeyValueWatches(new KeyValueMachine(_registers, "kv", Maps.Options, TimeProvider.System, null), history, _ =>
            Task.FromResult(new StateAt<KeyValueState>(state, 1))
        );
        using var left = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
        {
            await foreach (var _ in await watches.BeginAsync("a/", left.Token))
                await left.CancelAsync();
        });
        Assert.Equal(1, history.Watch("a/").Signal.Watchers);
    }

    /// <summary>Each of thousands of slow watchers keeps in memory what it has read and not handled.</summary>
    [Fact]
    public void A_watcher_reads_few_large_values_at_once()
    {
        var (history, state) = (new KeyValueHistory("kv"), KeyValueState.Empty.Upgraded());
        history.OnLoaded(state);
        var (place, watch) = (history.Join().Place, history.Watch(""));
        for (var i = 0; i < 10; i++)
        {
            (state, _) = state.Apply(new KeyValueCommand("a", new byte[KeyValueMap.ValueBytesMax]), rules: 2);
            history.OnApplied(state);
        }
        var seen = new List<long>();
        while (seen.Count < 10)
        {
            long[] some = [.. history.Read(watch, 0, ref place, out _).Select(change => change.Version)];
            Assert.InRange(some.Length, 1, 2);
            seen.AddRange(some);
        }
        Assert.Equal([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], seen);
    }
}
