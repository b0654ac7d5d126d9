using Actors.Log.Machines;
using Microsoft.Extensions.Logging;

namespace Actors.Log.Locks;

/// <summary>The state machine of a lock service, with all versions of its rules, and what this process has seen of its grants.</summary>
internal sealed class LockMachine : IAsyncDisposable
{
    private const string Remedy = "Release locks, or raise LockOptions.Quota in all processes. At the quota, new locks are refused.";

    private readonly ReplicatedStateMachine<LockState, LockCommand, LockChange> _machine;
    private readonly MachineQuota _quota;
    private readonly LeaseWatch? _seen;
    private volatile bool _hasGroups;

    public LockMachine(IRegisters registers, string name, LockOptions options, TimeProvider time, ILoggerFactory? loggers)
    {
        (Watch, _quota, _seen) = (new LeaseWatch(time, options.Drift), options.Quota, options.Seen);
        // The log keeps the system's clock. Otherwise a test that sets the time of leases would stop the log.
        _machine = new(registers, name, LockState.Empty, Apply, options.Machine, loggers: loggers)
        {
            OwnRules = [ApplyWithGroups],
            HasLeases = true,
            Demand = Demand,
            Role = _seen is null ? MachineRole.Member : MachineRole.Onlooker,
            Renews = static command => command.Action is LockAction.Renew or LockAction.RenewGroup ? command.Lease : null,
            Restored = static (state, least) => state.Restored(least),
            Limit = new(_quota, SizeOf, "locks", Remedy),
        };
    }

    public LeaseWatch Watch { get; }

    /// <summary>Join it while a caller waits for <see cref="Watch"/>.</summary>
    public SlotDemand Demand { get; } = new(TimeProvider.System);

    /// <inheritdoc cref="Infrastructure.ILogRegisters.Ended"/>
    public CancellationToken Ended => _machine.Ended;

    public Action<Exception> OnRenewalFailure => field ??= _machine.RestartsOf("the lock renewals");

    /// <summary>Whether the machine is known to have <see cref="LockAction.RenewGroup"/>. Then it always will.</summary>
    public bool HasGroups => _hasGroups;

    /// <summary>Begins to bring the rules that have groups, and goes on until the machine follows them.</summary>
    public Task BringGroupsAsync() => _machine.BringRulesAsync(CancellationToken.None);

    public Task<LockChange> ExecuteAsync(LockCommand command, CancellationToken cancellationToken) =>
        _machine.ExecuteAsync(command, cancellationToken);

    /// <summary>The locks with all changes that were answered before the call.</summary>
    public async Task<LockState> QueryAsync(CancellationToken cancellationToken)
    {
        var state = (await _machine.QueryAsync(cancellationToken).ConfigureAwait(false)).State;
        _seen?.OnQueried(state);
        return state;
    }

    /// <summary>The time until a grant is over, from its first sight in this process.</summary>
    public TimeSpan ShownLeftOf(string name, LockHold grant) =>
        TimeSpan.FromTicks(Math.Min(Watch.LeftOf(name, grant).Ticks, _seen?.LeftOf(name, grant).Ticks ?? long.MaxValue));

    /// <summary>The locks as this process knows them, with all of its own commands that were answered.</summary>
    public async Task<LockState> QueryStaleAsync(CancellationToken cancellationToken) =>
        (await _machine.QueryStaleAsync(cancellationToken).ConfigureAwait(false)).State;

    public ValueTask DisposeAsync() => _machine.DisposeAsync();

    private (LockState, LockChange) Apply(LockState state, LockCommand command) => Watched(state, command, state.Apply(command));

    private (LockState, LockChange) ApplyWithGroups(LockState state, LockCommand command)
    {
        _hasGroups = true;
        return Watched(state, command, state.ApplyWithGroups(command));
    }

    private (LockState, LockChange) Watched(LockState before, LockCommand command, (LockState State, LockChange) after)
    {
        Watch.OnApplied(before, command, after.State);
        return after;
    }

    /// <summary>Without the grants that are over: they stay until an acquisition needs their room.</summary>
    private (long, int) SizeOf(LockState state)
    {
        if (!_quota.IsNear((state.Bytes, state.Held.Count)))
            return (state.Bytes, state.Held.Count);
        var held = state.Held.Where(each => Watch.LeftOf(each.Key, state.GrantOf(each.Key)!) > TimeSpan.Zero).ToList();
        return (held.Sum(each => LockState.SizeOf(each.Key, each.Value)), held.Count);
    }
}
