using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Log.Tests;

/// <summary>A node that appends for others. Time passes only where a test says so.</summary>
public sealed class LogAppendersTests : IDisposable
{
    private const string Name = "orders";

    private readonly MemoryRegisters _registers = new();
    private readonly FakeTimeProvider _time = new();
    private readonly TaskCompletionSource _gate = new();
    private readonly LogAppenders _node;

    public LogAppendersTests() => _node = new(_registers, _time);

    public void Dispose() => _node.Dispose();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Writers_that_wait_share_a_slot()
    {
        await HoldProposalsAsync();
        var calls = Enumerable.Range(0, 30).Select(writer => _node.AppendAsync(One() with { Writer = writer })).ToList();
        _gate.SetResult();
        var answers = await Task.WhenAll(calls);
        Assert.Equal(2, _registers.Decided.Count);
        Assert.All(answers, answer => Assert.False(answer!.IsAlone));
        Assert.Equal([1, 29], answers[^1]!.Winners.Select(winner => SlotBatch.Decode(winner.Value).Entries.Count));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_writer_is_alone_once_the_others_have_stopped()
    {
        await _node.AppendAsync(One() with { Writer = 1 });
        Assert.False((await _node.AppendAsync(One()))!.IsAlone);
        _time.Advance(LogPeer.WritersLast);
        Assert.True((await _node.AppendAsync(One()))!.IsAlone);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_answer_has_only_the_winners_that_the_writer_wants_and_fits_into_a_frame()
    {
        for (var i = 0; i < 40; i++)
            Assert.Equal((i + 1, 0), Shape(await _node.AppendAsync(One(SlotBatch.BytesMax) with { Skips = true })));
        Assert.Equal((38, 3), Shape(await _node.AppendAsync(One(SlotBatch.BytesMax) with { Next = 38 })));
        Assert.Equal((25, 17), Shape(await _node.AppendAsync(One(SlotBatch.BytesMax))));

        static (long, int) Shape(DecidedSlots? slots) => (slots!.First, slots.Winners.Length);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_wrong_slot_of_a_writer_leaves_no_hole() =>
        Assert.Equal(1, (await _node.AppendAsync(One() with { Next = 500 }))!.End);

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_node_goes_on_at_the_end_of_a_log_that_others_have_extended_and_trimmed()
    {
        await _node.AppendAsync(One());
        for (var slot = 1; slot < 100; slot++)
            _registers.TryDecide(new SlotKey(Name, slot).Key, new Proposal(ProposalId.New(), SlotBatch.Empty.Encode()));
        await _registers.TrimAsync(new SlotKey(Name, 90), default);
        await Assert.ThrowsAsync<UnknownOutcomeException>(() => _node.AppendAsync(One()));
        Assert.Equal(101, (await _node.AppendAsync(One()))!.End);
    }

    [Theory]
    [InlineData("membership/cluster")]
    [InlineData(GrainLogKinds.States + "cart")]
    [InlineData("")]
    public async Task Logs_of_nodes_and_grains_take_no_entries(string log)
    {
        await Assert.ThrowsAsync<ArgumentException>(() => _node.AppendAsync(One() with { Log = log }));
        Assert.Empty(_registers.Decided);
        Assert.Empty(_node.Logs);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_with_too_many_bytes_declines_until_they_are_decided()
    {
        await HoldProposalsAsync();
        const int calls = (int)(LogAppenders.WaitingSizeMax / SlotBatch.BytesMax);
        var waiting = Enumerable.Range(0, calls).Select(i => _node.AppendAsync(One(SlotBatch.BytesMax))).ToList();
        Assert.True(waiting[^1].IsCompleted);
        _gate.SetResult();
        Assert.InRange((await Task.WhenAll(waiting)).Count(answer => answer is null), 1, calls / 10);
        Assert.NotNull(await _node.AppendAsync(One(SlotBatch.BytesMax)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_with_too_many_logs_declines_until_idle_ones_are_closed()
    {
        for (var i = 0; i < LogAppenders.LogsMax; i++)
            await _node.AppendAsync(One() with { Log = $"{i}" });
        Assert.Null(await _node.AppendAsync(One()));
        _time.Advance(LogAppenders.IdleMax / 2);
        Assert.NotNull(await _node.AppendAsync(One() with { Log = "0" }));
        _time.Advance(LogAppenders.IdleMax / 2);
        Assert.Equal(["0"], _node.Logs);
        Assert.NotNull(await _node.AppendAsync(One()));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Entries_whose_writer_has_stopped_waiting_get_no_later_slot()
    {
        await HoldProposalsAsync();
        Task[] calls = [_node.AppendAsync(One()), _node.AppendAsync(One())];
        _time.Advance(LogPeer.CallMax);
        foreach (var call in calls)
            await Assert.ThrowsAsync<TimeoutException>(() => call);
        _registers.TryDecide(new SlotKey(Name, 0).Key, new Proposal(ProposalId.New(), SlotBatch.Empty.Encode()));
        _gate.SetResult();
        var later = One();
        var slots = await _node.AppendAsync(later);
        Assert.Equal(
            later.Entries.Entries[0].Id,
            Assert.Single(slots!.Winners.SelectMany(slot => SlotBatch.Decode(slot.Value).Entries)).Id
        );
    }

    /// <summary>Opens the log, so that calls queue their entries at once.</summary>
    private async Task HoldProposalsAsync()
    {
        await _node.AppendAsync(new(Name, 0, SlotBatch.Empty));
        _registers.Fault = RegisterFaults.DelayUntil(_gate.Task).OfProposals();
    }

    private static ForwardedEntries One(int bytes = 1) =>
        new(Name, 0, new SlotBatch([new LogEntry(new(Guid.NewGuid(), 0), new byte[bytes])]));
}
