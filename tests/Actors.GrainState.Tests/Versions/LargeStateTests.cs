using System.Text;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>States that do not fit into a register, and what a storage reads and refuses.</summary>
public sealed class LargeStateTests
{
    private const int MiB = 1024 * 1024;
    private const string StateType = "application/vnd.actors.grain-state";

    private readonly MemoryRegisters _registers = new();
    private readonly WriteOnceGrainStorage _storage;

    public LargeStateTests() => _storage = new CartStorage(_registers).Open();

    [Theory]
    [InlineData(64 * 1024 - 20)]
    [InlineData(64 * 1024)]
    [InlineData(MiB - 100)]
    public async Task A_state_of_any_size_is_read_as_it_was_written(int size)
    {
        var cart = await ReadAsync();
        foreach (var letter in "abc")
        {
            await WriteAsync(cart, new string(letter, size));
            Assert.Equal((cart.ETag, new string(letter, size)), ((await ReadAsync()).ETag, (await ReadAsync()).State!.Note));
            await WriteAsync(cart, "small again");
            Assert.Equal("small again", (await ReadAsync()).State!.Note);
        }
    }

    [Fact]
    public async Task The_greatest_state_is_written_and_a_greater_one_is_refused()
    {
        var storage = new CartStorage(_registers).Open(stateBytesMax: StateLog.StateBytesMax);
        var cart = new GrainState<Cart>(new Cart { Note = new string('x', 16 * MiB - 100) });
        await storage.WriteStateAsync("cart", CartStorage.Grain, cart);
        var read = new GrainState<Cart>();
        // The limit is one for writes.
        await _storage.ReadStateAsync("cart", CartStorage.Grain, read);
        Assert.Equal(cart.State!.Note, read.State!.Note);
        cart.State.Note += new string('x', 100);
        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => storage.WriteStateAsync("cart", CartStorage.Grain, cart));
        Assert.Contains("takes at most 16777216", refusal.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Parts_are_forgotten_with_their_version()
    {
        var cart = await ReadAsync();
        for (var i = 0; i < 5; i++)
            await WriteAsync(cart, new string('x', MiB / 2));
        await Eventually.IsAsync(() => _registers.Decided.Count <= 10);
        Assert.Equal(MiB / 2, (await ReadAsync()).State!.Note.Length);
        for (var i = 0; i < 16; i++)
            await WriteAsync(cart, "small");
        await Eventually.IsAsync(() => _registers.Decided.Count <= 16);
    }

    [Fact]
    public async Task A_write_that_ends_among_its_parts_changes_nothing()
    {
        var cart = await ReadAsync();
        await WriteAsync(cart, "first");
        var (late, other) = (await ReadAsync(), await ReadAsync());
        var left = 5;
        RegisterFault dies = (_, _) => throw new InvalidOperationException("The silo is gone.");
        _registers.Fault = dies.When(call => call.Kind == RegisterCallKind.Propose && left-- == 0);
        await Assert.ThrowsAsync<InvalidOperationException>(() => WriteAsync(late, new string('x', MiB / 2)));
        Assert.Equal(("first", cart.ETag), ((await ReadAsync()).State!.Note, (await ReadAsync()).ETag));
        // Parts are no versions, so they refuse no other writer.
        await WriteAsync(other, "second");
        Assert.Equal("second", (await ReadAsync()).State!.Note);
        await Assert.ThrowsAsync<InconsistentStateException>(() => WriteAsync(late, new string('x', MiB / 2)));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_clear_removes_the_parts_of_a_first_write_that_was_not_finished()
    {
        var left = 2;
        RegisterFault dies = (_, _) => throw new InvalidOperationException("The silo is gone.");
        _registers.Fault = dies.When(call => call.Kind == RegisterCallKind.Propose && left-- == 0);
        await Assert.ThrowsAsync<InvalidOperationException>(async () => await WriteAsync(await ReadAsync(), new string('x', MiB / 2)));

        await _storage.ClearStateAsync("cart", CartStorage.Grain, await ReadAsync());

        Assert.Contains(_registers.Decided.Values, record => record.Value == StateRecord.Cleared);
        await Eventually.IsAsync(() => _registers.Decided.Count == 1);
    }

    [Fact]
    public async Task Of_two_large_writes_at_once_one_wins()
    {
        var carts = new[] { await ReadAsync(), await ReadAsync(), await ReadAsync() };
        var won = await Task.WhenAll(
            carts.Select(
                async (cart, index) =>
                {
                    try
                    {
                        await WriteAsync(cart, new string((char)('a' + index), MiB / 4));
                        return true;
                    }
                    catch (InconsistentStateException)
                    {
                        return false;
                    }
                }
            )
        );
        Assert.Single(won, true);
        Assert.Equal(carts[Array.IndexOf(won, true)].State!.Note, (await ReadAsync()).State!.Note);
    }

    [Fact]
    public async Task A_damaged_part_is_found()
    {
        await WriteAsync(await ReadAsync(), new string('x', 100_000));
        var part = _registers.Decided.Keys.Min();
        _registers.Damage(part, new Proposal(ProposalId.New(), StateRecord.Part(-1, "other bytes"u8.ToArray())));
        await Assert.ThrowsAsync<InvalidDataException>(ReadAsync);
    }

    /// <summary>What version 0.2.0 has stored: slot 4 of a log whose earlier slots are forgotten.</summary>
    [Fact]
    public async Task A_state_of_version_0_2_0_is_read_and_written()
    {
        await _registers.TrimAsync(new SlotKey("grains/registers/cart/cart%2F17", 4), TestContext.Current.CancellationToken);
        var id = new ProposalId(new Guid("0f8fad5b-d9cb-469f-a165-70867728950e"));
        var value = new RegisterValue(Encoding.UTF8.GetBytes("""{"Items":3,"Note":"apples"}"""), StateType);
        Assert.True(_registers.TryDecide(new RegisterKey("log/grains/registers/cart/cart%2F17/0000000000000004"), new(id, value)));
        var cart = await ReadAsync();
        Assert.Equal((3, "apples", "4-0f8fad5bd9cb469f"), (cart.State!.Items, cart.State.Note, cart.ETag));
        await WriteAsync(cart, "pears");
        Assert.Equal("pears", (await ReadAsync()).State!.Note);
    }

    /// <summary>It takes each value of this type for a state, and each other one for none.</summary>
    [Fact]
    public void Version_0_2_0_cannot_take_a_large_state_for_a_missing_one()
    {
        RegisterValue[] values = [StateRecord.Part(3, new byte[10]), StateRecord.List(new StateParts([1, 2], ""))];
        Assert.All(values, value => Assert.Equal((StateType, 0xff), (value.ContentType, value.Bytes.Span[0])));
    }

    [Fact]
    public void A_state_that_begins_like_a_part_is_written_in_parts()
    {
        Assert.Null(StateRecord.Whole(StateRecord.Part(3, new byte[10]).Bytes));
        Assert.Null(StateRecord.Whole(StateRecord.List(new StateParts([1, 2], "")).Bytes));
    }

    [Fact]
    public async Task A_class_that_cannot_be_read_back_is_refused_at_its_first_write()
    {
        var refusal = await RefusedAsync(new Sealed(3));
        Assert.Contains(nameof(Sealed), refusal.Message, StringComparison.Ordinal);
        Assert.IsType<NotSupportedException>((await RefusedAsync(new Open { Thing = "" })).InnerException);
        Assert.Empty(_registers.Decided);

        Task<ArgumentException> RefusedAsync<T>(T state) =>
            Assert.ThrowsAsync<ArgumentException>(() => _storage.WriteStateAsync("cart", CartStorage.Grain, new GrainState<T>(state)));
    }

    /// <summary>Orleans makes the empty state of such a class without its constructor, so its list is null.</summary>
    [Fact]
    public async Task A_class_whose_empty_state_cannot_be_written_is_stored()
    {
        await _storage.WriteStateAsync("list", CartStorage.Grain, new GrainState<Listed>(new Listed(["apples"])));
        var read = new GrainState<Listed>();
        await _storage.ReadStateAsync("list", CartStorage.Grain, read);
        Assert.Equal(["apples"], read.State!.Items);
    }

    private async Task<GrainState<Cart>> ReadAsync()
    {
        var cart = new GrainState<Cart>();
        await _storage.ReadStateAsync("cart", CartStorage.Grain, cart);
        return cart;
    }

    private Task WriteAsync(GrainState<Cart> cart, string note)
    {
        cart.State = new Cart { Note = note };
        return _storage.WriteStateAsync("cart", CartStorage.Grain, cart);
    }

    private sealed record Listed(List<string> Items)
    {
        public int Count => Items.Count;
    }

    /// <summary>Has no setter, so a reader finds 0.</summary>
    private sealed class Sealed
    {
        public Sealed() { }

        public Sealed(int items) => Items = items;

        public int Items { get; }
    }

    /// <summary>Does not say of which class its member is.</summary>
    private sealed class Open
    {
        public ICloneable? Thing { get; set; }
    }
}
