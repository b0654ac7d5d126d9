using System.Diagnostics;
using Actors.Bench.Results;
using Actors.Server.Repairs;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Storage;

/// <summary>Runs the product's repair on orders.</summary>
internal sealed class SiloRepairs(ClusterRepair repair)
{
    /// <summary>Takes the place of the service that repairs all the time.</summary>
    public static void Add(IServiceCollection services) =>
        services.AddSingleton<SiloRepairs>().Remove(services.Single(service => service.ImplementationType == typeof(RepairService)));

    /// <inheritdoc cref="SiloOrder.Sync"/>
    public async Task<Measurement> SyncAsync(bool scans, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        if (await repair.SyncAsync(scans, _ => Task.CompletedTask, cancellationToken) is { Refusal: { } refusal })
            throw new BenchException(refusal);
        return Measurement.None with { ReadyS = Stopwatch.GetElapsedTime(began).TotalSeconds };
    }
}
