using Actors.Log;
using Actors.Log.Machines;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Upgrades;

/// <summary>The reminders of a service before format 16: one state machine. This release only replays, freezes and erases it.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
internal sealed class ReminderMachine : IAsyncDisposable
{
    /// <summary>Twice the quota of <see cref="ReminderState"/>, because a snapshot also has the results of the latest commands.</summary>
    private const long SnapshotBytesMax = 512L << 20;

    private readonly ReplicatedStateMachine<ReminderState, ReminderCommand, ReminderResult> _machine;
    private readonly LogSlots _log;

    /// <param name="registers">Those of the application.</param>
    /// <param name="serviceId">Names the machine.</param>
    /// <param name="loggers">For failures that no caller sees.</param>
    public ReminderMachine(IRegisters registers, string serviceId, ILoggerFactory loggers)
    {
        _log = new(registers, $"reminders/{serviceId}");
        var options = new StateMachineOptions { SnapshotBytesMax = SnapshotBytesMax, IsOnlyShown = true };
        _machine = new(registers, _log.Name, ReminderState.Empty, Rules((state, command) => state.Apply(command)), options, null, loggers)
        {
            OwnRules =
            [
                Rules((state, command) => state.ApplyWithTicks(command)),
                Rules((state, command) => state.ApplyWithin(ReminderState.Quota, command)),
            ],
            Role = MachineRole.Onlooker,
            Restored = static (state, least) => state with { Version = Math.Max(state.Version, least) },
        };
    }

    public async Task<bool> HasBegunAsync(CancellationToken cancellationToken) =>
        await _log.ReadAsync(0, cancellationToken).ConfigureAwait(false) is not null;

    /// <summary>Loads the state. It has all commands before the first call, and those of this object.</summary>
    /// <exception cref="LogTrimmedException">The machine may be erased.</exception>
    public async Task<ReminderState> ReadAsync(CancellationToken cancellationToken) =>
        (await _machine.QueryStaleAsync(cancellationToken).ConfigureAwait(false)).State;

    /// <summary>Returns the final state. An empty machine is frozen too: a silo of 0.9 writes to it until that silo learns of format
    /// 16.</summary>
    /// <inheritdoc cref="ReadAsync" path="/exception"/>
    public async Task<ReminderState> FreezeAsync(CancellationToken cancellationToken)
    {
        if (!(await ReadAsync(cancellationToken).ConfigureAwait(false)).IsFrozen)
            await _machine.ExecuteAsync(new("", 0, "", Set: null) { Freezes = true }, cancellationToken).ConfigureAwait(false);
        var state = await ReadAsync(cancellationToken).ConfigureAwait(false);
        InvariantException.ThrowUnless(state.IsFrozen, $"'{_log.Name}' has applied its freeze, and is not frozen.");
        return state;
    }

    /// <summary>Trims the machine's log and snapshots.</summary>
    public Task EraseAsync(CancellationToken cancellationToken) => _machine.EraseAsync(cancellationToken);

    public Task<bool> IsErasedAsync(CancellationToken cancellationToken) => _machine.IsErasedAsync(cancellationToken);

    /// <summary>Stops following, and releases the state. The machine can still be erased.</summary>
    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    /// <summary>Adds what all versions of the rules have in common.</summary>
    public static Func<ReminderState, ReminderCommand, (ReminderState, ReminderResult)> Rules(
        Func<ReminderState, ReminderCommand, (ReminderState, ReminderResult)> apply
    ) =>
        (state, command) =>
            state.IsFrozen || command.Freezes
                ? (state with { IsFrozen = true }, new(Done: false, state.Version) { IsFrozen = true })
                : apply(state, command);
}
