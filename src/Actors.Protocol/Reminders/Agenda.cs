using static Actors.Protocol.Reminders.ClassShare;

namespace Actors.Protocol.Reminders;

/// <summary>
/// The ticks that one silo owes. It says which rows to read, which tick to send and what to store, and keeps a bounded number of ticks in
/// memory. This part has the share and its rows. The caller holds a <see cref="ShareLease"/>.
/// </summary>
/// <typeparam name="TKey">Names a reminder.</typeparam>
internal sealed partial class Agenda<TKey>(AgendaLimits limits)
    where TKey : notnull
{
    private readonly SortedDictionary<string, ClassShare> _shares = new(StringComparer.Ordinal);
    private readonly Dictionary<TKey, Tick<TKey>> _ticks = [];

    /// <summary>The reminders whose rows in the page under way may be outdated.</summary>
    private readonly HashSet<TKey> _changed = [];
    private PageRead? _page;
    private bool _hasStoredBacklog;

    /// <summary>The soonest tick that was left in the store since that page began.</summary>
    private TimeSpan _leftOut;
    private long _pages,
        _found;

    public int Count => _ticks.Count;

    /// <summary>Whether each row of the share has been read once.</summary>
    public bool IsLoaded => Stretches.All(each => each.Stretch.Page > 0);

    /// <summary>Whether a backlog in memory is running out, so that <see cref="NextPage"/> may have more of it.</summary>
    public bool WantsBacklog => _hasStoredBacklog && _late.Count < limits.Backlog;

    private IEnumerable<(ClassShare Share, RingPart Part, Stretch Stretch)> Stretches =>
        from share in _shares.Values
        from run in share.Stretches.All
        where run.Value is not null
        select (share, run.Part, run.Value);

    public bool Serves(string type, uint hash) => _shares.GetValueOrDefault(type)?.Stretches[hash] is not null;

    /// <summary>Whether some parts have a hash that this silo does not tick yet.</summary>
    public bool Lacks(string type, IEnumerable<RingPart> parts) =>
        parts.Any(part => _shares.GetValueOrDefault(type)?.Stretches.In(part).Any(run => run.Value is null) != false);

    /// <summary>Begins to tick parts of a class, once their earlier owners have stopped.</summary>
    /// <param name="type">The class.</param>
    /// <param name="parts">They may include parts that it ticks already.</param>
    /// <param name="stored">The stored marks.</param>
    /// <param name="now">The time.</param>
    public void Take(string type, IEnumerable<RingPart> parts, RingMap<TimeSpan> stored, TimeSpan now)
    {
        var share = _shares.GetValueOrDefault(type) ?? (_shares[type] = new(type));
        foreach (var (part, _) in parts.SelectMany(share.Stretches.In).Where(run => run.Value is null).ToList())
        {
            share.Stretches.Set(part, new(now));
            foreach (var (run, mark) in stored.In(part))
            {
                // A clock that was ahead must not silence the reminders.
                share.Marks.Set(run, Min(mark, now));
                if (mark > now)
                    share.Unstored.UnionWith(Enumerable.Sequence(TickProgress.IndexOf(run.First), TickProgress.IndexOf(run.Last), 1));
            }
        }
        share.Suspects = limits.Suspects;
        // The page under way may have begun before the earlier owners had stopped.
        _page = null;
    }

    /// <summary>Stops to tick all but some parts of each class.</summary>
    public void Keep(Func<string, IEnumerable<RingPart>> partsOf)
    {
        foreach (var share in _shares.Values)
        {
            var kept = new RingMap<bool>();
            foreach (var part in partsOf(share.Name))
                kept.Set(part, true);
            foreach (var (part, _) in kept.All.Where(run => !run.Value))
                share.Stretches.Set(part, null);
        }
        foreach (var tick in _ticks.Values.Where(tick => tick.Share.Stretches[tick.Hash] is null).ToList())
            Drop(tick);
    }

    /// <summary>Rows may have changed without a notice.</summary>
    public void ReadAgain(TimeSpan at)
    {
        foreach (var (share, part, stretch) in Stretches.ToList())
            share.Stretches.Set(part, stretch with { RefreshAt = Min(stretch.RefreshAt, at) });
        if (_page is not null)
            _page.RefreshAt = Min(_page.RefreshAt, at);
    }

    /// <summary>From now on, no tick of the reminder is sent before its row was read again.</summary>
    public void OnChanged(TKey key, string type, uint hash, ChangeNotice notice, TimeSpan now)
    {
        if (!Serves(type, hash))
            return;
        if (_page is not null)
            _changed.Add(key);
        if (!_ticks.TryGetValue(key, out var tick))
        {
            if (notice.Due <= HorizonOf(_shares[type], now))
                Doubt(Add(key, _shares[type], hash), notice.Version, notice.Due);
            else if (notice.Due != TickPlan.Never)
                LeaveOut(_shares[type], hash, notice.Due, now);
        }
        else if (notice.Replaced != 0 && notice.Replaced == tick.Plan.Version)
        {
            if (notice.Due == TickPlan.Never)
                Drop(tick);
            else
                Doubt(tick, notice.Version, notice.Due);
        }
        else if (notice.Version == 0 || notice.Version != tick.Plan.Version)
            Doubt(tick, version: 0, Min(tick.Due, notice.Due));
    }

    /// <summary>Begins the next read of rows, in the place of one that has failed; null if none is needed. The backlog comes in the order
    /// of the ring. While it has no room, the stretch that has waited longest is read.</summary>
    public PageRead? NextPage(TimeSpan now)
    {
        _changed.Clear();
        _leftOut = TickPlan.Never;
        _hasStoredBacklog = false;
        (ClassShare? Share, uint First, bool HasRoom, TimeSpan Since) next = (null, 0, false, now + new TimeSpan(1));
        foreach (var (share, part, stretch) in Stretches)
        {
            var hasRoom = share.Backlog < limits.Backlog && HorizonOf(share, now) > now;
            _hasStoredBacklog |= stretch.Backlog > 0;
            var since =
                stretch.Backlog == 0 ? Min(stretch.RefreshAt, stretch.ReadAt)
                : hasRoom ? TimeSpan.MinValue
                : stretch.RefreshAt;
            if (since < next.Since)
                next = (share, part.First, hasRoom, since);
        }
        return _page = next.Share is { } chosen
            ? new(chosen.Name, chosen.RangeFrom(next.First), ++_pages, now, next.HasRoom) { RefreshAt = Later(now, limits.Refresh) }
            : null;
    }

    /// <summary>Ends a read.</summary>
    /// <param name="page">The read.</param>
    /// <param name="last">The hash up to which the rows are complete.</param>
    /// <param name="rows">Each was the latest one at some moment of the read. They may include those of other silos.</param>
    /// <param name="now">The time.</param>
    public void OnPage(PageRead page, uint last, IEnumerable<(TKey Key, uint Hash, TickPlan Plan)> rows, TimeSpan now)
    {
        if (page != _page)
            return;
        var (share, overdue) = (_shares[page.Class], 0);
        foreach (var (key, hash, plan) in rows)
        {
            if (share.Stretches[hash] is not { } stretch)
                continue;
            var due = DueOf(plan, share, hash, stretch, now);
            if (_ticks.TryGetValue(key, out var tick))
            {
                if (tick.Plan.Version != plan.Version)
                    Doubt(tick, version: 0, Min(tick.Due, due));
                else if (tick.SeenIn >= 0)
                    tick.SeenIn = page.Number;
            }
            else if (IsLate(plan, due, now) ? !page.HasRoom : due > HorizonOf(share, now))
                (_leftOut, overdue) = (Min(_leftOut, due), overdue + (IsLate(plan, due, now) ? 1 : 0));
            else if (_changed.Contains(key))
                Doubt(Add(key, share, hash), version: 0, due);
            else
                Know(Add(key, share, hash), plan, now);
        }
        var own = share.Own(page.Range with { Last = last });
        share.IsLarge |= last < page.Range.Last;
        var read = new Stretch(default)
        {
            Page = page.Number,
            RefreshAt = page.RefreshAt,
            ReadAt = TickPlan.Never,
            Until = Later(page.Began, limits.Window),
            Backlog = overdue / own.Sum(each => each.Part.Width),
        }.Without(_leftOut, Max(_leftOut - AgendaLimits.Lead, now + AgendaLimits.Beat));
        foreach (var (part, stretch) in own)
            share.Stretches.Set(part, read with { Since = stretch.Since });
        _page = null;
    }

    private static TimeSpan Later(TimeSpan time, TimeSpan by) => by < TickPlan.Never - time ? time + by : TickPlan.Never;

    /// <summary>A missed tick is on time again when the next one is due, because the two come as one.</summary>
    private static bool IsLate(TickPlan plan, TimeSpan due, TimeSpan now) => due <= now && now - plan.Latest(now) > AgendaLimits.LateAfter;

    private static TimeSpan DueOf(TickPlan plan, ClassShare share, uint hash, Stretch stretch, TimeSpan now)
    {
        if (plan.IsNew)
            return plan.Start;
        var done = Max(share.Marks[hash], plan.Done <= now ? plan.Done : TimeSpan.Zero);
        if (done > TimeSpan.Zero)
            return plan.After(done);
        // Nothing tells which ticks have come. The record begins here.
        share.Unstored.Add(TickProgress.IndexOf(hash));
        return plan.After(stretch.Since);
    }

    /// <summary>The time up to which a class takes more ticks into memory.</summary>
    private TimeSpan HorizonOf(ClassShare share, TimeSpan now) =>
        share.Count < limits.Crowded ? Later(now, Max(limits.Window, 2 * AgendaLimits.Lead))
        : share.Count < limits.Crowded * 1.5 ? now + (2 * AgendaLimits.Lead)
        : TimeSpan.Zero;

    private void LeaveOut(ClassShare share, uint hash, TimeSpan due, TimeSpan now)
    {
        var stretch = share.Stretches[hash]!;
        share.Stretches.Set(share.Stretches.Around(hash), stretch.Without(due, Max(due - AgendaLimits.Lead, now + AgendaLimits.Beat)));
        _leftOut = Min(_leftOut, due);
    }

    private Tick<TKey> Add(TKey key, ClassShare share, uint hash)
    {
        share.Count++;
        return _ticks[key] = new(key, share, hash, ++_found);
    }

    private void Drop(Tick<TKey> tick)
    {
        Move(tick, TickState.None);
        _ticks.Remove(tick.Key);
        tick.Share.Count--;
        if (_page is not null)
            _changed.Add(tick.Key);
    }

    /// <summary>The row has to be read at a time.</summary>
    private void Doubt(Tick<TKey> tick, long version, TimeSpan due)
    {
        if (version != 0)
            tick.Forgive();
        (tick.Plan, tick.SeenIn, tick.Due) = (new() { Version = version }, -1, due);
        tick.Notices++;
        if (tick.State != TickState.Busy)
            Move(tick, TickState.Waiting, due);
    }

    /// <summary>The row was read.</summary>
    private void Know(Tick<TKey> tick, TickPlan plan, TimeSpan now)
    {
        var stretch = tick.Share.Stretches[tick.Hash]!;
        if (tick.Delivered.Version == plan.Version && (plan.IsNew || plan.Done < tick.Delivered.Sent))
            plan = plan.Delivered(tick.Delivered.Sent) with { Attempts = plan.Attempts };
        (tick.Plan, tick.SeenIn, tick.Due) = (plan, _pages, DueOf(plan, tick.Share, tick.Hash, stretch, now));
        if (tick.Due > now)
            tick.Forgive();
        else if (tick.Failures == 0 && (plan.Attempts > 0 || (tick.Due <= stretch.Since && tick.Share.Suspects-- > 0)))
            tick.LostIn = -1;
        Queue(tick, now);
    }
}

/// <summary>A read of the rows of a class, for as far as one page goes.</summary>
/// <param name="Class">The class.</param>
/// <param name="Range">Where it begins, and where it ends at the latest.</param>
/// <param name="Number">Rises with each read.</param>
/// <param name="Began">The time before the read.</param>
/// <param name="HasRoom">Whether the backlog takes its overdue ticks.</param>
internal sealed record PageRead(string Class, RingPart Range, long Number, TimeSpan Began, bool HasRoom)
{
    public TimeSpan RefreshAt { get; set; }
}
