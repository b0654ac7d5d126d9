using Actors.GrainState.Storage;
using Microsoft.Extensions.Time.Testing;
using static Actors.GrainState.Tests.StateSilos;

namespace Actors.GrainState.Tests;

/// <summary>A silo whose memory takes one large state at a time.</summary>
public sealed class StateMemoryTests
{
    private const int MiB = 1024 * 1024;

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(23);
    private static readonly GrainStateId Id = new(CartStorage.Grain, "state", "registers");

    private readonly WatchedTime _time = new();
    private readonly StateMemory _memory;
    private readonly CartStorage _carts;
    private readonly WriteOnceGrainStorage _storage;
    private readonly GrainState<Text> _state = new(new() { Value = new('x', 2 * MiB) });

    public StateMemoryTests()
    {
        _memory = new(24 * MiB, WaitMax, _time);
        _carts = new(new MemoryRegisters()) { Memory = _memory };
        _storage = _carts.Open(stateBytesMax: 16 * MiB);
    }

    [Fact]
    public async Task A_large_write_waits_without_its_bytes_and_a_small_one_passes()
    {
        var (other, waiting) = (await OccupyAsync(), Encoded());
        var turn = _memory.BorrowAsync(waiting);
        var write = SaveAsync(_state);
        await _storage.WriteStateAsync("small", Id.Grain, new GrainState<Text>(new()));
        Assert.True(waiting.Bytes.IsEmpty);
        other.Dispose();
        using (await turn)
            Assert.Equal((false, false), (waiting.Bytes.IsEmpty, write.IsCompleted));
        await write;
        Assert.Equal(_state.State!.Value, (await ReadAsync<Text>(_storage)).Value);
    }

    [Fact]
    public async Task A_state_that_changes_during_the_wait_is_not_stored_and_its_retry_does_not_wait()
    {
        var other = await OccupyAsync();
        var write = SaveAsync(_state);
        _state.State!.Value += "half done";
        other.Dispose();
        await ShedAsync(write);
        Assert.False(await _storage.HasBegunAsync(Id.State, Id.Grain));
        using (await OccupyAsync())
            await SaveAsync(_state);
    }

    [Fact]
    public async Task A_state_whose_bytes_are_never_the_same_does_not_wait()
    {
        using (await OccupyAsync())
            await SaveAsync(new GrainState<Salted>(new(_state.State!.Value)));
    }

    [Fact]
    public async Task A_wait_ends_and_leaves_the_budget_whole()
    {
        using (await OccupyAsync())
        {
            var write = SaveAsync(_state);
            _time.Advance(WaitMax);
            await ShedAsync(write);
        }
        await SaveAsync(_state);
    }

    [Fact]
    public async Task A_large_read_waits_for_another()
    {
        await SaveAsync(_state);
        var other = await _memory.BorrowAsync(Id, await _carts.Logs.StateOf(Id).FindAsync(0));
        var read = ReadAsync<Text>(_storage);
        await Eventually.IsAsync(() =>
        {
            _time.Advance(WaitMax);
            return read.IsCompleted;
        });
        await ShedAsync(read);
        other!.Dispose();
        await ReadAsync<Text>(_storage);
    }

    [Theory]
    [InlineData("write", true)]
    [InlineData("clear", true)]
    [InlineData("read", true)]
    [InlineData("write", false)]
    [InlineData("clear", false)]
    public async Task A_waiting_write_does_not_undo_a_later_call(string call, bool exists)
    {
        var large = _state.State;
        _state.State = new() { Value = "first" };
        if (exists)
            await SaveAsync(_state);
        _state.State = large;
        var other = await OccupyAsync();
        var write = SaveAsync(_state);
        await CallAsync(call);
        other.Dispose();
        await RequireOvertakenAsync(write);
    }

    [Theory]
    [InlineData("write")]
    [InlineData("clear")]
    public async Task A_waiting_read_does_not_undo_a_later_call(string call)
    {
        await SaveAsync(_state);
        var other = await _memory.BorrowAsync(Id, await _carts.Logs.StateOf(Id).FindAsync(0));
        var read = CallAsync("read");
        await _time.HasTimer.Task;
        await CallAsync(call);
        other!.Dispose();
        await RequireOvertakenAsync(read);
    }

    [Theory]
    [InlineData("default")]
    [InlineData("nulls")]
    [InlineData("no ids")]
    [InlineData("compressed")]
    public async Task A_shortage_is_not_the_fault_of_a_class(string serializer)
    {
        using var silos = new StateSilos();
        var silo =
            SerializerChangeTests.Settings.TryGetValue(serializer, out var settings) ? silos.WithJson(settings)
            : SerializerChangeTests.Opaque.TryGetValue(serializer, out var decorator) ? silos.Build(decorator)
            : silos.Present();
        await WriteAsync(silo, new Text { Value = "read" });
        await ShedAsync(ReadAsync<Hungry>(silo));
        foreach (var stage in (string[])["get", "computed", "read"])
            await ShedAsync(WriteAsync(silo, new Hungry(stage), stage));
        Assert.Empty(await silos.ProblemsAsync());
    }

    private static async Task ShedAsync(Task call)
    {
        var failure = await Assert.ThrowsAsync<UnknownOutcomeException>(() => call);
        Assert.True(failure.IsOverloaded);
        Assert.Contains("short of memory", failure.Message, StringComparison.Ordinal);
    }

    private async Task RequireOvertakenAsync(Task call)
    {
        var (state, etag) = (_state.State, _state.ETag);
        var failure = await Assert.ThrowsAsync<UnknownOutcomeException>(() => call);
        Assert.Contains("another call", failure.Message, StringComparison.Ordinal);
        Assert.Equal((state, etag), (_state.State, _state.ETag));
        var stored = new GrainState<Text>();
        await _storage.ReadStateAsync(Id.State, Id.Grain, stored);
        Assert.Equal((state!.Value, etag), (stored.State!.Value, stored.ETag));
        await SaveAsync(_state);
    }

    private Task CallAsync(string call)
    {
        if (call == "read")
            return _storage.ReadStateAsync(Id.State, Id.Grain, _state);
        if (call == "clear")
            return _storage.ClearStateAsync(Id.State, Id.Grain, _state);
        _state.State = new() { Value = "later" };
        return SaveAsync(_state);
    }

    private EncodedState<Text> Encoded() => new(_carts.Codec("registers", 16 * MiB), Id, new() { Value = new('y', 2 * MiB) }, null);

    private async Task<IDisposable> OccupyAsync() => (await _memory.BorrowAsync(Encoded()))!;

    private Task SaveAsync<T>(GrainState<T> state) => _storage.WriteStateAsync(Id.State, Id.Grain, state);

    /// <summary>Tells when a call has begun to wait.</summary>
    private sealed class WatchedTime : FakeTimeProvider
    {
        public TaskCompletionSource HasTimer { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            HasTimer.TrySetResult();
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }

    internal sealed class Text
    {
        public string Value { get; set; } = "";
    }

    internal sealed record Salted(string Value)
    {
        public Guid Salt => Value is null ? default : Guid.NewGuid();
    }

    /// <summary>Its value names the step that runs out of memory.</summary>
    internal sealed class Hungry(string stage)
    {
        private string _stage = stage;

        public Hungry()
            : this("") { }

        public string Value
        {
            get => Unless("get", _stage);
            set => _stage = Unless("read", value);
        }

        public string Computed => Unless("computed", _stage);

        private static string Unless(string failing, string stage) => stage == failing ? throw new InsufficientMemoryException() : stage;
    }
}
