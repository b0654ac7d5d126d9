using Actors.Infrastructure;
using Actors.Protocol.Activations;
using Actors.Runtime;
using Actors.Server.Membership;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.GrainDirectory;

/// <summary>Keeps the lease of this silo: asks a quorum for the membership table three times in each lease, and at once if a call waits for
/// the lease.</summary>
internal sealed partial class SiloLeaseKeeper(
    ISiloMembership membership,
    ILocalSiloDetails silo,
    IOptions<SiloLeaseOptions> options,
    [OwnClock] TimeProvider time,
    ILogger<SiloLeaseKeeper> logger
) : ILifecycleParticipant<ISiloLifecycle>
{
    /// <summary>How often a silo asks for the table in one lease.</summary>
    public const int QuestionsPerLease = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly SiloLease _lease = new(options.Value.Length);
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _lock = new();
    private Task _asking = Task.CompletedTask;

    /// <summary>Whether a call may begin now.</summary>
    public bool IsHeld => _lease.IsHeldAt(MachineClocks.Read(time));

    /// <summary>Asks a quorum for the membership table; null if this silo can no longer ask.</summary>
    internal Func<CancellationToken, Task<MemberTable?>> Ask { get; set; } = token => membership.Versions.AskAsync(token);

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(SiloLeaseKeeper), ServiceLifecycleStage.Active, StartAsync, StopAsync);

    /// <summary>Asks once more for the lease, because a call waits for it. The call looks at the lease again afterwards.</summary>
    /// <param name="since">The timestamp since which the call waits.</param>
    /// <param name="isPatient">Whether it waits for as long as the silo runs, and not only for one lease.</param>
    /// <exception cref="SiloUnavailableException">The silo has no lease, and the caller has waited long enough.</exception>
    public Task ReclaimAsync(long since, bool isPatient)
    {
        var isLate = time.GetElapsedTime(since) > options.Value.Length && (!isPatient || _stopping.IsCancellationRequested);
        return isLate || _lease.IsOver
            ? throw new SiloUnavailableException(
                _lease.IsOver
                    ? $"Silo {silo.SiloAddress} was declared dead, so it begins no calls of this grain."
                    : $"Silo {silo.SiloAddress} has no lease, because no quorum answers it. It begins calls of this grain once one does."
            )
            : AskAsync();
    }

    private Task StartAsync(CancellationToken cancellationToken)
    {
        _ = RestartingLoop.RunAsync(KeepAsync, logger.RestartsOf("the silo's lease"), _stopping.Token);
        return Task.CompletedTask;
    }

    private Task StopAsync(CancellationToken cancellationToken) => _stopping.CancelAsync();

    private async Task KeepAsync()
    {
        for (var wasHeld = true; !_stopping.IsCancellationRequested && !_lease.IsOver; )
        {
            await AskAsync().ConfigureAwait(false);
            if (wasHeld && !IsHeld)
                LogLost(logger);
            wasHeld = IsHeld;
            await Task.Delay(options.Value.Length / QuestionsPerLease, time, _stopping.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private Task AskAsync()
    {
        lock (_lock)
            // Not on the scheduler of the grain that waits.
            return _asking.IsCompleted ? _asking = Task.Run(AskTableAsync) : _asking;
    }

    private async Task AskTableAsync()
    {
        await Detached.FromCaller();
        var askedAt = MachineClocks.Read(time);
        // A later answer is of no use.
        using var deadline = new CancellationTokenSource(options.Value.Length, time);
        try
        {
            if (await Ask(deadline.Token).ConfigureAwait(false) is { } table)
            {
                _lease.OnAnswer(askedAt, table.Find(silo.SiloAddress) is { Status: not SiloStatus.Dead });
                return;
            }
        }
        catch (Exception exception)
        {
            LogNoAnswer(logger, exception);
        }
        await Task.Delay(Pause, time).ConfigureAwait(false);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This silo has no lease: it was declared dead, or no quorum answers it. Calls of the grains that demand it do not begin."
    )]
    private static partial void LogLost(ILogger logger);

    [LoggerMessage(Level = LogLevel.Debug, Message = "No quorum answered whether this silo is a member.")]
    private static partial void LogNoAnswer(ILogger logger, Exception exception);
}
