using Actors.GrainState.Purges;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.Options;

namespace Actors.Server.Sweeps;

/// <summary>Has the logs of cleared states purged, if the silos consent. Reports purges that have waited long.</summary>
/// <param name="host">The node that runs the sweep.</param>
/// <param name="options">Its options.</param>
/// <param name="consent">Asks the silos.</param>
/// <param name="health">Counts.</param>
/// <param name="time">The clock.</param>
internal sealed class Purger(
    RegisterHost host,
    IOptions<WriteOnceOptions> options,
    PurgeConsent consent,
    SweepHealth health,
    [OwnClock] TimeProvider time
) : IClearedLogs, IProblemSource
{
    /// <summary>Nodes are down for some minutes in each deployment.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(15);

    private const string All = "purges";

    // By subject: what the pass under way waits for, and what the last whole one has.
    private Dictionary<string, PurgeWaitsException> _ofPass = [];
    private volatile Dictionary<string, Wait> _waits = [];

    /// <summary>Past any wrapper of the application.</summary>
    private GrainLogs Logs => field ??= new(() => host, options.Value.OperationTimeout, time);

    private PurgeCollector Collector => field ??= new(Logs, token => host.Node.Inquiries.GenerationsAsync(token), time);

    /// <summary>Another node runs the passes, and reports what they wait for.</summary>
    public void Forget() => _waits = [];

    /// <summary>Why names have stayed in the latest pass; null if none has, or only those that are meant to.</summary>
    public string? Hindrance { get; private set; }

    /// <summary>A pass begins. The one before may have ended early.</summary>
    public void Begin() => (_ofPass, Hindrance) = ([], null);

    /// <inheritdoc/>
    public async Task TakeAsync(IReadOnlyList<ClearedLog> cleared, bool isLast, CancellationToken cancellationToken)
    {
        List<string> names = [.. cleared.Where(log => StateRecord.MayBePurged(log.Record)).Select(log => log.Log)];
        if (host.Format < PurgeList.Format)
        {
            if (names.Count > 0)
                Hindrance = $"The ids of cleared states stay until format {PurgeList.Format} begins: see 'actors status'.";
            return;
        }
        var (purged, givenUp) = (Collector.Purged, Collector.GivenUp);
        try
        {
            // First, because a silo that has just died would keep the next question waiting.
            if (await MissingAsync(cancellationToken) is [_, ..] missing)
                throw PurgeWaitsException.For(missing);
            var (allowed, classless) = await consent.AskAsync(Logs, names, cancellationToken);
            foreach (var type in classless)
                _ofPass[type] = PurgeConsent.WaitForClass(type);
            if (_ofPass.Count > 0)
                Hindrance = string.Join(' ', _ofPass.Values.Select(wait => wait.Message));
            await Collector.TakeAsync(allowed, isLast, cancellationToken);
            if (Collector.GivenUp > givenUp)
                Hindrance = "The ids of some cleared states stay, because others were written again meanwhile. Try again.";
        }
        catch (PurgeWaitsException waits)
        {
            Hindrance = waits.Message;
            if (names.Count > 0)
                _ofPass[All] = waits;
        }
        finally
        {
            health.Count("purged", Collector.Purged - purged);
        }
        if (isLast)
            _waits = _ofPass.ToDictionary(
                wait => wait.Key,
                wait => new Wait(_waits.GetValueOrDefault(wait.Key)?.Since ?? time.GetTimestamp(), wait.Value)
            );
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        var problems =
            from wait in _waits
            let age = time.GetElapsedTime(wait.Value.Since)
            where age >= WaitMax
            select new Finding(
                ProblemNames.PurgeWaiting,
                wait.Key,
                wait.Value.Reason.Message,
                wait.Value.Reason.Remedy,
                time.GetUtcNow() - age
            );
        return Task.FromResult<IReadOnlyList<Finding>>([.. problems]);
    }

    private async Task<List<string>> MissingAsync(CancellationToken cancellationToken) =>
        [.. (await host.Node.Inquiries.GenerationsAsync(cancellationToken)).Where(node => node.Value is null).Select(node => node.Key)];

    private sealed record Wait(long Since, PurgeWaitsException Reason);
}
