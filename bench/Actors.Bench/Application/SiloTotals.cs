using System.Runtime;
using Actors.Bench.Results;
using Actors.Bench.Storage;

namespace Actors.Bench.Application;

/// <summary>What a silo has done since its start.</summary>
internal static class SiloTotals
{
    public static Measurement Read(IServiceProvider services, SiloOrder.Totals order) =>
        Measurement.None with
        {
            CompileS = JitInfo.GetCompilationTime().TotalSeconds,
        };
}
