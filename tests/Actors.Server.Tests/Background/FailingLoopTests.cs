using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests;

/// <summary>After an exception, each essential loop recovers, or ends the process.</summary>
public sealed class FailingLoopTests : IAsyncDisposable
{
    private readonly NodeSet _nodes = new(1);
    private readonly FailingClock _clock = new();
    private readonly LogLines _log = new();

    private IRegisters Registers => _nodes.Services("n1").GetRequiredService<IRegisters>();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("Runner")]
    [InlineData("MissingClasses")]
    [InlineData("ClusterSingletonService")]
    [InlineData("ScheduleService")]
    [InlineData("SiloLeaseKeeper")]
    [InlineData("KnownSilos")]
    public async Task A_loop_of_a_silo_runs_again(string loop)
    {
        _clock.Fail(loop);
        await StartAsync(silo => silo.UseSiloLease().Services.AddClusterSingleton<Job>("job").AddSchedule<Job>("job", "0 0 1 1 *"));
        await _clock.RecoverAsync();
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("LockKeeper", "the lock renewals of 'locks'")]
    [InlineData("KeyValueKeeper", "the expiry of 'kv'")]
    [InlineData("LogFollower", "log '")]
    public async Task A_loop_of_locks_and_maps_runs_again_and_logs_its_failure(string loop, string name)
    {
        _clock.Fail(loop);
        var registers = new MemoryRegisters();
        using var loggers = new LoggerFactory([_log]);
        await using var locks = new LockService(registers, time: _clock, loggers: loggers);
        await using var held = await locks.AcquireAsync("nightly");
        await using var map = new KeyValueMap(registers, time: _clock, loggers: loggers);
        await map.SetAsync("session", [1], TimeSpan.FromHours(1));

        await _clock.RecoverAsync();
        await _log.WaitAsync($"The background loop for {name}");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_loop_without_a_logger_uses_that_of_its_silo()
    {
        await StartAsync();
        _clock.Fail("LockKeeper");
        await using var locks = new LockService(Registers, time: _clock);
        await using var held = await locks.AcquireAsync("nightly");

        await _clock.RecoverAsync();
        await _log.WaitAsync("The background loop for the lock renewals of 'locks' failed");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_proposer_decides_again()
    {
        await StartAsync();
        _clock.Fail("ProposerLoop");
        _nodes.Services("n1").GetRequiredService<RegisterHost>().Node.Proposer.OnChosen([]);
        await _clock.HealAsync();
        await Eventually.IsAsync("the node decides", async () =>
            await Record.ExceptionAsync(() => Registers.WriteOnce<int>("answer").TryInitializeAsync(42)) is null
        );
        Assert.Null(_nodes.Services("n1").GetRequiredService<RegisterHost>().Node.NotVotingReason);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_log_appends_again()
    {
        await using var counter = new ReplicatedStateMachine<int, int, int>(new MemoryRegisters(), "sum", 0, Add, time: _clock);
        var id = await counter.NewIdAsync(null);
        _clock.Fail("LogDriver");
        await Assert.ThrowsAnyAsync<Exception>(() => counter.ExecuteAsync(1, id));
        await _clock.HealAsync();
        Assert.Equal(1, await counter.ExecuteAsync(1, id));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_state_machine_skips_no_command_for_a_lack_of_memory()
    {
        var (registers, calls) = (new MemoryRegisters(), 0);
        await using var healthy = new ReplicatedStateMachine<int, int, int>(registers, "sum", 0, Add);
        await using var starved = new ReplicatedStateMachine<int, int, int>(registers, "sum", 0, (sum, more) =>
            Interlocked.Increment(ref calls) == 1 ? throw new InsufficientMemoryException() : Add(sum, more)
        );
        await starved.QueryAsync();
        await healthy.ExecuteAsync(5);
        await Eventually.IsAsync("memory runs out", () => Task.FromResult(Volatile.Read(ref calls) > 0));
        await Eventually.IsAsync("the machine answers", async () => await Record.ExceptionAsync(() => starved.QueryAsync()) is null);
        Assert.Equal(5, (await starved.QueryAsync()).State);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_command_that_always_exhausts_the_memory_is_listed_until_the_function_rejects_it()
    {
        await StartAsync();
        var machines = _nodes.Services("n1").GetRequiredService<RegisterHost>().Machines;
        Exception thrown = new InsufficientMemoryException();
        await using var machine = new ReplicatedStateMachine<int, int, int>(Registers, "sum", 0, (_, _) => throw thrown);
        await Assert.ThrowsAsync<UnknownOutcomeException>(() => machine.ExecuteAsync(1));
        await Assert.ThrowsAsync<InsufficientMemoryException>(() => machine.QueryAsync());
        Assert.Equal("machine-stopped", Assert.Single(await machines.FindProblemsAsync(default)).Kind);

        thrown = new InvalidOperationException("The command is too large.");
        Assert.Equal(0, (await machine.QueryAsync()).State);
        Assert.Empty(await machines.FindProblemsAsync(default));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_guest_learns_decisions_again()
    {
        await StartAsync();
        _clock.Fail("RelayListener");
        await _nodes.StartGuestAsync("web", silo => _clock.AddTo(silo.Services.AddSingleton<ILoggerProvider>(_log)));
        var waiting = _nodes.Services("web").GetRequiredService<IRegisters>().WaitAsync(new RegisterKey("answer"));
        await _log.WaitAsync("The background loop for relayed decisions failed");
        await _clock.RecoverAsync();
        var relay = _nodes.Services("n1").GetRequiredService<RegisterHost>().Relay!;
        await Eventually.IsAsync("the relay's loop runs", () => Task.FromResult(relay.Counts.Keys > 0));
        _clock.Fail("DecisionRelay");
        await _log.WaitAsync("The background loop for the relay of decisions failed");
        await _clock.RecoverAsync();
        await Registers.WriteOnce<int>("answer").TryInitializeAsync(42);
        Assert.Equal("42"u8.ToArray(), (await waiting).Value.Bytes.ToArray());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_client_keeps_its_connections_again()
    {
        await StartAsync();
        _clock.Fail("GatewayConnections");
        using var client = new HostBuilder()
            .UseOrleansClient(orleans => orleans.UseWriteOnce((WriteOnceClientOptions options) => options.Nodes["n1"] = _nodes.Nodes["n1"]))
            .ConfigureServices(_clock.AddTo)
            .Build();
        await client.StartAsync();
        await _clock.RecoverAsync();
        await client.StopAsync();
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Automatic_changes_run_again_and_a_move_that_fails_halfway_ends_the_process()
    {
        var end = new FatalError();
        await using var nodes = new NodeSet();
        await nodes.StartBeforeNextFormatAsync(name =>
            NodeSet.Build(builder =>
            {
                builder.UseOrleans(silo => silo.UseWriteOnce(options => nodes.Fill(options, name)));
                if (name == "n1")
                    _clock.AddTo(builder.Services.AddSingleton<IFatalErrorHandler>(end));
            })
        );
        _clock.Fail("AutomaticChanges");
        await _clock.RecoverAsync();

        _clock.Fail("Reconfiguration");
        await nodes.UpgradeAsync();
        Assert.IsType<InsufficientMemoryException>(await end.Task);
    }

    private static (int, int) Add(int sum, int more) => (sum + more, sum + more);

    private Task StartAsync(Action<ISiloBuilder>? configure = null) =>
        _nodes.StartAsync(
            (silo, node) =>
            {
                silo.UseWriteOnce(options =>
                {
                    _nodes.Fill(options, node);
                    options.Acceptors = 1;
                });
                configure?.Invoke(silo);
                silo.Services.AddSingleton<ILoggerProvider>(_log);
                _clock.AddTo(silo.Services.AddKeyedSingleton<TimeProvider>(ScheduleStore.Clock, _clock));
            }
        );

    private sealed class Job : IClusterSingleton, IScheduledJob
    {
        public Task ExecuteAsync(Leadership term, CancellationToken lost) => Task.CompletedTask;

        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Task.CompletedTask;
    }

    private sealed class FatalError()
        : TaskCompletionSource<Exception?>(TaskCreationOptions.RunContinuationsAsynchronously),
            IFatalErrorHandler
    {
        public bool IsUnexpected(Exception exception) => true;

        public void OnFatalException(object? sender, string? context, Exception? exception) => TrySetResult(exception);
    }
}
