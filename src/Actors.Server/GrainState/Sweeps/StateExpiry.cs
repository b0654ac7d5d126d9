using Actors.Server.Background;
using Actors.Server.Census;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using static Actors.Server.Sweeps.Pauses;

namespace Actors.Server.Sweeps;

/// <summary>Runs on a node the passes of the storages whose states expire. The silos declare which these are, so the node needs neither
/// the storage nor the classes.</summary>
internal sealed class StateExpiry(
    IServiceProvider services,
    SiloCensus census,
    FirstVoter turn,
    IOptions<WriteOnceOptions> options,
    SweepHealth health,
    TimeOfDay now,
    Scheduler scheduler,
    [OwnClock] TimeProvider time
)
{
    /// <summary>Each storage has a routine of its own, so a large one delays no other.</summary>
    public Task RepeatAsync(CancellationToken stopping)
    {
        var runner = scheduler.Until(stopping);
        return runner.RunAsync(new("expiry", health.Failures, BeginAsync));

        Task<PassResult> BeginAsync(CancellationToken _)
        {
            foreach (var storage in census.Latest?.Expiring.Keys ?? [])
                runner.Begin(RoutineOf(storage));
            return Task.FromResult<PassResult>(new PassResult.Done());
        }
    }

    /// <summary>Runs one pass on this node.</summary>
    /// <returns>Whether it has failed on no state.</returns>
    /// <inheritdoc cref="ExpiryPass.RunAsync" path="/exception"/>
    public async Task<bool> RunAsync(string storage, CancellationToken cancellationToken) =>
        await PassAsync(storage, retriesIndefinitely: false, cancellationToken) is PassResult.Done;

    private static string SubjectOf(string storage) => $"expiry/{storage}";

    private Routine RoutineOf(string storage)
    {
        var lead = Lead();
        return new(SubjectOf(storage), health.Failures, token => PassAsync(storage, retriesIndefinitely: true, token))
        {
            HasTurnAsync = turn.HasTurnAsync,
            First = Settling,
            Interval = PauseMax,
            Retry = _ => RetryMax,
            IsWanted = () => census.Latest!.Expiring.ContainsKey(storage),
            IsDue = (waited, pause) =>
            {
                // The rule may change during a pause.
                var shortest = census.Latest!.Expiring.GetValueOrDefault(storage, TimeSpan.MaxValue);
                if (waited + Max(Lead() - lead, TimeSpan.Zero) < Min(shortest / 16, pause))
                    return false;
                lead = Lead();
                return true;
            },
        };
    }

    /// <summary>Grows when the time of day is set forward, as a test does. That counts as a part of the pause.</summary>
    private TimeSpan Lead() => now() - DateTimeOffset.UnixEpoch - time.GetElapsedTime(0);

    private async Task<PassResult> PassAsync(string storage, bool retriesIndefinitely, CancellationToken token)
    {
        using var pass = new Pass(SubjectOf(storage), options.Value, isUrgent: false, scheduler, token)
        {
            RetriesIndefinitely = retriesIndefinitely,
        };
        var work = ActivatorUtilities.CreateInstance<ExpiryPass>(
            services,
            storage,
            pass,
            services.GetRequiredService<SiloRegisters>().Registers
        );
        return await health.MeasureAsync(pass, work.RunAsync);
    }
}
