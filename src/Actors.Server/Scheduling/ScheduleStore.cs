using System.Text.Json.Serialization;
using Actors.Log.Locks;
using Actors.Log.Machines;
using Actors.Protocol.Declarations;
using Actors.Protocol.Scheduling;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Scheduling;

/// <summary>All schedules of a service as this process knows them, and the locks of their attempts.</summary>
/// <param name="services">Those of a silo or a client. Its registers are asked for only once it runs.</param>
/// <param name="nodes">The nodes of the cluster.</param>
/// <param name="time">The clock of this process.</param>
/// <param name="loggers">For warnings.</param>
internal sealed class ScheduleStore(
    IServiceProvider services,
    IClockNodes nodes,
    [FromKeyedServices(ScheduleStore.Clock)] TimeProvider time,
    ILoggerFactory loggers
) : IAsyncDisposable
{
    /// <summary>The key of the clock among the services.</summary>
    public const string Clock = "Actors.Scheduling";

    /// <summary>How long a process goes without a look at most. Its clock may have been set, or its machine may have fallen behind the log
    /// and apply nothing more.</summary>
    public static readonly TimeSpan LookAgain = TimeSpan.FromSeconds(10);

    internal static readonly StateMachineOptions Options = new()
    {
        Json = new(ReflectedJson.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault },
    };

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _closing = new();
    private ReplicatedStateMachine<ScheduleTable, ScheduleCommand, bool>? _machine;
    private LockService? _locks;
    private long? _servesSince;
    private TaskCompletionSource _changed = NewChange();

    /// <summary>The ServiceId of another application, whose schedules this process only shows and steers; null for its own.</summary>
    public string? ShownService { get; init; }

    public IClockNodes Nodes => nodes;

    public TimeProvider Time => time;

    /// <summary>The time of day.</summary>
    public TimeSpan Now => Times.Of(time.GetUtcNow());

    /// <summary>How long this process has taken part in its schedules; null until it does.</summary>
    public TimeSpan? ServesFor => _servesSince is { } since ? time.GetElapsedTime(since) : null;

    /// <summary>Cancelled when this process can store nothing more.</summary>
    public CancellationToken Closing => _closing.Token;

    /// <summary>One lock for each schedule, or for each occurrence if they may overlap.</summary>
    public LockService Locks
    {
        get
        {
            lock (_lock)
                return _locks ??= new LockService(
                    Registers,
                    $"{Name}/locks",
                    ShownService is null ? new LockOptions { Owner = nodes.Own } : LockOptions.OnlyShown,
                    time,
                    loggers
                );
        }
    }

    private string Name => $"schedules/{ShownService ?? services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId}";

    private IRegisters Registers => services.GetRequiredService<IRegisters>();

    private ReplicatedStateMachine<ScheduleTable, ScheduleCommand, bool> Machine
    {
        get
        {
            lock (_lock)
                return _machine ??= new(
                    Registers,
                    Name,
                    ScheduleTable.Empty,
                    Apply,
                    Options with
                    {
                        IsOnlyShown = ShownService is not null,
                    },
                    loggers: loggers
                )
                {
                    OwnRules = [],
                    Role = ShownService is null ? MachineRole.Member : MachineRole.Onlooker,
                };
        }
    }

    /// <summary>The host has started.</summary>
    public void Serve() => _servesSince = time.GetTimestamp();

    /// <summary>The present state. Linearizable.</summary>
    public async Task<ScheduleTable> ReadAsync(CancellationToken cancellationToken) => (await Machine.QueryAsync(cancellationToken)).State;

    /// <summary>A schedule as this process knows it, without a message; null if it knows of none.</summary>
    public async Task<Schedule?> FindAsync(string schedule, CancellationToken cancellationToken) =>
        (await Machine.QueryStaleAsync(cancellationToken)).State.Find(schedule);

    /// <summary>Completes when a command is applied after this call, or by <see cref="Wake"/>.</summary>
    public Task ChangedAsync() => Volatile.Read(ref _changed).Task;

    /// <summary>Has all look again that wait for a change.</summary>
    public void Wake() => Interlocked.Exchange(ref _changed, NewChange()).SetResult();

    /// <summary>Completes when something holds of a schedule, as this process knows it. Only its cancellation makes it throw.</summary>
    public async Task UntilAsync(string schedule, Predicate<Schedule?> holds, CancellationToken cancellationToken)
    {
        while (true)
        {
            var (changed, found) = (ChangedAsync(), FindAsync(schedule, cancellationToken));
            await ((Task)found).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (found.IsCompletedSuccessfully && holds(await found))
                return;
            await changed.WaitAsync(LookAgain, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Applies a command, however long it takes. Attempts begin and end once, however often they say so.</summary>
    /// <returns>Whether it took effect.</returns>
    public Task<bool> InsistAsync(ScheduleCommand command, CancellationToken cancellationToken) =>
        RegisterRetry.UntilKnownAsync(token => Machine.ExecuteAsync(command, token), TimeProvider.System, cancellationToken);

    /// <summary>Applies a command.</summary>
    /// <returns>Whether it took effect.</returns>
    /// <exception cref="RegisterException">No quorum answers in time.</exception>
    public Task<bool> AskAsync(ScheduleCommand command, CancellationToken cancellationToken) =>
        Machine.ExecuteAsync(command, cancellationToken);

    /// <summary>Whether an active silo of the service is known to have a schedule.</summary>
    public async Task<bool> IsDeclaredAsync(string name, CancellationToken cancellationToken) =>
        services.GetService<DeclaredSilos>() is { } silos
        && Array.Exists(await silos.AllAsync(AnswerTimeout, cancellationToken).ConfigureAwait(false), silo =>
            silo.Declaration?.ServiceId == (ShownService ?? silos.Own.ServiceId)
            && silo.Declaration.Find(FeatureKinds.Schedule, name) is not null
        );

    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync();
        if (_locks is not null)
            await _locks.DisposeAsync();
        if (_machine is not null)
            await _machine.DisposeAsync();
    }

    private (ScheduleTable, bool) Apply(ScheduleTable table, ScheduleCommand command)
    {
        var next = table.Apply(command);
        Wake();
        return next;
    }

    private static TaskCompletionSource NewChange() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
