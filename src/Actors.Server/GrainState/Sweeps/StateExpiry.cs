using Actors.Server.Census;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using static Actors.Server.Sweeps.Pauses;

namespace Actors.Server.Sweeps;

/// <summary>Runs on a node the passes of the storages whose states expire. The silos declare which these are, so the node needs neither
/// the storage nor the classes.</summary>
internal sealed class StateExpiry(
    IServiceProvider services,
    SiloCensus census,
    SweepTurn turn,
    IOptions<WriteOnceOptions> options,
    SweepHealth health,
    TimeOfDay now,
    [OwnClock] TimeProvider time
)
{
    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);

    /// <summary>Each storage has a loop of its own, so a large one delays no other.</summary>
    public async Task RepeatAsync(CancellationToken stopping)
    {
        var loops = new Dictionary<string, Task>();
        while (!stopping.IsCancellationRequested)
        {
            foreach (var storage in census.Latest?.Expiring.Keys ?? [])
                if (loops.GetValueOrDefault(storage) is not { IsCompleted: false })
                    loops[storage] = RepeatAsync(storage, stopping);
            await Task.Delay(PauseMin, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        await Task.WhenAll(loops.Values);
    }

    /// <summary>Runs one pass on this node.</summary>
    /// <returns>Whether it has failed on no state.</returns>
    /// <inheritdoc cref="ExpiryPass.RunAsync" path="/exception"/>
    public Task<bool> RunAsync(string storage, CancellationToken cancellationToken) =>
        RunAsync(storage, NewPass(isPatient: false, cancellationToken));

    private Pass NewPass(bool isPatient, CancellationToken token) =>
        new(options.Value, isUrgent: false, time, token) { IsPatient = isPatient };

    private Task<bool> RunAsync(string storage, Pass pass) => health.WatchAsync(SubjectOf(storage), pass, async () =>
        {
            var registers = services.GetRequiredService<SiloRegisters>().Registers;
            await ActivatorUtilities.CreateInstance<ExpiryPass>(services, storage, pass, registers).RunAsync();
            return pass.Failed == 0;
        });

    private static string SubjectOf(string storage) => $"expiry/{storage}";

    /// <summary>Ends when no state of the storage expires any more. The rule may change during a pause.</summary>
    private async Task RepeatAsync(string storage, CancellationToken stopping)
    {
        var (ended, pauseMax, lead) = (time.GetTimestamp(), Settling, Lead());
        while (census.Latest!.Expiring.TryGetValue(storage, out var shortest))
        {
            if (time.GetElapsedTime(ended) + Max(Lead() - lead, TimeSpan.Zero) >= Min(shortest / 16, pauseMax))
            {
                lead = Lead();
                pauseMax = await TryRunAsync(storage, stopping) ? PauseMax : RetryMax;
                ended = time.GetTimestamp();
            }
            await Task.Delay(PauseMin, time, stopping);
        }
        health.Forget(SubjectOf(storage));
    }

    /// <summary>Grows when the time of day is set forward, as a test does. That counts as a part of the pause.</summary>
    private TimeSpan Lead() => now() - DateTimeOffset.UnixEpoch - time.GetElapsedTime(0);

    private async Task<bool> TryRunAsync(string storage, CancellationToken stopping)
    {
        try
        {
            return !await turn.IsOursAsync(SubjectOf(storage), stopping) || await RunAsync(storage, NewPass(isPatient: true, stopping));
        }
        catch (Exception)
        {
            // The turn or the pass has reported it.
            return false;
        }
    }
}
