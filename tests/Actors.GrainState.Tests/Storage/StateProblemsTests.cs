using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.GrainState.Tests;

/// <summary>States on the list of problems.</summary>
public sealed class StateProblemsTests
{
    private const int BytesMax = 200_000;

    private readonly MemoryRegisters _registers = new();
    private readonly FakeTimeProvider _time = new();
    private readonly StateProblems _problems;
    private readonly WriteOnceGrainStorage _storage;
    private readonly GrainState<Cart> _cart = new(new Cart());

    public StateProblemsTests()
    {
        _problems = new(_time);
        _storage = new CartStorage(_registers) { Problems = _problems }.Open(stateBytesMax: BytesMax);
    }

    [Fact]
    public async Task A_large_state_is_listed_until_it_is_smaller_or_cleared()
    {
        await WriteAsync(BytesMax * 4 / 5);
        Assert.Equal(ProblemNames.QuotaNearlyFull, Assert.Single(await FindAsync()).Kind);
        var first = _time.GetUtcNow();
        for (var i = 0; i < 2; i++, _time.Advance(TimeSpan.FromMinutes(1)))
            await Assert.ThrowsAsync<ArgumentException>(() => WriteAsync(BytesMax));
        await ReadAsync<Cart>();
        var refused = Assert.Single(await FindAsync());
        Assert.Equal(
            (ProblemNames.StateRefused, "state 'cart' of cart/17 in 'registers'", first),
            (refused.Kind, refused.Subject, refused.Since)
        );
        await WriteAsync(10);
        Assert.Empty(await FindAsync());
        await Assert.ThrowsAsync<ArgumentException>(() => WriteAsync(BytesMax));
        await _storage.ClearStateAsync("cart", CartStorage.Grain, _cart);
        Assert.Empty(await FindAsync());
    }

    [Fact]
    public async Task A_problem_ends_when_the_log_of_its_version_is_purged()
    {
        var id = new GrainStateId(CartStorage.Grain, "cart", "registers");
        _problems.Note(id, StateProblem.Damaged);
        _problems.OnVersion(id, new CartStorage(_registers).Logs.StateOf(id), version: 5);

        await Eventually.IsAsync("it is not listed", async () => await FindAsync() is []);
    }

    [Fact]
    public async Task A_state_that_would_not_read_back_is_listed_for_an_hour_without_its_content()
    {
        var state = new GrainState<Spoiled>(new());
        await Assert.ThrowsAsync<ArgumentException>(() => _storage.WriteStateAsync("cart", CartStorage.Grain, state));
        var refused = Assert.Single(await FindAsync());
        Assert.Equal(ProblemNames.StateRefused, refused.Kind);
        Assert.DoesNotContain("hunter2", $"{refused}", StringComparison.Ordinal);
        _time.Advance(StateProblems.KeptFor);
        Assert.Empty(await FindAsync());
    }

    [Fact]
    public async Task A_state_that_does_not_fit_its_class_is_listed_until_it_is_read_or_gone()
    {
        await WriteAsync(10);
        await Assert.ThrowsAsync<InvalidDataException>(ReadAsync<int[]>);
        Assert.Equal(ProblemNames.StateUnreadable, Assert.Single(await FindAsync()).Kind);
        await ReadAsync<Cart>();
        Assert.Empty(await FindAsync());

        await Assert.ThrowsAsync<InvalidDataException>(ReadAsync<int[]>);
        await new CartStorage(_registers).Open().ClearStateAsync("cart", CartStorage.Grain, _cart);
        await ReadAsync<Cart>();
        Assert.Empty(await FindAsync());
    }

    [Theory]
    [InlineData(ProblemNames.QuotaNearlyFull)]
    [InlineData(ProblemNames.StateRefused)]
    [InlineData(ProblemNames.StateUnreadable)]
    public async Task A_state_is_listed_until_another_silo_writes_it(string kind)
    {
        await WriteAsync(BytesMax * 4 / 5);
        if (kind == ProblemNames.StateRefused)
            await Assert.ThrowsAsync<ArgumentException>(() => WriteAsync(BytesMax));
        if (kind == ProblemNames.StateUnreadable)
            await Assert.ThrowsAsync<InvalidDataException>(ReadAsync<int[]>);
        var (other, moved) = (new CartStorage(_registers).Open(), new GrainState<Cart>());
        await other.ReadStateAsync("cart", CartStorage.Grain, moved);
        for (var look = 0; look < 3; look++)
            Assert.Equal(kind, Assert.Single(await FindAsync()).Kind);

        moved.State!.Note = "small";
        await other.WriteStateAsync("cart", CartStorage.Grain, moved);

        await Eventually.IsAsync("it has left the list", async () => await FindAsync() is []);
    }

    [Fact]
    public async Task A_damaged_state_is_listed()
    {
        await WriteAsync(100_000);
        _registers.Damage(_registers.Decided.Keys.Min(), new Proposal(ProposalId.New(), StateRecord.Part(-1, "other"u8.ToArray())));
        await Assert.ThrowsAsync<InvalidDataException>(ReadAsync<Cart>);
        Assert.Equal(
            [(ProblemNames.StateUnreadable, "Restore the state from a backup.")],
            (await FindAsync()).Select(one => (one.Kind, one.Remedy))
        );
    }

    [Fact]
    public async Task Any_number_of_states_takes_bounded_memory()
    {
        for (var i = 0; i < 2 * StateProblems.KeptMax; i++)
            _problems.Note(new(CartStorage.Grain, $"{i}", "registers"), StateProblem.Damaged);
        Assert.InRange((await FindAsync()).Count, StateProblems.KeptMax / 2, StateProblems.KeptMax);
    }

    [Fact]
    public async Task Large_states_do_not_crowd_out_a_problem()
    {
        _problems.Note(new(CartStorage.Grain, "damaged", "registers"), StateProblem.Damaged);
        _time.Advance(TimeSpan.FromSeconds(1));
        for (var i = 0; i < 2 * StateProblems.KeptMax; i++)
            _problems.Note(new(CartStorage.Grain, $"{i}", "registers"), StateProblem.Large);
        Assert.Contains(await FindAsync(), found => found.Kind == ProblemNames.StateUnreadable);
    }

    [Fact]
    public async Task At_the_highest_limit_the_remedy_is_not_to_raise_it()
    {
        var storage = new CartStorage(_registers).Open(stateBytesMax: StateLog.StateBytesMax);
        _cart.State!.Note = new string('x', StateLog.StateBytesMax);
        var refusal = await Assert.ThrowsAsync<ArgumentException>(() => storage.WriteStateAsync("cart", CartStorage.Grain, _cart));
        Assert.Contains("at most 16777216. Split the state.", refusal.Message, StringComparison.Ordinal);
    }

    private Task WriteAsync(int size)
    {
        _cart.State!.Note = new string('x', size);
        return _storage.WriteStateAsync("cart", CartStorage.Grain, _cart);
    }

    private Task ReadAsync<T>() => _storage.ReadStateAsync("cart", CartStorage.Grain, new GrainState<T>());

    private Task<IReadOnlyList<Finding>> FindAsync() => _problems.FindProblemsAsync(TestContext.Current.CancellationToken);

    private sealed class Spoiled
    {
        private readonly string _secret = "hunter2";

        public string Secret => throw new InvalidOperationException(_secret);
    }
}
