using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.GrainState.Tests;

/// <summary>When the old versions of a state go that is written often.</summary>
public sealed class GrainLogTrimsTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly MemoryRegisters _registers = new();
    private readonly List<long> _floors = [];

    [Theory]
    [InlineData(100, new long[] { 16 })]
    [InlineData(5000, new long[] { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19 })]
    public async Task A_small_state_is_trimmed_every_16_writes_and_a_second_later_and_a_large_one_at_once(int bytes, long[] atOnce)
    {
        RecordFloors();
        var registers = new SiloRegisters { Registers = _registers, ReadsLast = true };
        var log = new CartStorage(registers, _time).Logs.StateOf("grains/cart");
        var position = log.PositionAt(await log.FindAsync(0), etag: null);
        for (var version = 0; version < 20; version++)
            await log.WriteAsync(position, new byte[bytes]);

        await Eventually.IsAsync("these trims arrive", () => Task.FromResult(Floors().SequenceEqual(atOnce)));
        _time.Advance(TimeSpan.FromSeconds(1));

        await Eventually.IsAsync("one version is left", () => Task.FromResult(_registers.Decided.Count == 1));
    }

    [Fact]
    public async Task A_state_that_is_written_without_pause_is_trimmed_without_a_read()
    {
        var registers = new SiloRegisters { Registers = _registers, ReadsLast = true };
        var log = new CartStorage(registers, _time).Logs.StateOf("grains/cart");
        var position = log.PositionAt(await log.FindAsync(0), etag: null);
        var readsAt = new ConcurrentQueue<DateTimeOffset>();
        _registers.Fault = (call, next) =>
        {
            if (call.Kind == RegisterCallKind.Read)
                readsAt.Enqueue(_time.GetUtcNow());
            return next();
        };
        for (var version = 0; version < 200; version++)
        {
            await log.WriteAsync(position, new byte[100]);
            // Outside the test's context, a timer's continuation runs at once.
            await Task.Run(() => _time.Advance(TimeSpan.FromMilliseconds(150)), TestContext.Current.CancellationToken);
        }
        var ended = _time.GetUtcNow();

        await Eventually.IsAsync("one version is left", () =>
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            return Task.FromResult(_registers.Decided.Count == 1);
        });
        Assert.DoesNotContain(readsAt, at => at <= ended);
    }

    [Theory, InlineData(2, 0), InlineData(14, 0), InlineData(15, 9)]
    public async Task A_writer_that_pauses_for_seconds_leaves_each_trim_to_its_next_write(int gapSeconds, int separateTrims)
    {
        RecordFloors();
        var registers = new SiloRegisters
        {
            Registers = _registers,
            ReadsLast = true,
            Peers = new Alone(),
        };
        var trims = new CartStorage(registers, _time).Logs.Of("grains/cart").Trims;
        for (var slot = 0; slot < 10; slot++)
        {
            _time.Advance(TimeSpan.FromSeconds(gapSeconds));
            trims.OnWritten(slot - 1, slot, slot, bytes: 100, hasRidden: slot > 0);
        }

        await Eventually.IsAsync("the last version is alone", () =>
        {
            _time.Advance(TimeSpan.FromMinutes(1));
            return Task.FromResult(Floors() is [.., 9] floors && floors.Length >= separateTrims);
        });
        Assert.Equal(Math.Max(1, separateTrims), Floors().Length);
    }

    /// <summary>Each writer has just written twice in a row, so alone it would trim after a second.</summary>
    [Theory, InlineData(10, false), InlineData(3000, true)]
    public async Task Among_many_writers_each_leaves_its_trim_to_a_write_that_comes_20_seconds_later(int writers, bool waits)
    {
        RecordFloors();
        var registers = new SiloRegisters
        {
            Registers = _registers,
            ReadsLast = true,
            Peers = new Alone(),
        };
        var logs = new CartStorage(registers, _time).Logs;
        var all = Enumerable.Range(0, writers).Select(writer => logs.Of($"grains/cart-{writer}").Trims).ToList();
        Write(0);
        Write(1);
        _time.Advance(TimeSpan.FromSeconds(20));
        await Eventually.IsAsync("each writer trims or waits on", () => Task.FromResult(Floors().Length == (waits ? 0 : writers)));

        Write(2);

        await Eventually.IsAsync("each last version is alone", () =>
        {
            _time.Advance(TimeSpan.FromMinutes(1));
            return Task.FromResult(Floors().Count(floor => floor == 2) == writers);
        });
        Assert.Equal(waits ? writers : 2 * writers, Floors().Length);

        void Write(int slot) => all.ForEach(trims => trims.OnWritten(slot - 1, slot, slot, bytes: 100, hasRidden: true));
    }

    [Theory, InlineData(10, true), InlineData(3000, false)]
    public async Task Among_many_writers_an_activation_that_has_written_once_trims_some_time_after_its_end(int writers, bool atOnce)
    {
        RecordFloors();
        var registers = new SiloRegisters
        {
            Registers = _registers,
            ReadsLast = true,
            Peers = new Alone(),
        };
        var logs = new CartStorage(registers, _time).Logs;
        foreach (var other in Enumerable.Range(0, writers).Select(writer => logs.Of($"grains/cart-{writer}").Trims))
            for (var slot = 0; slot < 2; slot++)
                other.OnWritten(slot - 1, slot, slot, bytes: 100, hasRidden: true);
        var trims = logs.Of("grains/cart").Trims;
        trims.OnWritten(6, 7, 7, bytes: 100, hasRidden: true);

        var ending = trims.TrimAfterEndAsync();

        Assert.Equal(atOnce, ending.IsCompleted);
        _time.Advance(TimeSpan.FromSeconds(30));
        await Eventually.IsAsync("the last version is alone", () => Task.FromResult(Floors().Contains(7)));
    }

    /// <summary>A silo that stops does this for each of its grains. Only a guest can be in a restored cluster by then.</summary>
    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public async Task The_last_trim_costs_a_node_no_read(bool isNode, int reads)
    {
        var registers = new SiloRegisters
        {
            Registers = _registers,
            ReadsLast = true,
            Peers = isNode ? new Alone() : null,
        };
        var log = new CartStorage(registers, _time).Logs.StateOf("grains/cart");
        var position = log.PositionAt(await log.FindAsync(0), etag: null);
        var calls = new ConcurrentQueue<RegisterCallKind>();
        for (var version = 0; version < 3; version++)
            await log.WriteAsync(position, new byte[100]);
        _registers.Fault = (call, next) =>
        {
            calls.Enqueue(call.Kind);
            return next();
        };

        await log.TrimRestAsync();

        await Eventually.IsAsync("one version is left", () => Task.FromResult(_registers.Decided.Count == 1));
        Assert.Equal(reads, calls.Count(kind => kind == RegisterCallKind.Read));
        Assert.Contains(RegisterCallKind.Trim, calls);
    }

    private void RecordFloors() =>
        _registers.Fault = (call, next) =>
        {
            if (call.Kind == RegisterCallKind.Trim && SlotKey.TryParse(call.Key, out var floor))
                lock (_floors)
                    _floors.Add(floor.Slot);
            return next();
        };

    private long[] Floors()
    {
        lock (_floors)
            return [.. _floors.Order()];
    }

    private sealed class Alone : ILogPeers
    {
        public bool IsNode => true;
        public IReadOnlyList<string> Nodes => ["n1"];

        public bool Reaches(string node) => false;

        public Task<DecidedSlots?> AppendAsync(string node, ForwardedEntries entries) => throw new NotSupportedException();
    }
}
