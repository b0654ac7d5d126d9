using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Log.Machines;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Reminders;

/// <summary>
/// The reminders of a service, wherever they are at present. They begin in a <see cref="ReminderMachine"/>. In
/// <see cref="FormatRange.V16"/>, that machine is frozen, and all changes go to <see cref="ReminderRows"/>. Until the
/// <see cref="ReminderConversion"/> has ended, a reminder without a row is that of the frozen machine, and is copied before its first
/// change.
/// </summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
internal sealed class ReminderStore : IAsyncDisposable
{
    private readonly ILogRegisters _registers;
    private readonly ReminderRows _rows;
    private readonly ReminderRanges _ranges;
    private readonly ReminderLogNames _names;
    private readonly Lazy<ReminderMachine> _machine;
    private readonly Func<ReminderShare?> _share;
    private readonly bool _isOnlyShown;
    private volatile ReminderState? _frozen;
    private volatile bool _hasLooked,
        _isCopied;

    /// <param name="services">Those of the silo.</param>
    /// <param name="serviceId">Names the table.</param>
    /// <param name="isOnlyShown">Whether this silo opens the table for an operator. It converts nothing then.</param>
    /// <param name="share">Returns what is told of changes; null if Orleans' service does not tick this table by shares.</param>
    public ReminderStore(IServiceProvider services, string serviceId, bool isOnlyShown, Func<ReminderShare?> share)
    {
        var (logs, loggers) = (services.GetRequiredService<GrainLogs>(), services.GetRequiredService<ILoggerFactory>());
        var callTime = services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.CallTime;
        _registers = services.GetRequiredService<SiloRegisters>().Registers;
        (_names, _isOnlyShown, _share) = (ReminderLogNames.OfService(serviceId), isOnlyShown, share);
        var lane = new AdmissionLane(_registers.Gate, callTime, $"Reminders of '{serviceId}'");
        _rows = new(logs, _names, lane, callTime.Timeout);
        _ranges = new(_registers, logs, _names, lane, loggers.CreateLogger<ReminderRanges>());
        _machine = new(() =>
            new(services.GetRequiredService<IRegisters>(), serviceId, TableQuota.Of(services), isOnlyShown, loggers)
            {
                OnWritten = grain => _share()?.OnWritten(grain),
            }
        );
    }

    /// <summary>Whether the cluster is known to have the format of rows.</summary>
    public bool MayConvert => _registers.Format >= FormatRange.V16;

    /// <summary>The frozen machine, until all its reminders have rows.</summary>
    private ReminderState? Frozen => _isCopied ? null : _frozen;

    /// <summary>Whether all reminders have rows.</summary>
    public async ValueTask<bool> IsCopiedAsync(CancellationToken cancellationToken)
    {
        if (!_isCopied && await _rows.HasReachedAsync(ReminderStages.Copied).WaitAsync(cancellationToken).ConfigureAwait(false))
            _isCopied = true;
        _hasLooked = true;
        return _isCopied;
    }

    /// <summary>Finds out where the reminders are, and loads the machine if it has any. Waits some time for a quorum.</summary>
    /// <returns>Whether first ticks are recorded, which the machine's first rules do not do.</returns>
    public async Task<bool> OpenAsync(CancellationToken cancellationToken) =>
        await ReadMachineAsync(cancellationToken).ConfigureAwait(false) is not { Version: 1 };

    public async Task<ReminderRow?> FindAsync(GrainId grain, string name, CancellationToken cancellationToken)
    {
        if (await ReadMachineAsync(cancellationToken).ConfigureAwait(false) is { } machine)
            return machine.State.Find(grain, name);
        await CopyAsync(grain, name, cancellationToken).ConfigureAwait(false);
        return await _ranges.RetryAsync(token => _rows.FindAsync(grain, name, token), cancellationToken).ConfigureAwait(false);
    }

    /// <param name="selection">Which reminders.</param>
    /// <param name="take">Gets each reminder once, one call at a time.</param>
    /// <param name="cancellationToken">Ends the read.</param>
    public async Task ReadAsync(ReminderSelection selection, Action<ReminderRow> take, CancellationToken cancellationToken)
    {
        var rows =
            await ReadMachineAsync(cancellationToken).ConfigureAwait(false) is { } machine ? machine.State.Select(selection)
            : Frozen is { } frozen ? await ReadBesideAsync(frozen, selection, cancellationToken).ConfigureAwait(false)
            : null;
        if (rows is null)
            await _ranges.ReadAsync(selection, TakeSelected, cancellationToken).ConfigureAwait(false);
        foreach (var row in rows ?? [])
            take(row);

        void TakeSelected(string log, ReminderRow? row)
        {
            if (row is not null && selection.Has(row.Grain))
                take(row);
        }
    }

    /// <summary>Sets a reminder, and returns it as it is stored.</summary>
    /// <param name="row">The reminder.</param>
    /// <param name="isScheduled">Whether Orleans' service on this silo makes the change.</param>
    /// <param name="token">Ends the wait.</param>
    public async Task<ReminderRow> SetAsync(ReminderRow row, bool isScheduled, CancellationToken token)
    {
        var set = await OnMachineAsync(machine => machine.SetAsync(row, isScheduled, token), token).ConfigureAwait(false);
        if (set is not null)
            return set;
        await ChangeRowAsync(row.Grain, row.Name, () => _rows.SetAsync(row, token), isScheduled, token).ConfigureAwait(false);
        _share()?.OnChanged(row.Grain, row, isScheduled);
        return row;
    }

    /// <summary>Removes a reminder if it has a version. If there is none, no registration that has failed can still take effect.</summary>
    public async Task<bool> RemoveAsync(GrainId grain, string name, long? version, bool isScheduled, CancellationToken token) =>
        await OnMachineAsync(machine => machine.RemoveAsync(grain, name, version, isScheduled, token), token).ConfigureAwait(false)
        ?? await ChangeRowAsync(grain, name, () => _rows.RemoveAsync(grain, name, version, token), isScheduled, token)
            .ConfigureAwait(false);

    /// <summary>A removal that matches no version. A failed registration may have left a vote, which a read does not show.</summary>
    public Task SettleAsync(GrainId grain, string name, CancellationToken cancellationToken) =>
        RemoveAsync(grain, name, version: -1, isScheduled: false, cancellationToken);

    /// <summary>Notes the first tick of a reminder if it has a version.</summary>
    public async Task NoteTickAsync(GrainId grain, string name, long version)
    {
        if (await OnMachineAsync(machine => machine.NoteTickAsync(grain, name, version), default).ConfigureAwait(false) is not null)
            return;
        await CopyAsync(grain, name, default).ConfigureAwait(false);
        await _rows.NoteTickAsync(grain, name, version).ConfigureAwait(false);
    }

    /// <summary>Gives each reminder of the frozen machine its row. It may stop at any point, and several silos may do it at once.</summary>
    /// <param name="stepMax">The most reminders of the next step.</param>
    /// <param name="afterStep">Gets the number of reminders that the step has copied, that have rows by now, and that the machine
    /// has.</param>
    /// <param name="cancellationToken">Ends the copy.</param>
    public async Task CopyAllAsync(Func<int> stepMax, Func<int, long, long, Task> afterStep, CancellationToken cancellationToken)
    {
        await OpenAsync(cancellationToken).ConfigureAwait(false);
        if (_isCopied)
            return;
        var (frozen, done) = (_frozen ?? throw new InvariantException($"'{_names.Table}' is not frozen."), 0L);
        foreach (var section in frozen.Select(ReminderSelection.Of(RingPart.Whole)).GroupBy(row => _names.SectionOf(row.Grain.Type)))
        foreach (var some in section.OrderBy(row => row.Grain.GetUniformHashCode()).Chunk(4096))
        {
            var (begun, part) = (
                new HashSet<string>(),
                new RingPart(some[0].Grain.GetUniformHashCode(), some[^1].Grain.GetUniformHashCode())
            );
            await _ranges.ReadAsync(section.Key, [part], (log, _) => begun.Add(log), cancellationToken).ConfigureAwait(false);
            var missing = Array.FindAll(some, row => !begun.Contains(_names.Of(row.Grain, row.Name)));
            done += some.Length - missing.Length;
            for (var at = 0; at < missing.Length; )
            {
                var step = missing[at..Math.Min(missing.Length, at + stepMax())];
                await ClusterRoom.RequireAsync(_registers).ConfigureAwait(false);
                if (!await _rows.TryCopyAsync(step).WaitAsync(cancellationToken).ConfigureAwait(false))
                    return;
                (at, done) = (at + step.Length, done + step.Length);
                await afterStep(step.Length, done, frozen.Size.Keys).ConfigureAwait(false);
            }
        }
        await _rows.ReachAsync(ReminderStages.Copied).WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Trims the machine, once all reminders have rows. Each silo that has followed the machine does so: it may have added a
    /// command or a snapshot after the others' trims.</summary>
    /// <returns>How many reminders the machine had; null if this silo has not followed it.</returns>
    public async Task<int?> EraseMachineAsync(CancellationToken cancellationToken)
    {
        InvariantException.ThrowUnless(_isCopied, $"'{_names.Table}' has reminders without rows, and must not be erased.");
        if (
            _machine.IsValueCreated
            || !await _rows.HasReachedAsync(ReminderStages.Erased).WaitAsync(cancellationToken).ConfigureAwait(false)
        )
        {
            await _machine.Value.EraseAsync(cancellationToken).ConfigureAwait(false);
            await _rows.ReachAsync(ReminderStages.Erased).WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        return Interlocked.Exchange(ref _frozen, null)?.Size.Keys;
    }

    public ValueTask DisposeAsync() => _machine.IsValueCreated ? _machine.Value.DisposeAsync() : default;

    /// <summary>Null if the machine is frozen.</summary>
    private async Task<StateAt<ReminderState>?> ReadMachineAsync(CancellationToken cancellationToken)
    {
        return _isCopied
            ? null
            : await _ranges.RetryAsync(token => OnMachineAsync(ReadAsync, token).AsTask(), cancellationToken).ConfigureAwait(false);

        async Task<StateAt<ReminderState>?> ReadAsync(ReminderMachine machine) =>
            await machine.ReadAsync(cancellationToken).ConfigureAwait(false) is { State.IsFrozen: false } now ? now : null;
    }

    /// <summary>Makes a call on the machine. Returns null, as the call does, if the machine is frozen or gone.</summary>
    private async ValueTask<T?> OnMachineAsync<T>(Func<ReminderMachine, Task<T?>> call, CancellationToken cancellationToken)
    {
        if (_isCopied || _frozen is not null || (!_hasLooked && await IsCopiedAsync(cancellationToken).ConfigureAwait(false)))
            return default;
        try
        {
            if (MayConvert && !_isOnlyShown)
                await _machine.Value.FreezeAsync(cancellationToken).ConfigureAwait(false);
            else if (await call(_machine.Value).ConfigureAwait(false) is { } result)
                return result;
            var state = await _machine.Value.ReadOwnAsync().ConfigureAwait(false);
            InvariantException.ThrowUnless(state.IsFrozen, $"'{_names.Table}' has refused a command, and is not frozen.");
            _frozen = state;
        }
        catch (Exception exception) when (_isCopied || exception.GetBaseException() is LogTrimmedException)
        {
            // The machine may have been erased meanwhile. If it has taken the command, repeating that on the row has the same result.
            if (await IsCopiedAsync(cancellationToken).ConfigureAwait(false))
                return default;
            if (!await _machine.Value.IsErasedAsync(cancellationToken).ConfigureAwait(false))
                throw;
            // The stages were lost with a majority of the nodes.
            await _rows.ReachAsync(ReminderStages.Copied).WaitAsync(cancellationToken).ConfigureAwait(false);
            _isCopied = true;
        }
        return default;
    }

    /// <summary>Makes a change that returns the reminder that it has replaced or removed, and tells that reminder's owner.</summary>
    /// <returns>Whether there was such a reminder.</returns>
    private async Task<bool> ChangeRowAsync(
        GrainId grain,
        string name,
        Func<Task<ReminderRow?>> change,
        bool isScheduled,
        CancellationToken token
    )
    {
        await CopyAsync(grain, name, token).ConfigureAwait(false);
        try
        {
            if (await change().ConfigureAwait(false) is not { } before)
                return false;
            _share()?.OnChanged(grain, before, isScheduled);
            return true;
        }
        catch (Exception exception) when (exception is not (ArgumentException or UnknownOutcomeException { IsOverloaded: true }))
        {
            // The change may have won, and Orleans takes it for failed.
            _share()?.OnChanged(grain, row: null, isScheduled: false);
            throw;
        }
    }

    /// <summary>Gives one reminder its row. So the first version of each row is the machine's, and no copy can undo a later
    /// change.</summary>
    private async ValueTask CopyAsync(GrainId grain, string name, CancellationToken cancellationToken)
    {
        if (Frozen?.Find(grain, name) is { } row && !await _rows.TryCopyAsync([row]).WaitAsync(cancellationToken).ConfigureAwait(false))
            _isCopied = true;
    }

    /// <summary>The rows, and the reminders of the machine that have none. Null if all have been copied by the end of the read: then a row
    /// may be missing because it was purged.</summary>
    private async Task<IEnumerable<ReminderRow>?> ReadBesideAsync(
        ReminderState frozen,
        ReminderSelection selection,
        CancellationToken token
    )
    {
        var begun = new Dictionary<string, ReminderRow?>();
        await _ranges.ReadAsync(selection, (log, row) => begun[log] = row, token).ConfigureAwait(false);
        return await IsCopiedAsync(token).ConfigureAwait(false)
            ? null
            : frozen
                .Select(selection)
                .Where(row => !begun.ContainsKey(_names.Of(row.Grain, row.Name)))
                .Concat(begun.Values.OfType<ReminderRow>().Where(row => selection.Has(row.Grain)));
    }
}
