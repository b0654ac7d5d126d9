using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Reminders;

/// <summary>The reminders of a service. Each call first waits for the end of the <see cref="ReminderConversion"/>: until then, a reminder
/// may lack its row.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
internal sealed class ReminderStore : IDisposable
{
    private readonly ReminderRows _rows;
    private readonly ReminderRanges _ranges;
    private readonly ReminderConversion _conversion;
    private readonly Func<ReminderShare?> _share;

    /// <param name="services">Those of the silo.</param>
    /// <param name="serviceId">Names the table.</param>
    /// <param name="isOnlyShown">Whether this silo opens the table for an operator.</param>
    /// <param name="share">Returns what is told of changes; null if Orleans' service does not tick this table by shares.</param>
    /// <param name="countEarlier">Returns how many silos have their turns to convert before this one.</param>
    public ReminderStore(
        IServiceProvider services,
        string serviceId,
        bool isOnlyShown,
        Func<ReminderShare?> share,
        Func<CancellationToken, Task<int>> countEarlier
    )
    {
        var (logs, registers) = (services.GetRequiredService<GrainLogs>(), services.GetRequiredService<SiloRegisters>().Registers);
        var (names, callTime) = (
            ReminderLogNames.OfService(serviceId),
            services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.CallTime
        );
        var lane = new AdmissionLane(registers.Gate, callTime, $"Reminders of '{serviceId}'");
        _rows = new(logs, names, lane, callTime.Timeout);
        _ranges = new(registers, logs, names, lane, services.GetRequiredService<ILogger<ReminderRanges>>());
        _conversion = new(services, serviceId, _ranges, isOnlyShown, countEarlier);
        _share = share;
    }

    /// <summary>Waits until all reminders have rows, and some time for a quorum.</summary>
    public Task OpenAsync(CancellationToken cancellationToken) =>
        _conversion.HasEnded
            ? Task.CompletedTask
            : _ranges.RetryAsync(
                async token =>
                {
                    await _conversion.EndAsync(token).ConfigureAwait(false);
                    return true;
                },
                cancellationToken
            );

    public async Task<ReminderRow?> FindAsync(GrainId grain, string name, CancellationToken cancellationToken)
    {
        await OpenAsync(cancellationToken).ConfigureAwait(false);
        return await _ranges.RetryAsync(token => _rows.FindAsync(grain, name, token), cancellationToken).ConfigureAwait(false);
    }

    /// <param name="selection">Which reminders.</param>
    /// <param name="take">Gets each reminder once, one call at a time.</param>
    /// <param name="cancellationToken">Ends the read.</param>
    public async Task ReadAsync(ReminderSelection selection, Action<ReminderRow> take, CancellationToken cancellationToken)
    {
        await OpenAsync(cancellationToken).ConfigureAwait(false);
        await _ranges.ReadAsync(selection, TakeSelected, cancellationToken).ConfigureAwait(false);

        void TakeSelected(string log, ReminderRow? row)
        {
            if (row is not null && selection.Has(row.Grain))
                take(row);
        }
    }

    /// <param name="row">The reminder.</param>
    /// <param name="isScheduled">Whether Orleans' service on this silo makes the change.</param>
    /// <param name="token">Ends the wait.</param>
    public async Task SetAsync(ReminderRow row, bool isScheduled, CancellationToken token)
    {
        await ChangeAsync(row.Grain, () => _rows.SetAsync(row, token), isScheduled, token).ConfigureAwait(false);
        _share()?.OnChanged(row.Grain, row, isScheduled);
    }

    /// <summary>Removes a reminder if it has a version. If there is none, no registration that has failed can still take effect.</summary>
    public Task<bool> RemoveAsync(GrainId grain, string name, long? version, bool isScheduled, CancellationToken token) =>
        ChangeAsync(grain, () => _rows.RemoveAsync(grain, name, version, token), isScheduled, token);

    /// <summary>A removal that matches no version. A failed registration may have left a vote, which a read does not show.</summary>
    public Task SettleAsync(GrainId grain, string name, CancellationToken cancellationToken) =>
        RemoveAsync(grain, name, version: -1, isScheduled: false, cancellationToken);

    /// <summary>Notes the first tick of a reminder if it has a version.</summary>
    public async Task NoteTickAsync(GrainId grain, string name, long version)
    {
        await OpenAsync(CancellationToken.None).ConfigureAwait(false);
        await _rows.NoteTickAsync(grain, name, version).ConfigureAwait(false);
    }

    public void Dispose() => _conversion.Dispose();

    /// <summary>Makes a change that returns the reminder that it has replaced or removed, and tells that reminder's owner.</summary>
    /// <returns>Whether there was such a reminder.</returns>
    private async Task<bool> ChangeAsync(GrainId grain, Func<Task<ReminderRow?>> change, bool isScheduled, CancellationToken token)
    {
        await OpenAsync(token).ConfigureAwait(false);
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
}
