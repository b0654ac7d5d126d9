using Actors.Infrastructure;
using Actors.Operations;
using Actors.Runtime;
using Actors.Server.Declarations;

namespace Actors.Server.Reminders;

/// <summary>Lists reminders for operators, in the order of their grains. Rows have another order, so a page reads all reminders of the
/// classes that its prefix selects. The last list keeps its following pages for a while.</summary>
internal sealed class ReminderList([OwnClock] TimeProvider time) : IDisposable
{
    private const string First = "reminder/";

    /// <summary>The most reminders that wait for later pages.</summary>
    private const int KeptMax = 100_000;

    /// <summary>In a token, the id of the kept pages follows this character.</summary>
    private const char IdMark = '.';

    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(1);

    private static readonly Comparer<string> Descending = Comparer<string>.Create(static (one, other) => string.CompareOrdinal(other, one));

    private volatile Scan? _kept;

    private ITimer Expiry => field ??= Detached.Timer(time, () => _kept = null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);

    /// <summary>The number of reminders of each grain type that is not among these.</summary>
    public static async Task<Dictionary<string, int>> CountClasslessAsync(
        ReminderStore table,
        HashSet<string> classes,
        CancellationToken token
    )
    {
        var counts = new Dictionary<string, int>();
        await table
            .ReadAsync(ReminderSelection.Where(static _ => true, type => !classes.Contains(type)), Count, token)
            .ConfigureAwait(false);
        return counts;

        void Count(ReminderRow row)
        {
            if (GrainTypes.MissingClassOf($"{row.Grain}", classes) is { } type)
                counts[type] = counts.GetValueOrDefault(type) + 1;
        }
    }

    /// <summary>One page of the reminders whose grains have a prefix.</summary>
    public async Task<ReminderPage> ReadAsync(
        ReminderStore table,
        string prefix,
        string? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        Paging.Require(limit);
        var (token, id) = after?.Split(IdMark) is [var position, var mark] ? (position, mark) : (after, null);
        var from = Paging.PositionOf(token, First);
        var scan =
            _kept is { } kept && (kept.Id, kept.Prefix) == (id, prefix) && kept.Has(from, limit)
                ? kept
                : await ScanAsync(table, prefix, from, cancellationToken).ConfigureAwait(false);
        var (rest, now) = (scan.After(from), time.GetUtcNow().UtcDateTime);
        var next = rest.Count > limit ? Paging.TokenOf(rest[limit - 1].Position) : null;
        if (next is not null)
        {
            (_kept, next) = (scan, next + IdMark + scan.Id);
            Expiry.Change(KeptFor, Timeout.InfiniteTimeSpan);
        }
        return new([.. rest.Take(limit).Select(each => StatusOf(each.Row, now))], next, scan.Total);
    }

    public void Dispose() => Expiry.Dispose();

    /// <summary>One page from the same page of several tables.</summary>
    public static ReminderPage Join(IReadOnlyCollection<ReminderPage> pages, int limit)
    {
        if (pages.Count == 1)
            return pages.First();
        var all = pages
            .SelectMany(page => page.Reminders)
            .OrderBy(each => PositionOf(each.Grain, each.Name), StringComparer.Ordinal)
            .ToList();
        var last =
            all.Count > limit || pages.Any(page => page.Next is not null) ? PositionOf(all[limit - 1].Grain, all[limit - 1].Name) : null;
        return new(
            // Two tables may have the same reminder, and no token lies between these.
            last is null
                ? all
                : [.. all.TakeWhile(each => string.CompareOrdinal(PositionOf(each.Grain, each.Name), last) <= 0)],
            last is null ? null : Paging.TokenOf(last),
            pages.Sum(page => page.Total)
        );
    }

    private static string PositionOf(string grain, string name) => $"{First}{grain}\0{name}";

    private static ReminderStatus StatusOf(ReminderRow row, DateTime now) =>
        new($"{row.Grain}", row.Name, new(row.Schedule.StartAt.Ticks, TimeSpan.Zero), row.Schedule.Period, row.NextTick(now));

    private static async Task<Scan> ScanAsync(ReminderStore table, string prefix, string from, CancellationToken cancellationToken)
    {
        var (first, total, following) = (new PriorityQueue<ReminderRow, string>(Descending), 0, 0);
        var selection = ReminderSelection.Where(
            grain => grain.StartsWith(prefix, StringComparison.Ordinal),
            type => type.StartsWith(prefix, StringComparison.Ordinal) || prefix.StartsWith(type, StringComparison.Ordinal)
        );
        await table.ReadAsync(selection, Take, cancellationToken).ConfigureAwait(false);
        var rows = first.UnorderedItems.Select(static each => (Position: each.Priority, Row: each.Element));
        return new(prefix, from, [.. rows.OrderBy(static each => each.Position, StringComparer.Ordinal)], following <= KeptMax, total);

        void Take(ReminderRow row)
        {
            total++;
            if (PositionOf($"{row.Grain}", row.Name) is var position && string.CompareOrdinal(position, from) <= 0)
                return;
            if (++following <= KeptMax)
                first.Enqueue(row, position);
            else
                first.EnqueueDequeue(row, position);
        }
    }

    /// <summary>The first reminders after a position, whether no others follow, and how many have the prefix.</summary>
    private sealed record Scan(string Prefix, string From, (string Position, ReminderRow Row)[] Rows, bool IsWhole, int Total)
    {
        public string Id { get; } = $"{Guid.NewGuid():N}";

        /// <summary>Whether it has a page, and knows whether another one follows.</summary>
        public bool Has(string from, int limit) => string.CompareOrdinal(from, From) >= 0 && (IsWhole || After(from).Count > limit);

        public ArraySegment<(string Position, ReminderRow Row)> After(string from) =>
            Array.FindIndex(Rows, each => string.CompareOrdinal(each.Position, from) > 0) is >= 0 and var at
                ? new(Rows, at, Rows.Length - at)
                : ArraySegment<(string, ReminderRow)>.Empty;
    }
}
