using Actors.Dashboard.Logs;
using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.Dashboard.Tests;

public sealed class LogTailTests
{
    private const int Kept = 3;

    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>A process that has restarted appends entries again, and their slots show nothing.</summary>
    [Theory]
    [InlineData(5, 2, new long[] { 4, 3, 2 })]
    [InlineData(5, 20, new long[] { 4, 3, 2 })]
    [InlineData(1, 20, new long[] { 0 })]
    [InlineData(0, 20, new long[0])]
    public async Task The_latest_entries_are_found_behind_slots_without_any(int entries, int blanks, long[] shown)
    {
        await using var log = _registers.Log<int>("history");
        for (var entry = 0; entry < entries; entry++)
            await log.AppendAsync(entry, Token);
        for (var slot = entries; slot < entries + blanks; slot++)
            _registers.TryDecide(new SlotKey("history", slot).Key, new(ProposalId.New(), new RegisterValue(new byte[] { 1 }, "")));
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var tail = new LogTail<int>(Kept, TimeProvider.System, ended.Cancel) { Read = log.ReadAsync };
        await tail.FollowAsync(log.LengthAsync, log.TailAsync, ended.Token);
        Assert.Equal(shown, tail.Slots.Select(slot => slot.Slot));
        Assert.Equal(entries == 0, tail.IsEmpty);
    }

    [Fact]
    public async Task A_slot_is_shown_once_after_an_outage()
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var (tail, attempts) = (new LogTail<int>(Kept, TimeProvider.System, () => { }), 0);
        await tail.FollowAsync(_ => Task.FromResult(1L), (_, _) => TailAsync(), ended.Token);
        Assert.Single(tail.Slots);

        async IAsyncEnumerable<LogSlot<int>> TailAsync()
        {
            yield return new(0, [7]);
            if (++attempts == 1)
                throw new NoQuorumException("Too few nodes answer.");
            await ended.CancelAsync();
        }
    }
}
