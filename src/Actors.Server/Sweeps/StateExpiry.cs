using Actors.Server.GrainState;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using static Actors.Server.Sweeps.Pauses;

namespace Actors.Server.Sweeps;

/// <summary>Runs the passes of the storages with <see cref="WriteOnceGrainStorageOptions.ExpireAfter"/>. Of the nodes and guests that
/// have the option, the first by name runs them. If two silos do, they only waste work.</summary>
internal sealed class StateExpiry(
    IServiceProvider services,
    IEnumerable<StorageName> names,
    IOptionsMonitor<WriteOnceGrainStorageOptions> storages,
    IOptions<WriteOnceOptions> options,
    IOptions<SiloOptions> silo,
    IGrainFactory grains,
    LiveNodes silos,
    SweepHealth health,
    TimeProvider time
)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);

    /// <summary>The storages of this silo whose states expire, and after what time.</summary>
    public IReadOnlyDictionary<string, TimeSpan> Storages { get; } =
        names
            .Select(storage => (storage.Name, storages.Get(storage.Name).ExpireAfter))
            .Where(storage => storage.ExpireAfter is not null)
            .ToDictionary(storage => storage.Name, storage => storage.ExpireAfter!.Value);

    public Task RepeatAsync(CancellationToken stopping) => Task.WhenAll(Storages.Keys.Select(storage => RepeatAsync(storage, stopping)));

    /// <summary>Runs one pass on this silo.</summary>
    /// <returns>Whether it has failed on no state.</returns>
    /// <inheritdoc cref="ExpiryPass.RunAsync" path="/exception"/>
    public Task<bool> RunAsync(string storage, CancellationToken cancellationToken) =>
        RunAsync(storage, NewPass(isPatient: false, cancellationToken));

    private Pass NewPass(bool isPatient, CancellationToken token) =>
        new(options.Value, isUrgent: false, time, token) { IsPatient = isPatient };

    private Task<bool> RunAsync(string storage, Pass pass) => health.WatchAsync(SubjectOf(storage), pass, async () =>
        {
            var registers = services.GetRequiredService<SiloRegisters>().Registers;
            await ActivatorUtilities.CreateInstance<ExpiryPass>(services, storage, Storages[storage], pass, registers).RunAsync();
            return pass.Failed == 0;
        });

    private static string SubjectOf(string storage) => $"expiry/{storage}";

    private async Task RepeatAsync(string storage, CancellationToken stopping)
    {
        var interval = Min(Max(Storages[storage] / 16, PauseMin), PauseMax);
        for (var pause = Min(interval, Settling); ; )
        {
            await Task.Delay(pause, time, stopping);
            pause = await TryRunAsync(storage, stopping) ? interval : Min(interval, RetryMax);
        }
    }

    private async Task<bool> TryRunAsync(string storage, CancellationToken stopping)
    {
        try
        {
            if (await HasTurnAsync(storage).WaitAsync(stopping))
                return await RunAsync(storage, NewPass(isPatient: true, stopping));
            health.Forget(SubjectOf(storage));
            return true;
        }
        catch (Exception)
        {
            // The pass has reported it.
            return false;
        }
    }

    private async Task<bool> HasTurnAsync(string storage)
    {
        foreach (var earlier in silos.Names.Where(name => string.CompareOrdinal(name, silo.Value.SiloName) < 0))
            try
            {
                if (await grains.GetGrain<IExpiryGrain>(earlier).ExpiresAsync(storage).WaitAsync(options.Value.OperationTimeout, time))
                    return false;
            }
            catch (Exception)
            {
                // It is down, or runs an earlier release.
            }
        return true;
    }
}
