using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Background;
using Actors.Server.Declarations;
using Actors.Server.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Features;

/// <summary>The schedules as operators see them, at any silo. A schedule has an expression if a running silo has it.</summary>
internal interface IClusterSchedules : ISchedules;

/// <summary>Works on the stored schedules, so it needs no silo that has them. Only the next occurrence takes a calendar.</summary>
internal sealed class ClusterSchedules(IServiceProvider services, FeatureSilos silos, [OwnClock] TimeProvider time, ILoggerFactory loggers)
    : IClusterSchedules,
        IDisposable
{
    private readonly Watched<ScheduleStore> _stores = new(
        serviceId =>
            new(services, new ClockNodes(services), services.GetRequiredService<TimeProvider>(), loggers) { ShownService = serviceId },
        time
    );

    public async Task<IReadOnlyList<ScheduleStatus>> ListAsync(CancellationToken cancellationToken = default)
    {
        var all = new List<ScheduleStatus>();
        foreach (var serviceId in await silos.ServiceIdsAsync(FeatureKinds.Schedule, cancellationToken))
            all.AddRange(await CompleteAsync(await BoardOf(serviceId).ListAsync(cancellationToken), serviceId, cancellationToken));
        return all;
    }

    public Task<bool> RunAsync(string name, CancellationToken cancellationToken = default) =>
        SteerAsync(id => BoardOf(id).RunAsync(name, cancellationToken), cancellationToken);

    public Task<bool> CancelAsync(string name, DateTimeOffset? planned = null, CancellationToken cancellationToken = default) =>
        SteerAsync(id => BoardOf(id).CancelAsync(name, planned, cancellationToken), cancellationToken);

    public Task<bool> PauseAsync(string name, CancellationToken cancellationToken = default) =>
        SteerAsync(id => BoardOf(id).PauseAsync(name, cancellationToken), cancellationToken);

    public Task<bool> ResumeAsync(string name, CancellationToken cancellationToken = default) =>
        SteerAsync(id => BoardOf(id).ResumeAsync(name, cancellationToken), cancellationToken);

    public Task<bool> RemoveAsync(string name, CancellationToken cancellationToken = default) =>
        SteerAsync(id => BoardOf(id).RemoveAsync(name, cancellationToken), cancellationToken);

    public void Dispose() => _stores.CloseAfter(TimeSpan.Zero);

    private ISchedules BoardOf(string serviceId) =>
        (serviceId == silos.Own.ServiceId ? services.GetService<ISchedules>() : null) ?? new ScheduleBoard([], _stores.Look(serviceId));

    /// <summary>Of two applications with a schedule of one name, the first counts.</summary>
    private async Task<bool> SteerAsync(Func<string, Task<bool>> steer, CancellationToken cancellationToken)
    {
        foreach (var serviceId in await silos.ServiceIdsAsync(FeatureKinds.Schedule, cancellationToken))
            if (await steer(serviceId))
                return true;
        return false;
    }

    /// <summary>Adds what other silos know of the schedules that this one lacks.</summary>
    private async Task<IEnumerable<ScheduleStatus>> CompleteAsync(
        IReadOnlyList<ScheduleStatus> stored,
        string serviceId,
        CancellationToken cancellationToken
    )
    {
        var lacking = stored.Where(schedule => schedule.Expression is null).Select(schedule => schedule.Name).ToList();
        if (lacking.Count == 0)
            return stored;
        var running = await silos.RunningAsync(FeatureKinds.Schedule, serviceId, cancellationToken);
        var (told, asked) = (new List<ScheduleStatus>(), new HashSet<RunningSilo>());
        foreach (var holders in lacking.Select(name => running[name]).Where(holders => !asked.IsSupersetOf(holders)))
        {
            if (await silos.ChooseAsync(holders, cancellationToken) is { } silo)
                told.AddRange(await ListAtAsync(silo));
            asked.UnionWith(holders);
        }
        return from schedule in stored
            let declared = running[schedule.Name].FirstOrDefault()?.Declaration!.Find(FeatureKinds.Schedule, schedule.Name)
            select schedule.Expression is not null || declared is null
                ? schedule
                : told.Find(each => each.Name == schedule.Name && each.Expression is not null)
                    ?? schedule with
                    {
                        Expression = declared.ValueOf(nameof(schedule.Expression)),
                        TimeZone = declared.ValueOf(nameof(schedule.TimeZone)),
                    };
    }

    private async Task<IReadOnlyList<ScheduleStatus>> ListAtAsync(RunningSilo silo) =>
        await silos.TryAsync(silo, each => each.ListSchedulesAsync()) is { } json
            ? JsonSerializer.Deserialize(json, OperatorJson.Default.IReadOnlyListScheduleStatus)!
            : [];
}
