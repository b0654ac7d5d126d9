using System.Collections.Concurrent;
using Actors.Log.Machines;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Reminders;

/// <summary>The reminders of a service before <see cref="FormatRange.V16"/>: one state machine, which every silo has in memory. Each
/// change returns null once the machine is frozen, and then has no effect.</summary>
internal sealed class ReminderMachine : IAsyncDisposable
{
    private const string Remedy =
        "Unregister reminders that are not needed, or let one reminder of a grain serve several tasks. At the quota, new ones are refused. "
        + "Format 16 has no such quota.";

    private readonly ReplicatedStateMachine<ReminderState, ReminderCommand, ReminderResult> _machine;
    private readonly ConcurrentDictionary<(string?, string), bool> _scheduling = [];
    private readonly MachineLimit<ReminderState> _limit;
    private readonly string _name;

    /// <param name="registers">Those of the application.</param>
    /// <param name="serviceId">Names the machine.</param>
    /// <param name="quota">See <see cref="TableQuota"/>.</param>
    /// <param name="isOnlyShown">Whether this silo opens the machine for an operator.</param>
    /// <param name="loggers">For failures that no caller sees.</param>
    public ReminderMachine(IRegisters registers, string serviceId, MachineQuota quota, bool isOnlyShown, ILoggerFactory loggers)
    {
        (_name, _limit) = ($"reminders/{serviceId}", new(quota, static state => state.Size, "reminders", Remedy));
        var options = TableQuota.Options with { IsOnlyShown = isOnlyShown };
        _machine = new(registers, _name, ReminderState.Empty, Rules((state, command) => state.Apply(command)), options, loggers: loggers)
        {
            OwnRules =
            [
                Rules((state, command) => state.ApplyWithTicks(command)),
                Rules((state, command) => state.ApplyWithin(_limit, command)),
            ],
            Role = isOnlyShown ? MachineRole.Onlooker : MachineRole.Member,
            Limit = _limit,
            Restored = static (state, least) => state with { Version = Math.Max(state.Version, least) },
        };
    }

    /// <summary>Gets the text of a grain's id, or null for all, if Orleans' service on this silo does not know of a change.</summary>
    public required Action<string?> OnWritten { get; init; }

    public Task<StateAt<ReminderState>> ReadAsync(CancellationToken cancellationToken) => _machine.QueryAsync(cancellationToken);

    /// <summary>The state as this silo knows it. It has the commands of this silo.</summary>
    public async Task<ReminderState> ReadOwnAsync() => (await _machine.QueryStaleAsync().ConfigureAwait(false)).State;

    /// <summary>Returns the reminder as it is stored: the machine gives the version, and its first rules know no new reminders.</summary>
    /// <exception cref="QuotaExceededException">The machine has no room for another reminder.</exception>
    public async Task<ReminderRow?> SetAsync(ReminderRow row, bool isScheduled, CancellationToken cancellationToken)
    {
        var command = CommandFor(row.Grain, row.Name, version: null) with { Set = row.Schedule, IsNew = row.IsNew };
        return await ExecuteAsync(command, isScheduled, cancellationToken).ConfigureAwait(false) switch
        {
            { IsFrozen: true } => null,
            { OverQuota: true } => throw _limit.Refusal(_name),
            var set => row with { Version = set.Version, IsNew = await IsNewAsync(row.Grain, row.Name).ConfigureAwait(false) },
        };
    }

    /// <summary>Removes a reminder if it has a version. The command takes a slot in any case, where a failed one may have a vote.</summary>
    public async Task<bool?> RemoveAsync(GrainId grain, string name, long? version, bool isScheduled, CancellationToken token) =>
        DoneBy(await ExecuteAsync(CommandFor(grain, name, version), isScheduled, token).ConfigureAwait(false));

    public async Task<bool?> NoteTickAsync(GrainId grain, string name, long version)
    {
        // Only the second version of the rules has new reminders, and the first one does not know this command.
        if (!await IsNewAsync(grain, name).ConfigureAwait(false))
            return (await ReadOwnAsync().ConfigureAwait(false)).IsFrozen ? null : false;
        return DoneBy(await _machine.ExecuteAsync(CommandFor(grain, name, version) with { HasTicked = true }).ConfigureAwait(false));
    }

    /// <summary>Only for <see cref="FormatRange.V16"/>: an earlier release would ignore the command, and go on.</summary>
    public async Task FreezeAsync(CancellationToken cancellationToken)
    {
        if (!(await _machine.QueryStaleAsync(cancellationToken).ConfigureAwait(false)).State.IsFrozen)
            await _machine.ExecuteAsync(new("", 0, "", Set: null) { Freezes = true }, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Stops following, so that this silo adds nothing more, and trims the machine's log and snapshots.</summary>
    public async Task EraseAsync(CancellationToken cancellationToken)
    {
        await _machine.DisposeAsync().ConfigureAwait(false);
        await _machine.EraseAsync(cancellationToken).ConfigureAwait(false);
    }

    public Task<bool> IsErasedAsync(CancellationToken cancellationToken) => _machine.IsErasedAsync(cancellationToken);

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private static bool? DoneBy(ReminderResult result) => result.IsFrozen ? null : result.Done;

    private static ReminderCommand CommandFor(GrainId grain, string name, long? version) =>
        new($"{grain}", grain.GetUniformHashCode(), name, Set: null, version);

    private async Task<bool> IsNewAsync(GrainId grain, string name) =>
        (await ReadOwnAsync().ConfigureAwait(false)).Find($"{grain}", name) is { IsNew: true };

    private async Task<ReminderResult> ExecuteAsync(ReminderCommand command, bool isScheduled, CancellationToken cancellationToken)
    {
        var isMarked = isScheduled && _scheduling.TryAdd((command.Grain, command.Name), true);
        try
        {
            return await _machine.ExecuteAsync(command, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            if (isMarked)
                _scheduling.TryRemove((command.Grain, command.Name), out _);
        }
    }

    /// <summary>Adds what all versions of the rules have in common.</summary>
    private Func<ReminderState, ReminderCommand, (ReminderState, ReminderResult)> Rules(
        Func<ReminderState, ReminderCommand, (ReminderState, ReminderResult)> apply
    ) =>
        (state, command) =>
        {
            if (state.IsFrozen || command.Freezes)
                return (state with { IsFrozen = true }, new(Done: false, state.Version) { IsFrozen = true });
            if (!command.HasTicked && !_scheduling.ContainsKey((command.Grain, command.Name)))
                OnWritten(command.Grain);
            return apply(state, command);
        };
}
