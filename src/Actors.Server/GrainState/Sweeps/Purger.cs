using Actors.GrainState.Purges;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.Options;

namespace Actors.Server.Sweeps;

/// <summary>Has the logs of cleared states purged, if the silos consent. Reports purges that have waited long.</summary>
/// <param name="host">The node that runs the sweep.</param>
/// <param name="consent">Asks the silos.</param>
/// <param name="health">Counts.</param>
internal sealed class Purger(
    RegisterHost host,
    IOptions<WriteOnceOptions> options,
    PurgeConsent consent,
    SweepHealth health,
    [OwnClock] TimeProvider time
) : IProblemSource
{
    /// <summary>Nodes are down for some minutes in each deployment.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(15);

    private const string All = "purges";

    /// <summary>What the last whole pass has waited for.</summary>
    private readonly Failures _waits = new(time);

    /// <summary>Past any wrapper of the application.</summary>
    private GrainLogs Logs => field ??= new(() => host, options.Value.OperationTimeout, time);

    private PurgeCollector Purges => field ??= new(Logs, GenerationsAsync, time) { OnErasing = RememberAsync };

    /// <summary>Another node runs the passes, and reports what they wait for.</summary>
    public void Forget() => Report([]);

    /// <summary>The collector of one pass.</summary>
    public Collector Begin()
    {
        var waits = new Dictionary<string, PurgeWaitsException>();
        return (cleared, isLast, token) => TakeAsync(cleared, isLast, waits, token);
    }

    /// <summary>Purges removed reminders beside the passes.</summary>
    /// <exception cref="PurgeWaitsException">A node cannot take part.</exception>
    public async Task PurgeRemindersAsync(IEnumerable<string> logs, CancellationToken cancellationToken)
    {
        var purges = new PurgeCollector(Logs, GenerationsAsync, time) { OnErasing = RememberAsync };
        await purges.RequireNodesAsync(cancellationToken);
        foreach (var table in logs.GroupBy(ReminderLogNames.Around))
            if (table.Key is not null && await consent.AllowsAsync(Logs, table.Key, cancellationToken))
                await purges.TakeAsync(table, isLast: true, cancellationToken);
        health.Count("purged", purges.Purged);
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult(_waits.Lasting(WaitMax, wait => new(ProblemNames.PurgeWaiting, wait.Subject, wait.Reason, wait.Remedy!)));

    private async Task<string?> TakeAsync(
        IReadOnlyList<ClearedLog> cleared,
        bool isLast,
        Dictionary<string, PurgeWaitsException> waits,
        CancellationToken cancellationToken
    )
    {
        List<string> failed = [.. cleared.Where(log => StateRecord.IsState(log.Record)).Select(log => log.Log)];
        List<string> names = [.. failed, .. cleared.Where(log => StateRecord.MayBePurged(log.Record)).Select(log => log.Log)];
        string? hindrance = null;
        var (purged, givenUp) = (Purges.Purged, Purges.GivenUp);
        try
        {
            // First, because a silo that has just died would keep the next question waiting.
            await Purges.RequireNodesAsync(cancellationToken);
            var tables = names.ToLookup(ReminderLogNames.Around);
            var (allowed, classless) = await consent.AskAsync(Logs, [.. tables[null]], cancellationToken);
            foreach (var type in classless)
                waits[type] = PurgeConsent.WaitForClass(type);
            foreach (var table in tables.Select(rows => rows.Key).OfType<ReminderLogNames>())
                if (await consent.AllowsAsync(Logs, table, cancellationToken))
                    allowed.AddRange(tables[table]);
                else
                    waits[table.Table] = PurgeConsent.WaitForConversion(table);
            if (waits.Count > 0)
                hindrance = string.Join(' ', waits.Values.Select(wait => wait.Message));
            // Only with consent: a tombstone would hide a state that has yet to move in from another storage.
            foreach (var log in failed.Intersect(allowed))
                hindrance = await OutvoteAsync(log).WaitAsync(cancellationToken) ?? hindrance;
            await Purges.TakeAsync(allowed, isLast, cancellationToken);
            if (Purges.GivenUp > givenUp)
                hindrance = "The ids of some cleared states stay, because others were written again meanwhile. Try again.";
        }
        catch (PurgeWaitsException exception)
        {
            hindrance = exception.Message;
            if (names.Count > 0)
                waits[All] = exception;
        }
        finally
        {
            health.Count("purged", Purges.Purged - purged);
        }
        if (isLast)
            Report(waits);
        return hindrance;
    }

    private Task<IReadOnlyDictionary<string, long?>> GenerationsAsync(CancellationToken cancellationToken) =>
        LateAnswers.AskAsync(() => host.Node.Inquiries.GenerationsAsync(cancellationToken), nodes => !nodes.Values.Contains(null));

    private async Task RememberAsync(IReadOnlyCollection<string> erased, CancellationToken cancellationToken)
    {
        var canBegin = (await Purges.RequireNodesAsync(cancellationToken)).Values.All(generation => generation == 0);
        await new PurgeFilter(Logs.Of(PurgeList.Log)).AddAsync(erased, canBegin).WaitAsync(cancellationToken);
    }

    /// <summary>Whether a log has neither a state nor a tombstone that must stay.</summary>
    public static bool IsVacant(StateVersion latest) => latest.Record is null || StateRecord.MayBePurged(latest.Record);

    /// <summary>Proposes a tombstone in the place of a failed first write.</summary>
    /// <returns>Why the value stays; null if the tombstone has won.</returns>
    private async Task<string?> OutvoteAsync(string log)
    {
        var tombstone = new Proposal(ProposalId.New(), StateRecord.Cleared);
        var latest = await Logs.StateOf(log).FindAsync(0);
        var (winner, slot) = (latest.Record, latest.End);
        // After a tombstone that ends the log, a purge may be under way.
        if (IsVacant(latest) && (latest.Record is null || latest.End > latest.Slot + 1))
            do winner = await latest.Life.DisplaceAsync(slot++, tombstone);
            while (StateRecord.IsPart(winner, out _));
        return StateRecord.IsState(winner)
            ? $"A write with an unknown outcome has created the state in log '{log}'. To erase that state, clear it, and compact again."
            : null;
    }

    private void Report(Dictionary<string, PurgeWaitsException> waits)
    {
        foreach (var subject in _waits.Subjects.Except(waits.Keys))
            _waits.Forget(subject);
        foreach (var (subject, wait) in waits)
            _waits.Add(subject, wait.Message, wait.Remedy);
    }
}
