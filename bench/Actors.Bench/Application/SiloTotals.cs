using System.Runtime;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Application;

/// <summary>What a silo has done since its start.</summary>
internal static class SiloTotals
{
    public static Measurement Read(IServiceProvider services, SiloOrder.Totals order) =>
        (order.OfStore ? OfStore(services) : Measurement.None) with
        {
            Allocated = GC.GetTotalAllocatedBytes(),
            WorkItems = ThreadPool.CompletedWorkItemCount,
            CompileS = JitInfo.GetCompilationTime().TotalSeconds,
        };

    /// <summary>A method of its own, because the assemblies of a release lack the counts.</summary>
    private static Measurement OfStore(IServiceProvider services)
    {
        var counts = services.GetRequiredService<NodeStore>().Files!.Counts;
        return Measurement.None with { RowWrites = counts.RowWrites, Gets = counts.Gets };
    }
}
