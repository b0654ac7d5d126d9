using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>On a busy machine, a healthy silo may be silent for seconds.</summary>
internal static class BusyMachine
{
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(10);

    /// <summary>Only for clusters in which no silo is killed: each question would wait for that silo.</summary>
    public static ISiloBuilder WithLongTimeouts(this ISiloBuilder silo) =>
        silo.Configure<WriteOnceClusteringOptions>(o => o.MessageTimeout = o.ConnectTimeout = SilenceMax)
            .Configure<WriteOnceOptions>(o => o.MessageTimeout = o.Proposer.NoQuorumAfter = SilenceMax)
            .ConfigureServices(services => services.PostConfigure<ClusterMembershipOptions>(o => o.NumMissedProbesLimit = 10));

    /// <summary>The first status for which all nodes vote and all sources of problems have answered in time.</summary>
    public static async Task<ClusterStatus> GetCompleteStatusAsync(this IClusterOperator cluster)
    {
        ClusterStatus status = null!;
        await Eventually.IsAsync("all nodes vote, and all silos report their problems", async () =>
            (status = await cluster.GetStatusAsync(TestContext.Current.CancellationToken)).Problems.All(problem =>
                problem.Name is not ("node-not-voting" or "problems-unknown")
            )
        );
        return status;
    }

    /// <summary>Reads all pages, because a page also ends after a second.</summary>
    public static async Task<List<StoredState>> ListAllStatesAsync(this IStoredData data, string type, int pageSize, bool withBytes)
    {
        var (states, after) = (new List<StoredState>(), default(string));
        do
        {
            var page = await data.ListStatesAsync(type, after, pageSize, withBytes, TestContext.Current.CancellationToken);
            states.AddRange(page.States);
            after = page.Next;
        } while (after is not null);
        return states;
    }

    /// <summary>Until silos know each other, Orleans may activate a grain twice, or find no silo for its class.</summary>
    public static Task KnowEachOtherAsync(params IEnumerable<IServiceProvider> silos) =>
        Eventually.IsAsync("the silos know each other", () => Task.FromResult(silos.All(silo => silos.All(other => Knows(silo, other)))));

    private static bool Knows(IServiceProvider silo, IServiceProvider other) =>
        silo.GetRequiredService<IClusterManifestProvider>()
            .Current.Silos.ContainsKey(other.GetRequiredService<ILocalSiloDetails>().SiloAddress);
}
