using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Compaction;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>A node compacts by itself, on a clock that the test moves.</summary>
public sealed class CompactorTests : IAsyncLifetime
{
    private const string Secret = "ada@example.com";

    private readonly TempDirectory _directory = new();
    private readonly WatchedTime _time = new();
    private NodeStore _store = null!;
    private Compactor _compactor = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private RocksDbRegisterStore Store => _store.Files!;

    public async ValueTask InitializeAsync() => await StartAsync();

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _directory.Dispose();
    }

    [Fact]
    public async Task A_new_store_is_compacted_in_time_but_not_at_once()
    {
        Clear();
        await Eventually.IsAsync(() => _time.HasTimer);
        _time.Advance(TimeSpan.FromHours(11));
        await Eventually.IsAsync(() => _time.HasTimer);
        Assert.Null(Store.Compaction.CleanAt);

        _time.Advance(TimeSpan.FromHours(7));
        await AdvanceUntilAsync("the value is gone", () => Files.With(_directory.Path, Secret) is []);
    }

    /// <summary>The second clock was set back by a year.</summary>
    [Theory, InlineData(18), InlineData(-365 * 24)]
    public async Task A_restart_does_not_put_it_off(int hoursDown)
    {
        await CompactOnceAsync();
        // The opening moves the value to a table.
        Clear(between: Store.Reopen);
        await StopAsync();
#pragma warning disable EXTEXP0004
        _time.AdjustTime(_time.GetUtcNow().AddHours(hoursDown));
#pragma warning restore EXTEXP0004
        await StartAsync();
        Assert.NotEmpty(Files.With(_directory.Path, Secret));
        await AdvanceUntilAsync("the value is gone", () => Files.With(_directory.Path, Secret) is []);
    }

    [Fact]
    public async Task One_that_is_overdue_is_a_problem_until_it_ends()
    {
        await CompactOnceAsync();
        using var backup = Store.Freeze();
        Clear();
        _time.Advance(TimeSpan.FromHours(18));
        await AdvanceUntilAsync("it has begun", () => _compactor.Doing?.Contains("backup", StringComparison.Ordinal) == true);
        Assert.Empty(await _compactor.FindProblemsAsync(Token));
        _time.Advance(TimeSpan.FromHours(6.5));
        var problem = Assert.Single(await _compactor.FindProblemsAsync(Token));
        Assert.Equal(("compaction-overdue", "n1"), (problem.Kind, problem.Subject));
        Assert.Contains("The compaction waits for a backup", problem.Detail, StringComparison.Ordinal);
        backup.Dispose();
        await Eventually.IsAsync("it has ended", async () => await _compactor.FindProblemsAsync(Token) is []);
        Assert.Empty(Files.With(_directory.Path, Secret));
    }

    [Fact]
    public async Task One_that_has_failed_is_a_problem_and_is_repeated()
    {
        await CompactOnceAsync();
        await Eventually.IsAsync("it waits for its next check", () => Task.FromResult(_time.HasTimer));
        using var backup = Store.Freeze();
        Clear();
        var compacting = _compactor.CompactAsync();
        Store.Reopen();
        Assert.NotNull(await compacting);
        Assert.Equal("compaction-failed", Assert.Single(await _compactor.FindProblemsAsync(Token)).Kind);
        _time.Advance(TimeSpan.FromMinutes(15));
        await Eventually.IsAsync("it has succeeded", async () => await _compactor.FindProblemsAsync(Token) is []);
        Assert.Empty(Files.With(_directory.Path, Secret));
    }

    private Task CompactOnceAsync()
    {
        Store.Reopen();
        return AdvanceUntilAsync("an old store without a mark is compacted at once", () => Store.Compaction.CleanAt is not null);
    }

    private void Clear(Action? between = null)
    {
        var value = new Proposal(ProposalId.New(), new RegisterValue(System.Text.Encoding.UTF8.GetBytes(Secret), "text/plain"));
        Store.Write([new(new SlotKey("cart", 0).Key, AcceptorState.Initial with { Chosen = value })], durable: true);
        between?.Invoke();
        Store.Trim(new SlotKey("cart", 1));
    }

    /// <summary>Moves the clock on by less than two hours, however slow the machine is. The first check comes a minute after the timer has
    /// begun.</summary>
    private async Task AdvanceUntilAsync(string what, Func<bool> condition)
    {
        var steps = 0;
        await Eventually.IsAsync(what, () =>
        {
            if (steps++ < 100)
                _time.Advance(TimeSpan.FromMinutes(1));
            return Task.FromResult(condition());
        });
    }

    private Task StartAsync()
    {
        var (silo, options) = (Options.Create(new SiloOptions { SiloName = "n1" }), Options.Create(new WriteOnceOptions()));
        _store = new(node => RocksDbRegisterStore.Open(_directory.Path, node, new() { Compress = false }), silo, options);
        _store.Open();
        var host = new JobHost(Options.Create(new HostOptions()), NullLoggerFactory.Instance);
        _compactor = new(_store, options, silo, _time, new(_time), host, NullLogger<Compactor>.Instance);
        return _compactor.StartedAsync(Token);
    }

    private async Task StopAsync()
    {
        await _compactor.StoppingAsync(Token);
        _store.Dispose();
    }

    /// <summary>A timer that is set after a step of the clock misses that step.</summary>
    private sealed class WatchedTime : FakeTimeProvider
    {
        private int _timers;

        /// <summary>Whether a timer is set, and has not fired.</summary>
        public bool HasTimer => Volatile.Read(ref _timers) > 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(Fire, state, dueTime, period);
            Interlocked.Increment(ref _timers);
            return timer;

            void Fire(object? itsState)
            {
                Interlocked.Decrement(ref _timers);
                callback(itsState);
            }
        }
    }
}
