using Actors.Log.Machines;
using Microsoft.Extensions.Logging;

namespace Actors.Log.KeyValues;

/// <summary>Is told of each state of a map as this process applies the log, one call at a time.</summary>
internal interface IKeyValueObserver
{
    /// <summary>The process begins with a state: at first, and each time that it has fallen behind the log.</summary>
    void OnLoaded(KeyValueState state);

    /// <summary>A command made a new state. <see cref="KeyValueState.Changes"/> says how.</summary>
    void OnApplied(KeyValueState state);
}

/// <summary>Makes the state machine of a map, with all versions of its rules.</summary>
internal sealed record KeyValueMachine(
    IRegisters Registers,
    string Name,
    StateMachineOptions? Options,
    TimeProvider Time,
    ILoggerFactory? Loggers
)
{
    /// <summary>The version of the rules that has expiry and transactions, and in which a watch can go on at any version.</summary>
    public const int Rules = 2;

    private const string Remedy = "Remove items, or give the map a larger quota in all processes. A full map refuses to grow.";

    /// <summary>The quota of the changes that this process makes; null if it makes none.</summary>
    public MachineQuota? Quota { get; init; }

    public ReplicatedStateMachine<KeyValueState, KeyValueCommand, KeyValueResult> New(
        MachineRole role,
        params IKeyValueObserver[] observers
    )
    {
        return new(Registers, Name, KeyValueState.Empty, (state, command) => Apply(state, command, 1), Options, Time, Loggers)
        {
            OwnRules = [(state, command) => Apply(state, command, Rules)],
            Upgraded = (state, _) => Observed(state, state.Upgraded()),
            Restored = (state, least) => Observed(state, state.Restored(least)),
            Loaded = state => Array.ForEach(observers, observer => observer.OnLoaded(state)),
            Role = role,
            Demand = new(Time),
            Limit =
                role == MachineRole.Member && Quota is not null
                    ? new(Quota, static state => (state.Bytes, state.Items.Count), "keys", Remedy)
                    : null,
        };

        (KeyValueState, KeyValueResult) Apply(KeyValueState state, KeyValueCommand command, int rules)
        {
            var (after, result) = state.Apply(command, rules);
            return (Observed(state, after), result);
        }

        KeyValueState Observed(KeyValueState before, KeyValueState after)
        {
            if (!ReferenceEquals(before, after))
                foreach (var observer in observers)
                    observer.OnApplied(after);
            return after;
        }
    }
}
