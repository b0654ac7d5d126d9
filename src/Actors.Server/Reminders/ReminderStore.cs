using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Reminders;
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
    /// <summary>Each read of a grain's reminders passes its removed ones. So many of them do not wait for the sweep.</summary>
    public const int RemovedMax = 128;

    private const int PurgedMax = 10_000;

    private readonly IReminderSilos _silos;
    private readonly ReminderRows _rows;
    private readonly ReminderRanges _ranges;
    private readonly ReminderConversion _conversion;
    private readonly ReminderLogNames _names;

    /// <param name="services">Those of the silo.</param>
    /// <param name="serviceId">Names the table.</param>
    /// <param name="isOnlyShown">Whether this silo opens the table for an operator.</param>
    /// <param name="countEarlier">Returns how many silos have their turns to convert before this one.</param>
    public ReminderStore(IServiceProvider services, string serviceId, bool isOnlyShown, Func<CancellationToken, Task<int>> countEarlier)
    {
        var (logs, registers) = (services.GetRequiredService<GrainLogs>(), services.GetRequiredService<SiloRegisters>().Registers);
        var (names, callTime) = (
            ReminderLogNames.OfService(serviceId),
            services.GetRequiredService<IOptions<WriteOnceOptions>>().Value.CallTime
        );
        var lane = new AdmissionLane(registers.Gate, callTime, $"Reminders of '{serviceId}'");
        _silos = services.GetRequiredService<IReminderSilos>();
        _rows = new(logs, names, lane, callTime.Timeout, _silos.ConfirmAsync);
        _ranges = new(registers, logs, names, lane, services.GetRequiredService<ILogger<ReminderRanges>>());
        _conversion = new(services, serviceId, _ranges, isOnlyShown, countEarlier);
        _names = names;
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
        List<string> removed = [];
        await _ranges.ReadAsync(selection, TakeSelected, cancellationToken).ConfigureAwait(false);
        if (removed.Count >= RemovedMax)
            _silos.Purge(removed);

        void TakeSelected(string log, ReminderRow? row)
        {
            if (row is not null && selection.Has(row.Grain))
                take(row);
            else if (row is null && selection.Grain is not null && removed.Count < PurgedMax)
                removed.Add(log);
        }
    }

    /// <summary>The rows of one page, and the hash up to which these are all.</summary>
    public async Task<(List<ReminderRow> Rows, uint Last)> ReadAsync(PageRead page, CancellationToken cancellationToken)
    {
        var (rows, section) = (new List<ReminderRow>(), _names.SectionOf(GrainType.Create(page.Class)));
        await OpenAsync(cancellationToken).ConfigureAwait(false);
        return (rows, await _ranges.ReadStartAsync(section, page.Range, Take, cancellationToken).ConfigureAwait(false));

        void Take(string log, ReminderRow? row)
        {
            // The ticks in memory share the bytes of their type and name.
            if (row is not null && rows is [.., var last] && last.Grain.Type == row.Grain.Type && last.Name == row.Name)
                rows.Add(row with { Grain = new(last.Grain.Type, row.Grain.Key), Name = last.Name });
            else if (row is not null)
                rows.Add(row);
        }
    }

    /// <summary>The single rows, once all reminders have one.</summary>
    public async ValueTask<ReminderRows> RowsAsync(CancellationToken cancellationToken)
    {
        await OpenAsync(cancellationToken).ConfigureAwait(false);
        return _rows;
    }

    /// <summary>A removal that matches no version. A failed registration may have left a vote, which a read does not show.</summary>
    /// <returns>The reminder, if there is one.</returns>
    public async Task<ReminderRow?> SettleAsync(GrainId grain, string name, CancellationToken token) =>
        await (await RowsAsync(token).ConfigureAwait(false)).RemoveAsync(grain, name, version: null, token).ConfigureAwait(false);

    public void Dispose() => _conversion.Dispose();
}
