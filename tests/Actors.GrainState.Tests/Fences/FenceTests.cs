using Actors.GrainState.Fences;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>Two activations of one grain, which do not know of each other.</summary>
public sealed class FenceTests
{
    private readonly MemoryRegisters _registers = new();

    [Fact]
    public async Task Each_activation_has_a_greater_token_than_all_before()
    {
        var before = 0L;
        for (var i = 0; i < 20; i++)
        {
            var fences = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => TakeAsync()));
            var tokens = fences.Select(fence => fence.Token).Order().ToList();
            Assert.Equal(tokens.Distinct(), tokens);
            Assert.True(tokens[0] > before, $"{tokens[0]} came after {before}.");
            before = tokens[^1];
            foreach (var fence in fences)
                Assert.Equal(fence.Token == before, await fence.IsCurrentAsync(TestContext.Current.CancellationToken));
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Once_a_newer_activation_has_read_its_state_an_older_one_cannot_write(bool isStored)
    {
        var older = await ActivateAsync();
        if (isStored)
            await older.WriteAsync(1);
        var newer = await ActivateAsync();
        Assert.Equal((isStored, isStored ? 1 : 0), (newer.Cart.RecordExists, newer.Cart.State!.Items));
        await Assert.ThrowsAsync<InconsistentStateException>(() => older.WriteAsync(2));
        await newer.WriteAsync(3);
        // It does not get the state back by reading it again.
        await Assert.ThrowsAsync<InconsistentStateException>(older.ReadAsync);
        await newer.WriteAsync(4);
        Assert.Equal(4, (await ActivateAsync()).Cart.State!.Items);
    }

    [Fact]
    public async Task An_activation_that_was_overtaken_before_it_read_its_state_does_not_begin()
    {
        var late = new Activation(_registers, await TakeAsync());
        var newer = await ActivateAsync();
        await newer.WriteAsync(1);
        await Assert.ThrowsAsync<InconsistentStateException>(late.ReadAsync);
        Assert.Equal(1, (await ActivateAsync()).Cart.State!.Items);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_large_state_is_taken_as_it_is_and_leaves_no_pile_behind()
    {
        var latest = await ActivateAsync();
        await latest.WriteAsync(1, new string('x', 200_000));
        // The last of them writes the parts anew.
        for (var i = 0; i < 6 * GrainLogTrims.Every; i++)
            Assert.Equal(200_000, (latest = await ActivateAsync()).Cart.State!.Note.Length);
        await Eventually.IsAsync("old lists are trimmed", () => Task.FromResult(RowsOfState() <= 2 * GrainLogTrims.Every));
        await latest.WriteAsync(2);

        int RowsOfState() => _registers.Decided.Keys.Count(key => key.Value.Contains(GrainLogNames.States, StringComparison.Ordinal));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Activations_leave_no_pile_behind()
    {
        for (var i = 0; i < 50; i++)
            await ActivateAsync();
        await Eventually.IsAsync("old tokens are trimmed", () => Task.FromResult(_registers.Decided.Count <= 32));
    }

    /// <summary>Tokens that were given out after the backup are lost, and no later one may equal them.</summary>
    [Fact]
    public async Task After_a_restore_tokens_go_on_with_greater_ones()
    {
        await TakeAsync();
        var mark = new Proposal(ProposalId.New(), RestoreMark.At(1, least: 1_000_000).Encode());
        Assert.True(_registers.TryDecide(new SlotKey("fences/cart%2F17", 1).Key, mark));
        Assert.Equal(1_000_001, (await TakeAsync()).Token);
        Assert.Equal(1_000_002, (await TakeAsync()).Token);
    }

    /// <summary>The grain was first activated after the backup, or all its tokens were lost with a majority of the nodes.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(0)]
    [InlineData(5)]
    public async Task After_a_restore_the_tokens_of_an_empty_log_are_greater_than_all_before(long floor)
    {
        await _registers.TrimAsync(new SlotKey("fences/cart%2F17", floor), TestContext.Current.CancellationToken);
        foreach (var (key, state) in new RestoredLogs(_ => 0, least: 1_000_000).Take([], isLast: true))
            Assert.True(_registers.TryDecide(key, state.Chosen!));
        Assert.Equal(1_000_001, (await TakeAsync()).Token);
        Assert.Equal(1_000_002, (await TakeAsync()).Token);
    }

    [Fact]
    public void Before_its_activation_a_grain_has_no_token() => Assert.Throws<InvalidOperationException>(() => FenceOn(_registers).Token);

    private async Task<ActivationFence> TakeAsync()
    {
        var fence = FenceOn(_registers.Connect());
        await fence.OnStart(TestContext.Current.CancellationToken);
        return fence;
    }

    private async Task<Activation> ActivateAsync()
    {
        var activation = new Activation(_registers, await TakeAsync());
        await activation.ReadAsync();
        return activation;
    }

    private static ActivationFence FenceOn(IRegisters registers) =>
        new(new FenceLog(new CartStorage(registers).Logs.FenceOf(CartStorage.Grain)));

    private sealed class Activation(IRegisters registers, ActivationFence fence)
    {
        private readonly WriteOnceGrainStorage _storage = new CartStorage(registers).Open(fence: fence);

        public GrainState<Cart> Cart { get; } = new();

        public Task ReadAsync() => _storage.ReadStateAsync("cart", CartStorage.Grain, Cart);

        public Task WriteAsync(int items, string note = "")
        {
            Cart.State = new Cart { Items = items, Note = note };
            return _storage.WriteStateAsync("cart", CartStorage.Grain, Cart);
        }
    }
}
