using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Protocol.Reminders;
using Actors.Runtime;
using Microsoft.Extensions.Logging;
using Head = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Server.Reminders;

/// <summary>Gets the latest version of a reminder's log, one call at a time.</summary>
/// <param name="log">The name of the log.</param>
/// <param name="row">Null if the reminder was removed.</param>
internal delegate void RowTaker(string log, ReminderRow? row);

/// <summary>Reads the <see cref="ReminderRows"/> on parts of the ring, as a list reads states. Each row was the latest one at some moment
/// of the read.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
/// <param name="registers">Have the rows.</param>
/// <param name="logs">Confirm them.</param>
/// <param name="names">Those of the service.</param>
/// <param name="lane">Admits the reads of single grains, which the application makes.</param>
/// <param name="logger">For rows that are no reminders.</param>
internal sealed partial class ReminderRanges(
    ILogRegisters registers,
    GrainLogs logs,
    ReminderLogNames names,
    AdmissionLane lane,
    ILogger logger
)
{
    /// <summary>A class with so few reminders is read in one page, instead of one for each part.</summary>
    private const int SmallClassRows = 256;

    private const int PartsAtOnce = 4;

    /// <summary>Sorts after all characters in the name of a log.</summary>
    private const char Last = '\x7f';

    private static readonly TimeSpan QuorumWaitMax = TimeSpan.FromSeconds(30);

    private readonly LogThrottle _throttle = new(logs.Time);

    /// <summary>Makes a read, and waits some time for a quorum: a silo may start before the others.</summary>
    public Task<T> RetryAsync<T>(Func<CancellationToken, Task<T>> read, CancellationToken cancellationToken)
    {
        var began = logs.Time.GetTimestamp();
        return RegisterRetry.UntilKnownAsync(
            token => read(token).WaitAsync(token),
            logs.Time,
            cancellationToken,
            exception => exception is RegisterException && logs.Time.GetElapsedTime(began) < QuorumWaitMax
        );
    }

    /// <summary>Reads the selected rows, and perhaps others.</summary>
    public async Task ReadAsync(ReminderSelection selection, RowTaker take, CancellationToken cancellationToken)
    {
        if (selection.Grain is { } grain)
        {
            var (section, place) = (names.SectionOf(grain.Type), selection.PartsOf($"{grain.Type}"));
            await lane.RunAsync(0, token => ReadAsync(section, place, take, token), CallPriority.Normal, cancellationToken)
                .ConfigureAwait(false);
            return;
        }
        RegisterKey? after = null;
        do
        {
            var page = await ReadPageAsync(new(RangeKind.Heads, KeySpace.Log + names.Rows, after, SmallClassRows), cancellationToken)
                .ConfigureAwait(false);
            // The page may end within its last class.
            var open = page is { Upto: not null, Registers: [.., var last] } ? SectionOf(last) : null;
            await TakeAsync(page.Registers.Where(head => SectionOf(head) != open), take, cancellationToken).ConfigureAwait(false);
            after = page.Upto;
            if (open is null)
                continue;
            var parts = names.ClassIn(open) is { } type ? selection.PartsOf(type) : RingPart.Whole;
            await ReadAsync(open, parts, take, cancellationToken).ConfigureAwait(false);
            after = new(KeySpace.Log + open + Last);
        } while (after is not null);
    }

    /// <summary>Reads parts of one class.</summary>
    public Task ReadAsync(string section, IEnumerable<RingPart> parts, RowTaker take, CancellationToken cancellationToken) =>
        Parallel.ForEachAsync(
            parts,
            new ParallelOptions { MaxDegreeOfParallelism = PartsAtOnce, CancellationToken = cancellationToken },
            async (part, token) =>
            {
                var request = RequestFor(section, part);
                for (var after = request.After; after?.CompareTo(request.Last!.Value) < 0; )
                {
                    var page = await ReadPageAsync(request with { After = after }, token).ConfigureAwait(false);
                    await TakeAsync(page.Registers, take, token).ConfigureAwait(false);
                    after = page.Upto;
                }
            }
        );

    /// <summary>Reads about one page of a part of a class, and returns the hash up to which it has read all rows.</summary>
    public async Task<uint> ReadStartAsync(string section, RingPart part, RowTaker take, CancellationToken cancellationToken)
    {
        var request = RequestFor(section, part);
        var (prefix, last) = (request.Prefix, request.Last!.Value);
        var page = await ReadPageAsync(request, cancellationToken).ConfigureAwait(false);
        // The page may end among the reminders of one grain.
        var open =
            page.Upto is { } upto && upto.CompareTo(last) < 0 ? ReminderLogNames.HashAt(upto.Value.AsSpan(prefix.Length)) : (uint?)null;
        if (open <= part.First)
        {
            await ReadAsync(section, [part with { Last = part.First }], take, cancellationToken).ConfigureAwait(false);
            return part.First;
        }
        var end = open is null ? last.Value : ReminderLogNames.PlaceIn(prefix, open.Value);
        await TakeAsync(page.Registers.Where(head => string.CompareOrdinal(head.Key.Value, end) < 0), take, cancellationToken)
            .ConfigureAwait(false);
        return open - 1 ?? part.Last;
    }

    private static RangeRequest RequestFor(string section, RingPart part)
    {
        var prefix = KeySpace.Log + section;
        var last = new RegisterKey(ReminderLogNames.PlaceIn(prefix, part.Last) + Last);
        return new(RangeKind.Heads, prefix, new(ReminderLogNames.PlaceIn(prefix, part.First)), int.MaxValue) { Last = last };
    }

    private static string LogOf(Head head) => SlotKey.TrySplit(head.Key, out var log, out _) ? log.ToString() : head.Key.Value;

    private static string SectionOf(Head head) => ReminderLogNames.SectionOf(LogOf(head));

    private Task<StorePage> ReadPageAsync(RangeRequest request, CancellationToken cancellationToken) =>
        RetryAsync(token => registers.ReadRangeAsync(request, token), cancellationToken);

    private async Task TakeAsync(IEnumerable<Head> heads, RowTaker take, CancellationToken cancellationToken)
    {
        var open = new List<string>();
        lock (take)
            foreach (var head in heads)
                // A wrapper of the registers may have changed a value, and only a read undoes that.
                if (!StateRecord.IsRecord(head.Value.Chosen) || !TryTake(LogOf(head), head.Value.Chosen, take))
                    open.Add(LogOf(head));
        foreach (var some in open.Chunk(Paging.ReadsMax))
        {
            var versions = await RetryAsync(_ => Task.WhenAll(some.Select(log => logs.StateOf(log).FindAsync(0))), cancellationToken)
                .ConfigureAwait(false);
            lock (take)
                foreach (var (log, version) in some.Zip(versions))
                    if (version.Record is { } record && !TryTake(log, record, take) && _throttle.IsDue(nameof(LogUnreadable)))
                        LogUnreadable(log);
        }
    }

    private static bool TryTake(string log, Proposal version, RowTaker take)
    {
        ReminderRow? row;
        try
        {
            row = ReminderRows.RowIn(version);
        }
        catch (InvalidDataException)
        {
            return false;
        }
        take(log, row);
        return true;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Log '{Log}' lies among the reminders, and holds no reminder. It is skipped.")]
    private partial void LogUnreadable(string log);
}
