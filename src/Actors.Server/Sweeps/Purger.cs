using Actors.Infrastructure;
using Actors.Log.GrainStorage;
using Actors.Protocol.Register;
using Actors.Server.Data;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Sweeps;

/// <summary>Has the logs of cleared states purged, unless their storage moves. Reports purges that have long waited for a node.</summary>
/// <param name="host">The node that runs the sweep.</param>
/// <param name="options">Its options.</param>
/// <param name="silos">The nodes and guests that run.</param>
/// <param name="grains">Asks them.</param>
/// <param name="health">Counts.</param>
/// <param name="time">The clock.</param>
internal sealed class Purger(
    RegisterHost host,
    IOptions<WriteOnceOptions> options,
    LiveNodes silos,
    IGrainFactory grains,
    SweepHealth health,
    TimeProvider time
) : IClearedLogs, IProblemSource
{
    /// <summary>Nodes are down for some minutes in each deployment.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(15);

    private volatile Wait? _wait;

    /// <summary>Past any wrapper of the application.</summary>
    private GrainLogs Logs => field ??= new(() => host, options.Value.OperationTimeout, time);

    private PurgeCollector Collector => field ??= new(Logs, token => host.Node.Inquiries.GenerationsAsync(token), time);

    /// <summary>Another node runs the passes, and reports what they wait for.</summary>
    public void Forget() => _wait = null;

    /// <inheritdoc/>
    public async Task TakeAsync(IReadOnlyList<ClearedLog> cleared, bool isLast, CancellationToken cancellationToken)
    {
        if (host.Format < PurgeList.Format)
            return;
        var (names, before) = (cleared.Where(log => StateRecord.MayBePurged(log.Record)).Select(log => log.Log).ToList(), Collector.Purged);
        try
        {
            // First, because a silo that has just died would keep the next question waiting.
            if (await MissingAsync(cancellationToken) is [_, ..] missing)
                throw new PurgeWaitsException(missing);
            await Collector.TakeAsync(await WithoutMovingAsync(names, cancellationToken), isLast, cancellationToken);
            _wait = null;
        }
        catch (PurgeWaitsException waits)
        {
            if (names.Count > 0)
                _wait = new(_wait?.Since ?? time.GetTimestamp(), waits.Nodes);
        }
        finally
        {
            health.Count("purged", Collector.Purged - before);
        }
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        if (_wait is not { } wait || time.GetElapsedTime(wait.Since) is var age && age < WaitMax)
            return [];
        var nodes = string.Join(", ", wait.Nodes);
        return
        [
            new Finding(
                ProblemNames.PurgeWaiting,
                "purges",
                $"The names of cleared states stay in the stores, because a purge needs all nodes. It waits for {nodes}.",
                $"Start {nodes}, or replace or remove a node that is lost. A node with a store of your own cannot purge.",
                time.GetUtcNow() - age
            ),
        ];
    }

    private async Task<List<string>> MissingAsync(CancellationToken cancellationToken) =>
        [.. (await host.Node.Inquiries.GenerationsAsync(cancellationToken)).Where(node => node.Value is null).Select(node => node.Key)];

    /// <summary>A moving storage marks its own tombstones. These are older, or were written by a silo that knows of no move.</summary>
    private async Task<List<string>> WithoutMovingAsync(List<string> names, CancellationToken cancellationToken)
    {
        if (names.Count == 0)
            return names;
        var asked = silos.Names.Select(silo => grains.GetGrain<IDataGrain>(silo).GetMovingStoragesAsync());
        var moving = (await Task.WhenAll(asked).WaitAsync(cancellationToken)).SelectMany(storages => storages).ToHashSet();
        if (moving.Count == 0)
            return names;
        var settled = new List<string>();
        foreach (var name in names)
            if ((GrainLogNames.Parse(name) ?? await Logs.FindNameAsync(name)) is { } id && !moving.Contains(id.Storage))
                settled.Add(name);
        return settled;
    }

    private sealed record Wait(long Since, IReadOnlyList<string> Nodes);
}
