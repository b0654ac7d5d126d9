using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Log.Tests;

public sealed class LogDriverTests
{
    private const string Log = "orders";
    private const int Slots = 10,
        Window = 4;

    /// <summary>After a slot of several entries, the next entry waits a moment for the others.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_entry_does_not_wait_for_callers_that_never_come_back_although_the_clock_stands_still()
    {
        for (var attempt = 0; attempt < 20; attempt++)
        {
            var (registers, gate) = (new MemoryRegisters(), new TaskCompletionSource());
            var slots = new LogSlots(registers, Log);
            await using var driver = await LogDriver.StartAtEndAsync(slots, Window, new LogOptions(), new FakeTimeProvider(), default);
            registers.Fault = RegisterFaults.DelayUntil(gate.Task).OfProposals();
            Task[] first = [AppendAsync(), AppendAsync(), AppendAsync()];
            gate.SetResult();
            await Task.WhenAll(first);

            Assert.Equal(2, (await AppendAsync()).FirstSlot);

            Task<AppliedEntry> AppendAsync() => driver.AppendAsync(new EntryId(Guid.NewGuid(), 0), new byte[1], default);
        }
    }

    [Theory]
    [InlineData("streams/shop/events/0", nameof(LogRole.Producer), true)]
    [InlineData("streams/shop/events/0", nameof(LogRole.Appender), true)]
    [InlineData("streams/shop/events/0", nameof(LogRole.Replica), false)]
    [InlineData(Log, nameof(LogRole.Appender), false)]
    public void Only_the_slots_of_a_queue_that_another_silo_delivers_are_awaited(string log, string role, bool isAwaited)
    {
        var proposals = new OwnProposals(log, Enum.Parse<LogRole>(role));
        var key = proposals.Add(new SlotProposal(0, SlotBatch.Empty), new Proposal(ProposalId.New(), SlotBatch.Empty.Encode()));
        Assert.Equal(isAwaited, key.IsAwaited);
    }

    /// <summary>Whatever the driver reads next, the log may just have been trimmed.</summary>
    [Fact]
    public async Task A_log_may_be_trimmed_while_its_driver_starts()
    {
        var reads = int.MaxValue;
        for (var trimAt = 1; trimAt <= reads; trimAt++)
        {
            reads = 0;
            var registers = new MemoryRegisters();
            for (var slot = 0; slot < Slots; slot++)
                registers.TryDecide(new SlotKey(Log, slot).Key, new Proposal(ProposalId.New(), SlotBatch.Empty.Encode()));
            var node = registers.Connect();
            node.Fault = async (call, next) =>
            {
                if (call.Kind == RegisterCallKind.Read && Interlocked.Increment(ref reads) == trimAt)
                    await registers.TrimAsync(new SlotKey(Log, Slots - 1), default);
                return await next();
            };
            await using var driver = await LogDriver.StartAtEndAsync(
                new LogSlots(node, Log),
                Window,
                new LogOptions(),
                TimeProvider.System,
                TestContext.Current.CancellationToken
            );
            Assert.Equal(Slots, driver.Next);
        }
    }
}
