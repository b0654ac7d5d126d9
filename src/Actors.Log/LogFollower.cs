using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Log;

/// <summary>
/// Follows what other nodes append: waits for one slot after the other, which costs no message to the acceptors. Now and then it reads two
/// slots, and if both are decided, it has fallen behind and reads on in blocks. If no slot has come for a while, it looks beyond the next
/// slot for a gap. It outlasts failures. While this node appends, the follower pauses, because the driver learns the decisions anyway.
/// </summary>
/// <remarks>If a node relays the slots, that node looks for gaps, and the follower reads only when it is far behind: a read asks each
/// acceptor. It also pauses before each poll that no caller needs: see <see cref="SlotDemand"/>.</remarks>
internal sealed class LogFollower(LogSlots slots, LogDriver driver, LogOptions options, TimeProvider time)
{
    private const int SlotsBetweenLooks = 32;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20),
        PauseMax = TimeSpan.FromMilliseconds(80),
        RelayCheck = TimeSpan.FromSeconds(2),
        GapCheckMax = TimeSpan.FromSeconds(10);

    private TimeSpan _gapCheck = options.GapCheck,
        _pause = Pause;
    private int _block = 1;
    private bool _isLookDue;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested && driver.Broken is null)
        {
            try
            {
                var next = driver.Next;
                // A node that proposes learns what is decided. Waiting for the slot as well would double the messages for nothing.
                if (driver.IsProposing)
                    await Task.Delay(_pause, time, cancellationToken).ConfigureAwait(false);
                else if (driver.SinceOwnMove is var since && since < _pause)
                    await Task.Delay(_pause - since, time, cancellationToken).ConfigureAwait(false);
                else if (_block > 1)
                    await LearnAsync(next, _block, cancellationToken).ConfigureAwait(false);
                // The slots of one answer are applied together. A look between them would take the rest for a backlog.
                else if (await WaitAsync(next, cancellationToken).ConfigureAwait(false) && !slots.HasArrived(next + 1))
                    await LookOrPauseAsync(next, cancellationToken).ConfigureAwait(false);
            }
            catch (Exception) when (!cancellationToken.IsCancellationRequested)
            {
                // The node that was asked is gone or has no quorum. Ask again.
                await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (OperationCanceledException)
            {
                return;
            }
        }
    }

    /// <returns>Whether the wait has brought the slot.</returns>
    private async Task<bool> WaitAsync(long next, CancellationToken cancellationToken)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var decided = slots.WaitAsync(next, over.Token);
        var moved = driver.MovedAsync();
        try
        {
            var first = await Task.WhenAny(decided, moved, Task.Delay(_gapCheck, time, over.Token)).ConfigureAwait(false);
            while (first != decided && first != moved && !over.IsCancellationRequested && slots.IsRelayed(next))
                first = await Task.WhenAny(decided, moved, Task.Delay(RelayCheck, time, over.Token)).ConfigureAwait(false);
            if (first == decided)
            {
                driver.OnDecided(next, await decided.ConfigureAwait(false));
                (_gapCheck, _pause) = (options.GapCheck, Pause);
                _isLookDue |= next % SlotsBetweenLooks == 0;
            }
            // This node has appended before another one did.
            else if (first == moved)
                (_gapCheck, _pause) = (options.GapCheck, 2 * _pause < PauseMax ? 2 * _pause : PauseMax);
            else
                await CheckGapAsync(next, cancellationToken).ConfigureAwait(false);
            return first == decided;
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
            _ = decided.ContinueWith(
                static task => task.Exception,
                CancellationToken.None,
                TaskContinuationOptions.OnlyOnFaulted,
                TaskScheduler.Default
            );
        }
    }

    /// <param name="last">The last slot that has arrived.</param>
    private async Task LookOrPauseAsync(long last, CancellationToken cancellationToken)
    {
        (var looks, _isLookDue) = (_isLookDue, false);
        if (looks && await MayBeBehindAsync(last, cancellationToken).ConfigureAwait(false))
            _block = 2;
        else if (driver.Demand is { } demand && slots.IsRelayed(last + 1) && demand.FindNext() is { } needed)
            await Task.WhenAny(needed, slots.GatherAsync(cancellationToken)).ConfigureAwait(false);
    }

    /// <summary>Whether reading in blocks may pay. A relay brings several slots at once, unless its node has to read them too.</summary>
    private async Task<bool> MayBeBehindAsync(long slot, CancellationToken cancellationToken) =>
        !slots.IsRelayed(slot) || await slots.ReadAsync(slot + SlotsBetweenLooks, cancellationToken).ConfigureAwait(false) is not null;

    /// <summary>A node may have died with a slot under way, after a later slot was decided; or this node was not told
    /// of the next slot.</summary>
    private async Task CheckGapAsync(long next, CancellationToken cancellationToken)
    {
        var learned = await LearnAsync(next, LogReplica.Reach, cancellationToken).ConfigureAwait(false);
        driver.FillGap();
        _gapCheck =
            learned > 0 ? options.GapCheck
            : 2 * _gapCheck < GapCheckMax ? 2 * _gapCheck
            : GapCheckMax;
    }

    /// <summary>Reads some slots. If all of them are decided, there are probably more, and the next block is larger.</summary>
    /// <returns>How many are decided.</returns>
    private async Task<int> LearnAsync(long next, int count, CancellationToken cancellationToken)
    {
        var winners = await slots.ReadAsync(Enumerable.Range(0, count).Select(i => next + i), cancellationToken).ConfigureAwait(false);
        var decided = 0;
        for (var i = 0; i < count; i++)
            if (winners[i] is Proposal winner)
            {
                driver.OnDecided(next + i, winner);
                decided++;
            }
        _block = decided == count ? Math.Min(2 * count, LogSlots.BlockMax) : 1;
        return decided;
    }
}
