using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Microsoft.Extensions.Logging;

namespace Actors.Log.Machines;

/// <summary>All registers of a machine: the log of its commands, its snapshots, and the hashes of its states.</summary>
internal sealed class MachineRegisters(IRegisters registers, string name, StateMachineOptions options, ILogger? logger = null)
{
    private volatile Proposal? _fields;

    public LogSlots Log { get; } = new(registers, name, logger: logger);

    public SnapshotStore Snapshots { get; } =
        new(new LogSlots(registers, SnapshotsOf(name)), new LogSlots(registers, name), options.SnapshotBytesMax);

    public StateComparison Comparison { get; } =
        new(new LogSlots(registers, $"{name}/states"), new LogSlots(registers, $"{name}/early"), options.SnapshotDistance);

    public TrimVeto Veto { get; } = new(new LogSlots(registers, $"{name}/whole"), options.SnapshotDistance);

    /// <summary>Whether commands and hashes may have public fields. A replica of 0.9 ignores fields, and would compute another state. So
    /// the first process to ask decides it permanently: yes, unless the log has begun without that decision. Ask before each append,
    /// and no earlier: a cluster that has only been read can still be restored.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async ValueTask<bool> AllowsFieldsAsync(CancellationToken cancellationToken)
    {
        if (_fields is not { } winner)
        {
            var isNew = await Log.ReadAsync(0, cancellationToken).ConfigureAwait(false) is null;
            var own = new RegisterValue(isNew ? "true"u8.ToArray() : "false"u8.ToArray(), "application/json");
            _fields = winner = await Log.Of($"{name}/fields")
                .DecideAsync(0, new(ProposalId.New(), own), cancellationToken)
                .ConfigureAwait(false);
        }
        return winner.Value.Bytes.Span.SequenceEqual("true"u8);
    }

    /// <summary>Trims all that the two newest snapshots make unnecessary. They are decided, so a quorum holds them. The newest must be the
    /// caller's own, and the other one must be valid; otherwise, or under a veto, nothing is trimmed.</summary>
    /// <param name="own">The first slot after those in the snapshot that the caller has written.</param>
    public async Task TrimAsync(long own, CancellationToken cancellationToken)
    {
        var kept = await Snapshots.FindAsync(cancellationToken).ConfigureAwait(false);
        if (kept.Count < SnapshotStore.Kept || kept[0].Manifest.Next != own || kept[^1].Manifest.Next >= own)
            return;
        if (await Veto.HoldsAsync(own, cancellationToken).ConfigureAwait(false))
            return;
        if (await Snapshots.LoadAsync(kept[^1].Manifest, cancellationToken).ConfigureAwait(false) is null)
            return;
        var below = kept[^1].Manifest.Next;
        await Log.TrimAsync(below, cancellationToken).ConfigureAwait(false);
        await Comparison.TrimAsync(below, cancellationToken).ConfigureAwait(false);
        await Snapshots.TrimAsync(kept, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Trims everything, for a machine that is no longer needed. No process can follow it afterwards.</summary>
    /// <exception cref="RegisterException">Parts may be left.</exception>
    public async Task EraseAsync(CancellationToken cancellationToken)
    {
        var end = await EraseAsync(Log, cancellationToken).ConfigureAwait(false);
        await Comparison.TrimAsync(end, cancellationToken).ConfigureAwait(false);
        await EraseAsync(Log.Of(SnapshotsOf(name)), cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Whether the machine was erased. No other trim takes the last slot of its snapshots.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<bool> IsErasedAsync(CancellationToken cancellationToken)
    {
        var snapshots = Log.Of(SnapshotsOf(name));
        return await snapshots.FindEndAsync(0, cancellationToken).ConfigureAwait(false) is > 0 and var end
            && await snapshots.ReadAsync(end - 1, cancellationToken).ConfigureAwait(false) == TrimmedSlot.Proposal;
    }

    private static string SnapshotsOf(string name) => $"{name}/snapshots";

    /// <summary>Slots near the end may hold votes, or decisions behind a gap.</summary>
    private static async Task<long> EraseAsync(LogSlots log, CancellationToken cancellationToken)
    {
        var end = await log.FindEndAsync(0, cancellationToken).ConfigureAwait(false) + LogReplica.Reach;
        return await log.TrimAsync(end, cancellationToken).ConfigureAwait(false) > 0
            ? end
            : throw new NoQuorumException($"Log '{log.Name}': no node has answered a trim.", "Retry when more nodes are up.");
    }
}

/// <summary>The surroundings of a state machine.</summary>
/// <param name="Options">Valid options.</param>
/// <param name="Version">The latest version of the rules that this process knows.</param>
/// <param name="IsOwn">Whether it is a machine of this library.</param>
internal sealed record MachineHost(MachineRegisters Registers, StateMachineOptions Options, int Version, bool IsOwn, TimeProvider Time)
{
    public string Name => Registers.Log.Name;

    public ILogger Logger => Registers.Log.Logger;

    /// <inheritdoc cref="LogDriver.Demand"/>
    public SlotDemand? Demand { get; init; }

    /// <summary>Where the machine tells of its health; null if that is not the business of this process.</summary>
    public RunningMachines? Machines => Options.IsOnlyShown ? null : Registers.Log.Machines;
}
