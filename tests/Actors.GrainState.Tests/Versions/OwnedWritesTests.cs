using Actors.GrainState.Fences;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.GrainState.Tests;

/// <summary>Which writes are those of a slot's owner.</summary>
public sealed class OwnedWritesTests
{
    private readonly MemoryRegisters _registers = new();
    private readonly List<bool> _owned = [];
    private readonly CartStorage _silo;
    private readonly WrappedRegisters _wrapper;

    public OwnedWritesTests()
    {
        _wrapper = new WrappedRegisters(_registers) { OnKey = key => _owned.Add(key.TakeOwnership(this)) };
        _silo = new CartStorage(_wrapper);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_activation_owns_every_slot_after_its_first_one()
    {
        var (storage, cart) = (_silo.Open(), new GrainState<Cart>());
        await WriteAsync(storage, cart);
        await WriteAsync(storage, cart);
        await WriteAsync(storage, cart, note: new string('x', RegisterValue.MaxBytes));
        await storage.ClearStateAsync("cart", CartStorage.Grain, cart);
        Assert.Equal([false, true, true, true, true, true], _owned);
    }

    [Fact]
    public async Task Neither_a_read_nor_an_ETag_makes_an_owner()
    {
        GrainState<Cart> first = new(),
            next = new();
        await WriteAsync(_silo.Open(), first);
        await WriteAsync(_silo.Open(), new GrainState<Cart> { ETag = first.ETag });
        var storage = _silo.Open();
        await storage.ReadStateAsync("cart", CartStorage.Grain, next);
        await WriteAsync(storage, next);
        Assert.Equal([false, false, false], _owned);
    }

    [Fact]
    public async Task The_write_after_one_that_has_failed_is_not_an_owners()
    {
        var (storage, cart) = (_silo.Open(), new GrainState<Cart>());
        await WriteAsync(storage, cart);
        _registers.Fault = (_, _) => throw new IOException("The connection is lost.");
        await Assert.ThrowsAsync<IOException>(() => WriteAsync(storage, cart));
        _registers.Fault = null;
        await WriteAsync(storage, cart);
        await WriteAsync(storage, cart);
        Assert.Equal([false, true, false, true], _owned);
    }

    [Fact]
    public async Task A_writer_that_loses_a_slot_to_a_part_does_not_own_the_next()
    {
        var (storage, cart) = (_silo.Open(), new GrainState<Cart>());
        await WriteAsync(storage, cart);
        var log = _silo.Logs.StateOf(new GrainStateId(CartStorage.Grain, "cart", "registers")).Name;
        Assert.True(_registers.TryDecide(new SlotKey(log, 1).Key, new Proposal(ProposalId.New(), StateRecord.Part(0, new byte[1]))));
        await WriteAsync(storage, cart);
        Assert.Equal([false, true, false], _owned);
    }

    [Fact]
    public async Task A_fence_makes_its_activation_the_owner_by_its_own_write_of_the_state()
    {
        await WriteAsync(_silo.Open(), new GrainState<Cart>());
        var fence = new ActivationFence(new FenceLog(_silo.Logs.FenceOf(CartStorage.Grain)));
        await fence.OnStart(Token);
        _owned.Clear();
        var (storage, cart) = (_silo.Open(fence: fence), new GrainState<Cart>());
        await storage.ReadStateAsync("cart", CartStorage.Grain, cart);
        await WriteAsync(storage, cart);
        Assert.Equal([false, true], _owned);
    }

    /// <summary>If the answers to its proposals are late, the appender learns of its wins by following the log.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_appender_owns_the_slot_after_its_own_and_not_after_that_of_another(bool isAnswerLate)
    {
        var never = new TaskCompletionSource<Outcome>();
        RegisterFault late = async (_, next) => await next() is var outcome && isAnswerLate ? await never.Task : outcome;
        _registers.Fault = late.When(call => call.Kind == RegisterCallKind.Propose && call.Key == new SlotKey("orders", 0).Key);
        var slots = new LogSlots(_wrapper, "orders");
        await using var driver = await LogDriver.StartAtEndAsync(slots, 4, new LogOptions(), new FakeTimeProvider(), Token);
        await AppendAsync();
        await AppendAsync();
        Assert.True(_registers.TryDecide(slots.Key(2), new Proposal(ProposalId.New(), SlotBatch.Empty.Encode())));
        await driver.CatchUpAsync(3, Token);
        await AppendAsync();
        Assert.Equal([false, true, false], _owned);

        Task AppendAsync() => driver.AppendAsync(new EntryId(Guid.NewGuid(), 0), new byte[1], Token);
    }

    private static Task WriteAsync(WriteOnceGrainStorage storage, GrainState<Cart> cart, string note = "")
    {
        cart.State = new Cart { Note = note };
        return storage.WriteStateAsync("cart", CartStorage.Grain, cart);
    }
}
