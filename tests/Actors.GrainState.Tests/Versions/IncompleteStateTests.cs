using Actors.GrainState.Versions;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.GrainState.Tests;

/// <summary>A majority of the nodes is lost, and with it some slots of a grain's state.</summary>
public sealed class IncompleteStateTests
{
    private readonly MemoryRegisters _registers = new();

    /// <summary>Slot 0 has a small state, 1 to 4 the parts of a large one, 5 its version, and 6 a part of a write that did not
    /// end.</summary>
    [Theory]
    [InlineData(new int[0], 200_000)]
    [InlineData(new[] { 6 }, 200_000)]
    [InlineData(new[] { 0 }, 200_000)]
    [InlineData(new[] { 1 }, 5)]
    [InlineData(new[] { 4 }, 5)]
    [InlineData(new[] { 5 }, 5)]
    [InlineData(new[] { 5, 6 }, 5)]
    [InlineData(new[] { 0, 4 }, 0)]
    [InlineData(new[] { 0, 5 }, 0)]
    public async Task The_last_whole_version_counts_and_the_grain_can_write(int[] lost, int expected)
    {
        var cart = await ReadAsync(_registers);
        await WriteAsync(_registers, cart, 5);
        await WriteAsync(_registers, cart, 200_000);
        var part = new Proposal(ProposalId.New(), StateRecord.Part(5, new byte[10]));
        var slots = _registers.Decided.OrderBy(register => register.Key).ToList();
        slots.Add(new(new SlotKey("grains/registers/cart/cart%2F17", slots.Count).Key, part));
        Assert.Equal(7, slots.Count);

        var (closed, states, left) = (new LostSlots(_ => 0), new IncompleteStateFilter(), new MemoryRegisters());
        foreach (var slot in slots.Where((_, index) => !lost.Contains(index)))
        // One call each: a log goes on in the next page.
        foreach (var (key, state) in states.Take(closed.Close([new(slot.Key, AcceptorState.Initial with { Chosen = slot.Value })])))
            Assert.True(left.TryDecide(key, state.Chosen!));

        var after = await ReadAsync(left);
        Assert.Equal((expected > 0, expected), (after.RecordExists, after.State!.Note.Length));
        await WriteAsync(left, after, 7);
        Assert.Equal(7, (await ReadAsync(left)).State!.Note.Length);
    }

    private static async Task<GrainState<Cart>> ReadAsync(MemoryRegisters registers)
    {
        var cart = new GrainState<Cart>();
        await new CartStorage(registers).Open().ReadStateAsync("cart", CartStorage.Grain, cart);
        return cart;
    }

    private static Task WriteAsync(MemoryRegisters registers, GrainState<Cart> cart, int size)
    {
        cart.State = new Cart { Note = new string('x', size) };
        return new CartStorage(registers).Open().WriteStateAsync("cart", CartStorage.Grain, cart);
    }
}
