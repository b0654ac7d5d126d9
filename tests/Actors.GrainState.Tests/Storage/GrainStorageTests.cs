using System.Collections.Concurrent;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>What grains may rely on, as the providers of Orleans itself keep it.</summary>
public sealed class GrainStorageTests
{
    private static readonly GrainId Grain = CartStorage.Grain;

    private readonly FakeTimeProvider _time = new();
    private readonly MemoryRegisters _registers = new();
    private readonly WriteOnceGrainStorage _storage;

    // Proposals that have not arrived, and may yet.
    private readonly ConcurrentQueue<Func<Task<Outcome>>> _late = new();

    public GrainStorageTests() => _storage = Storage("registers");

    [Fact]
    public async Task A_missing_record_has_no_etag_and_a_state()
    {
        var cart = new GrainState<Cart>(null!);
        await _storage.ReadStateAsync("cart", Grain, cart);
        Assert.Equal((false, null, 0), (cart.RecordExists, cart.ETag, cart.State!.Items));
    }

    [Fact]
    public async Task What_is_written_is_read()
    {
        var cart = await ReadAsync();
        for (var items = 1; items <= 20; items++)
        {
            cart.State = new Cart { Items = items };
            await _storage.WriteStateAsync("cart", Grain, cart);
            var read = await ReadAsync();
            Assert.Equal((true, cart.ETag, items), (read.RecordExists, read.ETag, read.State!.Items));
        }
    }

    [Fact]
    public async Task A_stale_write_is_refused_and_changes_nothing()
    {
        var (first, second) = (await ReadAsync(), await ReadAsync());
        await _storage.WriteStateAsync("cart", Grain, With(first, 1));
        await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.WriteStateAsync("cart", Grain, With(second, 2)));
        await _storage.ReadStateAsync("cart", Grain, second);
        await _storage.WriteStateAsync("cart", Grain, With(second, 2));
        for (var i = 0; i < 30; i++)
            await _storage.WriteStateAsync("cart", Grain, With(second, 3 + i));
        // What it has read is forgotten by now.
        await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.WriteStateAsync("cart", Grain, With(first, 1)));
        await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.ClearStateAsync("cart", Grain, first));
        await Assert.ThrowsAsync<InconsistentStateException>(() =>
            _storage.WriteStateAsync("cart", Grain, With(new GrainState<Cart>(), 1))
        );
        await Assert.ThrowsAsync<InconsistentStateException>(() =>
            _storage.ClearStateAsync("cart", Grain, new GrainState<Cart>(new Cart()))
        );
        Assert.Equal(32, (await ReadAsync()).State!.Items);
    }

    [Fact]
    public async Task Clearing_is_idempotent_and_what_was_cleared_can_be_written_again()
    {
        var cart = await ReadAsync();
        await _storage.ClearStateAsync("cart", Grain, cart);
        await _storage.WriteStateAsync("cart", Grain, With(cart, 1));
        for (var turn = 0; turn < 2; turn++)
        {
            await _storage.ClearStateAsync("cart", Grain, cart);
            Assert.Equal((false, null, 0), (cart.RecordExists, cart.ETag, cart.State!.Items));
            Assert.False((await ReadAsync()).RecordExists);
        }
        await _storage.WriteStateAsync("cart", Grain, With(cart, 2));
        Assert.Equal(2, (await ReadAsync()).State!.Items);
    }

    [Fact]
    public async Task Names_states_and_grains_are_apart()
    {
        await _storage.WriteStateAsync("cart", Grain, With(new GrainState<Cart>(), 1));
        (WriteOnceGrainStorage Storage, string State, GrainId Grain)[] others =
        [
            (Storage("other"), "cart", Grain),
            (_storage, "other", Grain),
            (_storage, "cart", GrainId.Create("cart", "18")),
            (_storage, "cart", GrainId.Create("other", "17")),
            (_storage, "cart", GrainId.Create("cart", new string('x', 600))),
        ];
        foreach (var (storage, state, grain) in others)
        {
            var cart = new GrainState<Cart>();
            await storage.ReadStateAsync(state, grain, cart);
            Assert.False(cart.RecordExists);
            await storage.WriteStateAsync(state, grain, With(cart, 2));
        }
        Assert.Equal(1, (await ReadAsync()).State!.Items);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Old_versions_do_not_pile_up()
    {
        var cart = await ReadAsync();
        for (var i = 0; i < 200; i++)
        {
            await _storage.WriteStateAsync("cart", Grain, With(cart, i));
            await UntilKeptAsync(16);
        }
        await _storage.ClearStateAsync("cart", Grain, cart);
        await UntilKeptAsync(1);
    }

    /// <summary>The one slot that a cleared state keeps was lost with a majority of the nodes.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_state_whose_slots_are_all_lost_is_empty_and_can_be_written()
    {
        await _registers.TrimAsync(new SlotKey("grains/registers/cart/cart%2F17", 20), TestContext.Current.CancellationToken);
        var cart = await ReadAsync();
        Assert.False(cart.RecordExists);
        await _storage.WriteStateAsync("cart", Grain, With(cart, 1));
        Assert.Equal(1, (await ReadAsync()).State!.Items);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Nobody_waits_for_old_versions_to_be_given_back()
    {
        var silent = new TaskCompletionSource();
        _registers.Fault = RegisterFaults.DelayUntil(silent.Task).When(IsTrim);
        var cart = await ReadAsync();
        for (var i = 0; i < 50; i++)
            await _storage.WriteStateAsync("cart", Grain, With(cart, i));
        await _storage.ClearStateAsync("cart", Grain, cart);
        Assert.Equal(51, _registers.Decided.Count);
        silent.SetResult();
        await UntilKeptAsync(1);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Old_versions_that_could_not_be_given_back_are_the_next_time()
    {
        var cart = await ReadAsync();
        RegisterFault gone = (_, _) => throw new InvalidOperationException("The node is gone.");
        _registers.Fault = gone.When(IsTrim);
        for (var i = 0; i < 20; i++)
            await _storage.WriteStateAsync("cart", Grain, With(cart, i));
        Assert.Equal(20, _registers.Decided.Count);
        _registers.Fault = null;
        for (var i = 0; i < 16; i++)
            await _storage.WriteStateAsync("cart", Grain, With(cart, i));
        await UntilKeptAsync(16);
    }

    [Fact]
    public async Task A_write_asks_again_until_its_outcome_is_known()
    {
        var cart = await ReadAsync();
        var answers = new Queue<OutcomeKind>([OutcomeKind.NoQuorum, OutcomeKind.Unknown, OutcomeKind.Unknown]);
        _registers.Fault = Faults.Instead(_ => answers.TryDequeue(out var kind) ? new Outcome(kind, null, 1, 0) : null);
        var storage = new CartStorage(_registers).Open();
        await storage.WriteStateAsync("cart", Grain, With(cart, 1));
        Assert.Equal((1, 1), ((await ReadAsync()).State!.Items, _registers.Decided.Count));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_write_of_unknown_outcome_that_won_is_the_activations_own(int next)
    {
        var (first, second) = (await ReadAsync(), await ReadAsync());
        for (var turn = 0; turn < 2; turn++)
        {
            await UnknownAsync(OutcomeKind.Unknown, () => _storage.WriteStateAsync("cart", Grain, With(first, 1)));
            await UnknownAsync(OutcomeKind.Unknown, () => _storage.WriteStateAsync("cart", Grain, With(first, 3)));
            await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.WriteStateAsync("cart", Grain, With(second, 9)));
            await _storage.WriteStateAsync("cart", Grain, With(first, next));
            var read = await ReadAsync();
            Assert.Equal((next, first.ETag), (read.State!.Items, read.ETag));
        }
    }

    [Fact]
    public async Task A_clear_of_unknown_outcome_that_won_is_the_activations_own()
    {
        var cart = await ReadAsync();
        await UnknownAsync(OutcomeKind.Unknown, () => _storage.WriteStateAsync("cart", Grain, With(cart, 1)));
        await UnknownAsync(OutcomeKind.Unknown, () => _storage.ClearStateAsync("cart", Grain, cart));
        await _storage.ClearStateAsync("cart", Grain, cart);
        Assert.False((await ReadAsync()).RecordExists);
        await _storage.WriteStateAsync("cart", Grain, With(cart, 2));
        Assert.Equal(2, (await ReadAsync()).State!.Items);
    }

    [Fact]
    public async Task A_clear_does_not_leave_a_write_under_way_that_would_undo_it()
    {
        var cart = await ReadAsync();
        await UnknownAsync(OutcomeKind.NoQuorum, () => _storage.WriteStateAsync("cart", Grain, With(cart, 1)));
        await _storage.ClearStateAsync("cart", Grain, cart);
        await ArriveAsync();
        Assert.False((await ReadAsync()).RecordExists);
    }

    [Fact]
    public async Task What_others_have_written_over_it_is_not_written_over()
    {
        var first = await ReadAsync();
        await UnknownAsync(OutcomeKind.Unknown, () => _storage.WriteStateAsync("cart", Grain, With(first, 1)));
        var second = await ReadAsync();
        for (var items = 2; items <= 20; items++)
        {
            await _storage.WriteStateAsync("cart", Grain, With(second, items));
            if (items % 9 != 2)
                continue;
            // The first time its own version is there. The second time no record is left of which write it was.
            await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.WriteStateAsync("cart", Grain, With(first, 7)));
        }
        Assert.Equal(20, (await ReadAsync()).State!.Items);
    }

    /// <summary>Its proposal has won, and the answer is lost. Before it asks again, another activation reads it and writes.</summary>
    [Theory]
    [InlineData(1, null)]
    [InlineData(2, typeof(UnknownOutcomeException))]
    [InlineData(20, typeof(UnknownOutcomeException))]
    public async Task A_write_that_has_won_is_not_told_that_it_has_lost(int laterVersions, Type? error)
    {
        var other = new CartStorage(new SiloRegisters { Registers = _registers.Connect(), ReadsLast = true }).Open();
        var (storage, first, second) = (new CartStorage(_registers).Open(), new GrainState<Cart>(), new GrainState<Cart>());
        await storage.ReadStateAsync("cart", Grain, first);
        _registers.Fault = async (call, next) =>
        {
            // On a slow machine, the writer of an absent state reads again first.
            if (call.Kind != RegisterCallKind.Propose)
                return await next();
            _registers.Fault = null;
            await next();
            await other.ReadStateAsync("cart", Grain, second);
            for (var i = 0; i < laterVersions; i++)
                await other.WriteStateAsync("cart", Grain, With(second, second.State!.Items + 1));
            await UntilKeptAsync(2);
            return new Outcome(OutcomeKind.Unknown, null, 1, 0);
        };
        Assert.Equal(error, (await Record.ExceptionAsync(() => storage.WriteStateAsync("cart", Grain, With(first, 1))))?.GetType());
        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync("cart", Grain, With(first, 99)));
        Assert.Equal(1 + laterVersions, (await ReadAsync()).State!.Items);
    }

    [Fact]
    public async Task What_another_silo_has_read_has_not_seen_a_write_that_lands_afterwards()
    {
        var (writer, cart, other) = (await ReadAsync(), new GrainState<Cart>(), Storage("registers"));
        await UnknownAsync(OutcomeKind.NoQuorum, () => _storage.WriteStateAsync("cart", Grain, With(writer, 1)));
        await other.ReadStateAsync("cart", Grain, cart);
        await ArriveAsync();
        Assert.Equal(1, (await ReadAsync()).State!.Items);
        await Assert.ThrowsAsync<InconsistentStateException>(() => other.WriteStateAsync("cart", Grain, With(cart, cart.State!.Items + 1)));
    }

    /// <summary>A JournaledGrain reads with another object than it has written.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task A_writer_that_reads_after_an_unknown_outcome_learns_it_for_good(bool clears, bool isOtherObject)
    {
        var cart = await ReadAsync();
        await _storage.WriteStateAsync("cart", Grain, With(cart, 1));
        await UnknownAsync(OutcomeKind.NoQuorum, () =>
            clears ? _storage.ClearStateAsync("cart", Grain, cart) : _storage.WriteStateAsync("cart", Grain, With(cart, 2))
        );
        cart = isOtherObject ? new GrainState<Cart>() : cart;
        await _storage.ReadStateAsync("cart", Grain, cart);
        await ArriveAsync();
        var read = await ReadAsync();
        Assert.Equal((1, 1, cart.ETag), (cart.State!.Items, read.State!.Items, read.ETag));
        await _storage.WriteStateAsync("cart", Grain, With(cart, 3));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("0")]
    [InlineData("0-0000000000000000")]
    [InlineData("20-0000000000000000")]
    [InlineData("9999999999999998-0000000000000000")]
    [InlineData("9999999999999999")]
    [InlineData("9223372036854775807")]
    [InlineData("99999999999999999999")]
    [InlineData("-1")]
    [InlineData("+0")]
    [InlineData("00")]
    [InlineData(" 0")]
    [InlineData("0 ")]
    [InlineData("")]
    [InlineData("x")]
    public async Task An_etag_that_was_never_issued_is_refused_by_a_write_and_ignored_by_a_read(string etag)
    {
        string? stored = null;
        while (true)
        {
            var before = _registers.Decided.Count;
            foreach (var cart in new[] { new GrainState<Cart>(), await ReadAsync() })
            {
                cart.ETag = etag;
                await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.WriteStateAsync("cart", Grain, With(cart, 9)));
                await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.ClearStateAsync("cart", Grain, cart));
                Assert.Equal(etag, cart.ETag);
                await _storage.ReadStateAsync("cart", Grain, cart);
                Assert.Equal((stored is not null, stored), (cart.RecordExists, cart.ETag));
                Assert.Equal(before, _registers.Decided.Count);
            }
            if (stored is not null)
                break;
            var first = With(await ReadAsync(), 1);
            await _storage.WriteStateAsync("cart", Grain, first);
            stored = first.ETag;
        }
        Assert.Equal(1, (await ReadAsync()).State!.Items);
    }

    [Fact]
    public async Task The_version_of_a_clear_is_no_etag()
    {
        var cart = await ReadAsync();
        await _storage.WriteStateAsync("cart", Grain, With(cart, 1));
        await _storage.ClearStateAsync("cart", Grain, cart);
        var clear = _registers.Decided.Single(register => register.Value.Value.Bytes.IsEmpty).Value;
        cart.ETag = StateETag.Of(1, clear.Id);
        await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.WriteStateAsync("cart", Grain, With(cart, 2)));
    }

    [Fact]
    public async Task An_etag_that_was_issued_is_good_in_another_object()
    {
        var cart = With(new GrainState<Cart>(), 1);
        await _storage.WriteStateAsync("cart", Grain, cart);
        var other = new GrainState<Cart> { ETag = cart.ETag };
        await _storage.WriteStateAsync("cart", Grain, With(other, 2));
        Assert.Equal(2, (await ReadAsync()).State!.Items);
    }

    /// <summary>The cluster was restored from a backup, and has another version 0 than the one that was lost.</summary>
    [Fact]
    public async Task An_etag_of_a_lost_version_is_refused()
    {
        var cart = With(new GrainState<Cart>(), 1);
        await _storage.WriteStateAsync("cart", Grain, cart);
        var late = new GrainState<Cart> { ETag = StateETag.Of(0, ProposalId.New()) };
        await Assert.ThrowsAsync<InconsistentStateException>(() => _storage.WriteStateAsync("cart", Grain, With(late, 2)));
    }

    [Fact]
    public async Task A_write_takes_one_round_trip_after_a_read_or_a_write_of_the_same_activation()
    {
        var cart = await ReadAsync();
        var calls = new ConcurrentQueue<RegisterCallKind>();
        _registers.Fault = (call, next) =>
        {
            calls.Enqueue(call.Kind);
            return next();
        };
        for (var items = 0; items < 5; items++)
            await _storage.WriteStateAsync("cart", Grain, With(cart, items));
        Assert.Equal(Enumerable.Repeat(RegisterCallKind.Propose, 5), calls.Where(kind => kind != RegisterCallKind.Trim));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(0, 1)]
    [InlineData(40, 17)]
    public async Task An_activation_reads_its_state_in_one_round(int versions, int reads)
    {
        var cart = new GrainState<Cart>();
        for (var items = 0; items < versions; items++)
            await _storage.WriteStateAsync("cart", Grain, With(cart, items));
        await UntilKeptAsync(16);
        var (begun, answer) = (0, new TaskCompletionSource());
        _registers.Fault = (_, next) =>
        {
            Interlocked.Increment(ref begun);
            return RegisterFaults.DelayUntil(answer.Task)(null!, next);
        };
        var reading = ReadAsync();
        await Eventually.IsAsync(() => Volatile.Read(ref begun) >= reads);
        answer.SetResult();
        Assert.Equal((versions > 0, reads), ((await reading).RecordExists, begun));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_read_asks_again_until_there_is_an_answer()
    {
        await _storage.WriteStateAsync("cart", Grain, With(await ReadAsync(), 1));
        var answers = new ConcurrentQueue<OutcomeKind>([OutcomeKind.NoQuorum, OutcomeKind.Unknown, OutcomeKind.NoQuorum]);
        _registers.Fault = (_, next) => answers.TryDequeue(out var kind) ? Task.FromResult(new Outcome(kind, null, 1, 0)) : next();
        var storage = new CartStorage(_registers).Open();
        var cart = new GrainState<Cart>();
        await storage.ReadStateAsync("cart", Grain, cart);
        Assert.Equal((1, 0), (cart.State!.Items, answers.Count));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_read_that_has_no_answer_ends_at_its_deadline()
    {
        _registers.Fault = RegisterFaults.NoQuorum;
        var read = ReadAsync();
        while (!read.IsCompleted)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            await Task.Delay(1, TestContext.Current.CancellationToken);
        }
        await Assert.ThrowsAsync<NoQuorumException>(() => read);
    }

    [Fact]
    public async Task Names_that_are_no_text_are_refused()
    {
        var cart = new GrainState<Cart>(new Cart());
        await Assert.ThrowsAsync<ArgumentException>(() => _storage.WriteStateAsync("cart\ud800", Grain, cart));
        await Assert.ThrowsAsync<ArgumentException>(() => _storage.ReadStateAsync("cart\ud801", Grain, cart));
        var odd = GrainId.Create(GrainType.Create("cart"), new IdSpan([0xed, 0xa0, 0x80]));
        await Assert.ThrowsAsync<ArgumentException>(() => _storage.WriteStateAsync("cart", odd, cart));
        await Assert.ThrowsAsync<ArgumentException>(() => Storage("\ud800").WriteStateAsync("cart", Grain, cart));
        Assert.Empty(_registers.Decided);
    }

    /// <summary>Has a call end at its deadline without knowing what became of what it proposed.</summary>
    private async Task UnknownAsync(OutcomeKind kind, Func<Task> call)
    {
        RegisterFault silence = async (_, next) =>
        {
            _time.Advance(CartStorage.Timeout);
            if (kind == OutcomeKind.NoQuorum)
                _late.Enqueue(next);
            else
                await next();
            return new Outcome(kind, null, 1, 0);
        };
        _registers.Fault = silence.OfProposals();
        await Assert.ThrowsAnyAsync<RegisterException>(call);
        _registers.Fault = null;
    }

    private async Task ArriveAsync()
    {
        while (_late.TryDequeue(out var arrives))
            await arrives();
    }

    /// <summary>Completes when at most so many versions are left.</summary>
    private Task UntilKeptAsync(int most) => Eventually.IsAsync(() => _registers.Decided.Count <= most);

    private static bool IsTrim(RegisterCall call) => call.Kind == RegisterCallKind.Trim;

    private WriteOnceGrainStorage Storage(string name) => new CartStorage(_registers, _time).Open(name);

    private async Task<GrainState<Cart>> ReadAsync()
    {
        var cart = new GrainState<Cart>();
        await _storage.ReadStateAsync("cart", Grain, cart);
        return cart;
    }

    private static GrainState<Cart> With(GrainState<Cart> cart, int items)
    {
        cart.State = new Cart { Items = items };
        return cart;
    }
}
