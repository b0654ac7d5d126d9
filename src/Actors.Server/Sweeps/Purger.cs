using Actors.Infrastructure;
using Actors.Log.GrainStorage;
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
    TimeProvider time
) : IClearedLogs, IProblemSource
{
    /// <summary>Nodes are down for some minutes in each deployment.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(15);

    private readonly HashSet<GrainType> _classlessOfPass = [];
    private volatile Dictionary<GrainType, Wait> _classless = [];
    private volatile Wait? _wait;
    private string? _hindrance;

    /// <summary>Past any wrapper of the application.</summary>
    private GrainLogs Logs => field ??= new(() => host, options.Value.OperationTimeout, time);

    private PurgeCollector Collector => field ??= new(Logs, token => host.Node.Inquiries.GenerationsAsync(token), time);

    /// <summary>Another node runs the passes, and reports what they wait for.</summary>
    public void Forget() => (_wait, _classless) = (null, []);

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
            var (allowed, classless) = await consent.AskAsync(Logs, names, cancellationToken);
            OnClassless(classless, isLast);
            await Collector.TakeAsync(allowed, isLast, cancellationToken);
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
    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        var problems =
            from each in _classless
                .Select(type => (Subject: $"{type.Key}", Wait: (Wait?)type.Value))
                .Prepend((Subject: "purges", Wait: _wait))
            where each.Wait is not null
            let age = time.GetElapsedTime(each.Wait.Since)
            where age >= WaitMax
            select new Finding(
                ProblemNames.PurgeWaiting,
                each.Subject,
                each.Wait.Reason.Message,
                each.Wait.Reason.Remedy,
                time.GetUtcNow() - age
            );
        return Task.FromResult<IReadOnlyList<Finding>>([.. problems]);
    }

    /// <summary>A grain type waits until a whole pass has found no cleared state of it that lacks a class.</summary>
    private void OnClassless(IReadOnlyCollection<GrainType> types, bool isLast)
    {
        _classlessOfPass.UnionWith(types);
        if (!isLast)
            return;
        var before = _classless;
        var waits = _classlessOfPass.ToDictionary(
            type => type,
            type => before.GetValueOrDefault(type) ?? new(time.GetTimestamp(), PurgeConsent.WaitForClass(type))
        );
        _classless = waits;
        _classlessOfPass.Clear();
        if (waits.Count > 0)
            _hindrance = string.Join(' ', waits.Values.Select(wait => wait.Reason.Message));
    }

    private async Task<List<string>> MissingAsync(CancellationToken cancellationToken) =>
        [.. (await host.Node.Inquiries.GenerationsAsync(cancellationToken)).Where(node => node.Value is null).Select(node => node.Key)];

    private sealed record Wait(long Since, PurgeWaitsException Reason);
}
