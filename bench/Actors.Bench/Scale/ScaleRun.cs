using Actors.Bench.Storage;
using Actors.Bench.Systems.Actors;
using Actors.Runtime.Tracing;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Bench.Scale;

/// <summary>Gives 3, 6 and 12 silos of this process, in three zones, the same writes of grain state, and counts the work of each node. It
/// takes no times, so the machine may be busy.</summary>
/// <param name="grains">How many grains write.</param>
/// <param name="settings">Where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ScaleRun(int grains, BenchSettings settings, Progress progress)
{
    private const int Zones = 3,
        Callers = 128;

    private static readonly int[] Sizes = [3, 6, 12];

    /// <summary>As JSON, the state has 200 bytes.</summary>
    private static readonly string Value = new('x', 188);

    /// <summary>The last trims follow a second after the last write.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(2),
        Patience = TimeSpan.FromMinutes(2);

    public async Task<ScaleResult> RunAsync(CancellationToken cancellationToken)
    {
        var sizes = new List<ScaleSize>();
        foreach (var nodes in Sizes)
            sizes.Add(await MeasureAsync(nodes, cancellationToken));
        return new(sizes);
    }

    private async Task<ScaleSize> MeasureAsync(int nodes, CancellationToken cancellationToken)
    {
        await using var silos = await LocalSilos.StartAsync(settings.EmptyPlace("scale"), Configure, cancellationToken, nodes);
        await AwaitZonesAsync(silos.Services.GetRequiredService<IClusterOperator>(), cancellationToken);
        progress.Say($"{nodes} nodes vote in {Zones} zones");
        var factory = silos.Services.GetRequiredService<IGrainFactory>();
        var counters = silos.All.Select(services => services.GetRequiredService<NodeCounter>()).ToList();
        var busy = await CountAsync(factory, counters, ScaleResult.BusyWrites, cancellationToken);
        var rare = await CountAsync(factory, counters, writes: 1, cancellationToken);
        var rows = counters.ConvertAll(counter => counter.CountRows());
        return new(nodes, busy, rare, (double)rows.Max(node => node.Values) / grains, (double)rows.Max(node => node.Floors) / grains);
    }

    private static void Configure(ISiloBuilder silo)
    {
        silo.AddWriteOnceGrainStorage(StoringGrains.WriteOnce);
        silo.Configure<WriteOnceNodeOptions>(options => options.Zone = $"z{options.Nodes.Keys.ToList().IndexOf(options.Node!) % Zones}");
        // So many silos share the cores that they may be silent for long.
        silo.Configure<ClusterMembershipOptions>(options => options.ProbeTimeout = Patience);
        silo.Configure<WriteOnceOptions>(options => options.OperationTimeout = options.Proposer.NoQuorumAfter = TimeSpan.FromSeconds(25));
        silo.Services.AddPlacementDirector<KeyPlacement, KeyPlacementDirector>();
        silo.Services.AddSingleton(services => new NodeCounter(
            Path.Combine(services.GetRequiredService<IOptions<WriteOnceNodeOptions>>().Value.DataDirectory, "registers")
        ));
        silo.Services.AddSingleton<INodeObserver>(services => services.GetRequiredService<NodeCounter>());
        silo.Services.AddSingleton<RegisterStoreFactory>(services => services.GetRequiredService<NodeCounter>().Open);
    }

    private static async Task AwaitZonesAsync(IClusterOperator cluster, CancellationToken cancellationToken)
    {
        for (var waited = TimeSpan.Zero; waited < Patience; waited += Quiet)
        {
            if (
                await cluster.GetStatusAsync(cancellationToken) is { Settled: true } status
                && status.Nodes.All(node => node.Zone is not null)
            )
                return;
            await Task.Delay(Quiet, cancellationToken);
        }
        throw new BenchException($"The nodes have not moved to their zones within {Patience.TotalMinutes} minutes.");
    }

    /// <summary>Has each grain activate, write and deactivate. Returns the most that any node has done for a write.</summary>
    private async Task<NodeWork> CountAsync(
        IGrainFactory factory,
        List<NodeCounter> counters,
        int writes,
        CancellationToken cancellationToken
    )
    {
        var before = counters.ConvertAll(counter => counter.Work);
        string[] values = [.. Enumerable.Repeat(Value, writes)];
        await Parallel.ForAsync(
            0,
            grains,
            new ParallelOptions { MaxDegreeOfParallelism = Callers, CancellationToken = cancellationToken },
            async (key, _) => await factory.Get<IStateGrain>(StoringGrains.WriteOnce, key).FillAsync(values)
        );
        for (var trims = -1.0; trims != (trims = counters.Sum(counter => counter.Work.Trims)); )
            await Task.Delay(Quiet, cancellationToken);
        var after = counters.ConvertAll(counter => counter.Work);
        return new(Most(work => work.Votes), Most(work => work.SyncedBytes), Most(work => work.Trims), Most(work => work.LastSlots));

        double Most(Func<NodeWork, double> of) => after.Zip(before, (then, first) => of(then) - of(first)).Max() / grains / writes;
    }
}
