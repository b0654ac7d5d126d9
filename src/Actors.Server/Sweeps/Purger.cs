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
/// <param name="manifests">Their grain classes.</param>
/// <param name="grains">Asks them.</param>
/// <param name="health">Counts.</param>
/// <param name="time">The clock.</param>
internal sealed class Purger(
    RegisterHost host,
    IOptions<WriteOnceOptions> options,
    LiveNodes silos,
    IClusterManifestProvider manifests,
    IGrainFactory grains,
    SweepHealth health,
    TimeProvider time
) : IClearedLogs, IProblemSource
{
    /// <summary>Nodes are down for some minutes in each deployment.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(15);

    private volatile Wait? _wait;
    private string? _hindrance;

    /// <summary>Past any wrapper of the application.</summary>
    private GrainLogs Logs => field ??= new(() => host, options.Value.OperationTimeout, time);

    private PurgeCollector Collector => field ??= new(Logs, token => host.Node.Inquiries.GenerationsAsync(token), time);

    /// <summary>Another node runs the passes, and reports what they wait for.</summary>
    public void Forget() => _wait = null;

    /// <summary>Why names have stayed since the last call; null if none has, or only those that are meant to.</summary>
    public string? TakeHindrance() => Interlocked.Exchange(ref _hindrance, null);

    /// <inheritdoc/>
    public async Task TakeAsync(IReadOnlyList<ClearedLog> cleared, bool isLast, CancellationToken cancellationToken)
    {
        List<string> names = [.. cleared.Where(log => StateRecord.MayBePurged(log.Record)).Select(log => log.Log)];
        if (host.Format < PurgeList.Format)
        {
            if (names.Count > 0)
                _hindrance = $"The ids of cleared states stay until format {PurgeList.Format} begins: see 'actors status'.";
            return;
        }
        var (purged, givenUp) = (Collector.Purged, Collector.GivenUp);
        try
        {
            // First, because a silo that has just died would keep the next question waiting.
            if (await MissingAsync(cancellationToken) is [_, ..] missing)
                throw PurgeWaitsException.For(missing);
            await Collector.TakeAsync(await AllowedAsync(names, cancellationToken), isLast, cancellationToken);
            _wait = null;
            if (Collector.GivenUp > givenUp)
                _hindrance = "The ids of some cleared states stay, because others were written again meanwhile. Try again.";
        }
        catch (PurgeWaitsException waits)
        {
            _hindrance = waits.Message;
            if (names.Count > 0)
                _wait = new(_wait?.Since ?? time.GetTimestamp(), waits);
        }
        finally
        {
            health.Count("purged", Collector.Purged - purged);
        }
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>(
            _wait is { } wait && time.GetElapsedTime(wait.Since) is var age && age >= WaitMax
                ? [new(ProblemNames.PurgeWaiting, "purges", wait.Reason.Message, wait.Reason.Remedy, time.GetUtcNow() - age)]
                : []
        );

    private async Task<List<string>> MissingAsync(CancellationToken cancellationToken) =>
        [.. (await host.Node.Inquiries.GenerationsAsync(cancellationToken)).Where(node => node.Value is null).Select(node => node.Key)];

    /// <summary>The logs that all running silos can do without. A moving storage marks its own tombstones, but others are older, or were
    /// written by a silo that knows of no move. Guests may be of several kinds, so only a silo with the grain's class counts.</summary>
    private async Task<List<string>> AllowedAsync(List<string> names, CancellationToken cancellationToken)
    {
        if (names.Count == 0)
            return names;
        string[] asked = [.. silos.Names];
        var terms = await Task.WhenAll(asked.Select(silo => grains.GetGrain<IDataGrain>(silo).GetPurgeTermsAsync()))
            .WaitAsync(cancellationToken);
        if (Array.FindIndex(terms, silo => !silo.Allows) is >= 0 and var wrapped)
            throw new PurgeWaitsException(
                $"the application's wrapper of {nameof(IRegisters)} on {asked[wrapped]}",
                $"Implement {nameof(ILogRegisters)}.{nameof(ILogRegisters.AllowsPurges)} in the wrapper."
            );
        var moving = terms.SelectMany(silo => silo.Moving).ToHashSet();
        var mayHaveGuests = await MayHaveGuestsAsync();
        if (moving.Count == 0 && !mayHaveGuests)
            return names;
        var settled = new List<string>();
        foreach (var name in names)
        {
            if ((GrainLogNames.Parse(name) ?? await Logs.FindNameAsync(name)) is not { } id || moving.Contains(id.Storage))
                continue;
            if (!mayHaveGuests || silos.With(id.Grain.Type, manifests.Current).Exists(silo => asked.Contains(silo.Name)))
                settled.Add(name);
            else
                _hindrance =
                    $"The ids of cleared states of '{id.Grain.Type}' stay until a silo with that grain class runs: "
                    + "no other knows whether its storage has MoveFrom.";
        }
        return settled;
    }

    /// <summary>The table of a restored cluster lacks the guests of the old one.</summary>
    private async Task<bool> MayHaveGuestsAsync() =>
        silos.Listed.Except(host.Nodes).Any() || await Logs.Of(PurgeList.Log).ReadRestoreMarkAsync() is not null;

    private sealed record Wait(long Since, PurgeWaitsException Reason);
}
