using Actors.GrainState.Fences;
using Actors.GrainState.Storage;
using Actors.Log.Moves;
using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>Grain state that moves from another provider: no state is lost on the way, and none that was cleared comes back.</summary>
public sealed class MovingGrainStorageTests
{
    private static readonly GrainId Grain = CartStorage.Grain;

    private readonly MemoryRegisters _registers = new();
    private readonly OtherStorage _other = new();
    private readonly MovingGrainStorage _moving;

    public MovingGrainStorageTests() => _moving = Moving(_registers, _other);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_state_moves_when_it_is_first_read()
    {
        await WriteAsync(_other, 3);
        var cart = await ReadAsync(_moving);
        Assert.Equal((true, 3), (cart.RecordExists, cart.State!.Items));
        Assert.Equal(3, await ItemsAsync(new CartStorage(_registers).Open()));
    }

    [Fact]
    public async Task The_clear_of_an_absent_state_hides_no_later_write_to_the_other_storage()
    {
        await _moving.ClearStateAsync("cart", Grain, await ReadAsync(_moving));
        await WriteAsync(_other, 3);
        Assert.Equal(3, await ItemsAsync(_moving));
    }

    [Fact]
    public async Task The_other_storage_gets_every_change_until_the_move_is_over()
    {
        await WriteAsync(_other, 3);
        var cart = await ReadAsync(_moving);
        for (var items = 4; items < 8; items++)
        {
            cart.State = new Cart { Items = items };
            await _moving.WriteStateAsync("cart", Grain, cart);
            Assert.Equal(items, await ItemsAsync(_other));
        }
        await _moving.ClearStateAsync("cart", Grain, cart);
        Assert.Null(await ItemsAsync(_other));
        await WriteAsync(_moving, 9);
        Assert.Equal(9, await ItemsAsync(_other));
    }

    [Fact]
    public async Task A_copy_that_fails_does_not_fail_the_write_and_a_sweep_repeats_it()
    {
        await WriteAsync(_other, 3);
        await WithoutCopiesAsync(_other, () => WriteAsync(_moving, 4));
        Assert.Equal((4, 3), (await ItemsAsync(_moving), await ItemsAsync(_other)));
        Assert.Equal(new MoveCounts { Grains = 1, CopiedBack = 1 }, await SweepAsync(_moving));
        Assert.Equal(4, await ItemsAsync(_other));
        Assert.Equal(new MoveCounts { Grains = 1 }, await SweepAsync(_moving));
    }

    [Fact]
    public async Task A_state_that_was_cleared_here_does_not_come_back()
    {
        await WriteAsync(_other, 3);
        await WithoutCopiesAsync(_other, () => ChangeAsync(_moving, null));
        Assert.Equal((null, 3), (await ItemsAsync(_moving), await ItemsAsync(_other)));
        Assert.Equal(new MoveCounts { Grains = 1, CopiedBack = 1 }, await SweepAsync(_moving));
        Assert.Null(await ItemsAsync(_other));
    }

    /// <summary>An activation changes the state at each step of a sweep in turn.</summary>
    /// <param name="isMoved">Whether the registers have a state, and the other storage an earlier one; else only the latter.</param>
    /// <param name="items">What the activation writes; null if it clears the state.</param>
    [Theory]
    [InlineData(false, null)]
    [InlineData(false, 5)]
    [InlineData(true, null)]
    [InlineData(true, 5)]
    [InlineData(true, 3)]
    public async Task A_sweep_undoes_no_change_that_is_made_meanwhile(bool isMoved, int? items)
    {
        for (var (moment, steps) = (0, 1); steps > moment; moment++)
        {
            var (registers, other) = (new MemoryRegisters(), new OtherStorage());
            var activation = Moving(registers, other);
            await WriteAsync(other, 3);
            if (isMoved)
                await WithoutCopiesAsync(other, () => WriteAsync(activation, 4));

            steps = 0;
            var swept = registers.Connect();
            swept.Fault = async (_, next) =>
            {
                await StepAsync();
                return await next();
            };
            other.Before = _ => StepAsync();
            Assert.Equal(0, (await SweepAsync(Moving(swept, other))).Failed);
            if (steps > moment)
                Assert.Equal((moment, items, items), (moment, await ItemsAsync(activation), await ItemsAsync(other)));

            Task StepAsync() => steps++ == moment ? ChangeAsync(activation, items) : Task.CompletedTask;
        }
    }

    [Fact]
    public async Task A_silo_of_the_old_configuration_cannot_write_what_was_written_here()
    {
        await WriteAsync(_other, 3);
        var old = await ReadAsync(_other);
        await WriteAsync(_moving, 4);
        await Assert.ThrowsAsync<InconsistentStateException>(() => _other.WriteStateAsync("cart", Grain, old));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_state_that_was_never_read_is_neither_written_over_nor_cleared(bool isWritten)
    {
        await WriteAsync(_other, 3);
        var unread = new GrainState<Cart>(new Cart { Items = 4 });
        await Assert.ThrowsAsync<InconsistentStateException>(() =>
            isWritten ? _moving.WriteStateAsync("cart", Grain, unread) : _moving.ClearStateAsync("cart", Grain, unread)
        );
        Assert.Equal((3, 3), (await ItemsAsync(_moving), await ItemsAsync(_other)));
    }

    [Fact]
    public async Task A_state_moves_before_its_activation_takes_the_fence()
    {
        await WriteAsync(_other, 3);
        var fence = new ActivationFence(new FenceLog(new CartStorage(_registers).Logs.FenceOf(Grain)));
        await fence.OnStart(Token);
        Assert.Equal(3, await ItemsAsync(Moving(_registers, _other, fence)));
    }

    [Fact]
    public async Task A_sweep_moves_all_and_reports_its_progress()
    {
        var grains = Enumerable.Range(0, 100).Select(i => GrainId.Create("cart", $"{i}")).ToList();
        foreach (var grain in grains.Take(60))
            await WriteAsync(_other, 1, grain);
        var progress = new Reports();
        var counts = await _moving.SweepAsync<Cart>("cart", grains.ToAsyncEnumerable(), progress, Token);
        Assert.Equal(
            new MoveCounts
            {
                Grains = 100,
                MovedIn = 60,
                NotFound = 40,
            },
            counts
        );
        Assert.Equal(Enumerable.Range(1, 100).Select(i => (long)i), progress.Select(report => report.Grains));
        var here = new CartStorage(_registers).Open();
        foreach (var (i, grain) in grains.Index())
            Assert.Equal(i < 60 ? 1 : null, await ItemsAsync(here, grain));
    }

    [Fact]
    public async Task A_sweep_with_a_wrong_name_does_not_look_finished_and_a_cleared_state_counts_as_found()
    {
        await WriteAsync(_other, 1);
        var wrong = await _moving.SweepAsync<Cart>("Cart", new[] { Grain }.ToAsyncEnumerable(), cancellationToken: Token);
        Assert.Equal(new MoveCounts { Grains = 1, NotFound = 1 }, wrong);

        await _moving.ClearStateAsync("cart", Grain, await ReadAsync(_moving));
        Assert.Equal(new MoveCounts { Grains = 1 }, await SweepAsync(_moving));
    }

    [Fact]
    public async Task A_sweep_counts_what_failed_and_goes_on()
    {
        await WriteAsync(_other, 1);
        _other.Before = _ => throw new TimeoutException();
        Assert.Equal(new MoveCounts { Grains = 1, Failed = 1 }, await SweepAsync(_moving));
        _other.Before = _ => Task.CompletedTask;
        Assert.Equal(new MoveCounts { Grains = 1, MovedIn = 1 }, await SweepAsync(_moving));
    }

    private static MovingGrainStorage Moving(MemoryRegisters registers, OtherStorage other, ActivationFence? fence = null) =>
        new(new CartStorage(registers).Open(fence: fence), other, NullLoggerFactory.Instance);

    private static Task<MoveCounts> SweepAsync(MovingGrainStorage storage) =>
        storage.SweepAsync<Cart>("cart", new[] { Grain }.ToAsyncEnumerable(), cancellationToken: Token);

    private static async Task WithoutCopiesAsync(OtherStorage other, Func<Task> act)
    {
        other.Before = isChange => isChange ? throw new TimeoutException() : Task.CompletedTask;
        await act();
        other.Before = _ => Task.CompletedTask;
    }

    private static async Task ChangeAsync(IGrainStorage storage, int? items)
    {
        if (items is { } some)
            await WriteAsync(storage, some);
        else
            await storage.ClearStateAsync("cart", Grain, await ReadAsync(storage));
    }

    private static async Task<GrainState<Cart>> ReadAsync(IGrainStorage storage, GrainId? grain = null)
    {
        var cart = new GrainState<Cart>(new Cart());
        await storage.ReadStateAsync("cart", grain ?? Grain, cart);
        return cart;
    }

    private static async Task WriteAsync(IGrainStorage storage, int items, GrainId? grain = null)
    {
        var cart = await ReadAsync(storage, grain);
        cart.State = new Cart { Items = items };
        await storage.WriteStateAsync("cart", grain ?? Grain, cart);
    }

    private static async Task<int?> ItemsAsync(IGrainStorage storage, GrainId? grain = null) =>
        await ReadAsync(storage, grain) is { RecordExists: true, State: var cart } ? cart!.Items : null;

    private sealed class Reports : List<MoveCounts>, IProgress<MoveCounts>
    {
        public void Report(MoveCounts value) => Add(value);
    }
}
