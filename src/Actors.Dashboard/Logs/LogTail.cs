using System.Text.Json;
using Actors.Log;
using Actors.Protocol.Log;
using Actors.Runtime;

namespace Actors.Dashboard.Logs;

/// <summary>The latest slots of a log, as it grows. Any thread may look at them.</summary>
/// <typeparam name="T">The entries.</typeparam>
/// <param name="keptMax">How many slots with entries are kept.</param>
/// <param name="time">The clock for pauses.</param>
/// <param name="changed">Called in the context of <see cref="FollowAsync"/>, a few times a second at most.</param>
public sealed class LogTail<T>(int keptMax, TimeProvider time, Action changed)
{
    /// <summary>Each read also reads the slots in which its entries may have been before, so few long reads cost least.</summary>
    private const int EarlierSlots = EntryWindow.DefaultSlots;

    private static readonly TimeSpan ChangeEvery = TimeSpan.FromMilliseconds(100),
        Pause = TimeSpan.FromSeconds(1);

    private bool _changesSoon;

    /// <summary>The newest first.</summary>
    public IReadOnlyList<LogSlot<T>> Slots { get; private set; } = [];

    /// <summary>Whether the log had nothing to show when its end was found.</summary>
    public bool IsEmpty { get; private set; }

    /// <summary>Why no more slots come; null while they may.</summary>
    public string? Problem { get; private set; }

    /// <summary>What to say while the registers do not answer.</summary>
    public Func<RegisterException, string> Words { get; init; } = static exception => exception.Message;

    /// <summary>Reads the slots from one up to another. The last slots may hold only repeated entries, and then earlier slots are shown.
    /// Null if the page shows such slots in another way.</summary>
    internal Func<long, long, CancellationToken, IAsyncEnumerable<LogSlot<T>>>? Read { get; init; }

    /// <summary>Follows the log until it is cancelled.</summary>
    /// <param name="length">Finds its end.</param>
    /// <param name="tail">Its slots from one on.</param>
    /// <param name="cancellationToken">Ends it, without an exception.</param>
    public async Task FollowAsync(
        Func<CancellationToken, Task<long>> length,
        Func<long, CancellationToken, IAsyncEnumerable<LogSlot<T>>> tail,
        CancellationToken cancellationToken
    )
    {
        await Detached.FromCaller();
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                var end = await length(cancellationToken);
                if (Read is not null)
                    Slots = await ReadLatestAsync(Read, end, cancellationToken);
                (IsEmpty, Problem) = (Read is null ? end == 0 : Slots.Count == 0, null);
                changed();
                await foreach (var slot in tail(Read is null ? Math.Max(0, end - keptMax) : end, cancellationToken))
                    Add(slot, cancellationToken);
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                return;
            }
            catch (RegisterException exception)
            {
                Problem = Words(exception);
                changed();
                await Task.Delay(Pause, time, cancellationToken)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            }
            catch (Exception exception) when (exception is LogTrimmedException or JsonException)
            {
                Problem = exception is JsonException ? "This log holds a value that is not a valid entry." : exception.Message;
                changed();
                return;
            }
        }
    }

    private async Task<List<LogSlot<T>>> ReadLatestAsync(
        Func<long, long, CancellationToken, IAsyncEnumerable<LogSlot<T>>> read,
        long end,
        CancellationToken cancellationToken
    )
    {
        List<LogSlot<T>> latest = [];
        try
        {
            for (var count = keptMax; end > 0 && latest.Count < keptMax; (end, count) = (end - count, EarlierSlots))
            {
                var found = read(Math.Max(0, end - count), end, cancellationToken).TakeLast(keptMax - latest.Count);
                latest.AddRange(await found.Reverse().ToListAsync(cancellationToken));
            }
        }
        catch (Exception exception) when (latest.Count > 0 && exception is LogTrimmedException or JsonException)
        {
            // Earlier slots would only have filled the list.
        }
        return latest;
    }

    private void Add(LogSlot<T> slot, CancellationToken cancellationToken)
    {
        // After an outage, the latest slots come again.
        if (Slots is [var newest, ..] && slot.Slot <= newest.Slot)
            return;
        Slots = [slot, .. Slots.Take(keptMax - 1)];
        _ = ChangeSoonAsync(cancellationToken);
    }

    private async Task ChangeSoonAsync(CancellationToken cancellationToken)
    {
        if (_changesSoon)
            return;
        _changesSoon = true;
        await Task.Delay(ChangeEvery, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _changesSoon = false;
        if (!cancellationToken.IsCancellationRequested)
            changed();
    }
}
