using Actors.Protocol.Node.Identity;

namespace Actors.Operations;

/// <summary>One line of succession: the moments of a timeline and of its ancestors, in the order in which they were taken.</summary>
internal sealed class BackupLine
{
    /// <summary>Up to so many intervals between two moments are no gap: a follower may miss one cut.</summary>
    private const double IntervalsMax = 2.5;

    /// <summary>Single backups do not tell their interval. A cluster expects one a day, and a quarter more.</summary>
    private static readonly TimeSpan SingleGap = TimeSpan.FromHours(30);

    /// <summary>A command counts as a rerun if its words meant the unfinished moment at most so long ago.</summary>
    private static readonly TimeSpan RerunMax = TimeSpan.FromMinutes(2);

    private readonly BackupCatalog _catalog;

    /// <param name="timeline">The end of the line; null if no backup names one. Backups that name none belong to every line.</param>
    public BackupLine(BackupCatalog catalog, Timeline? timeline)
    {
        (_catalog, Timeline) = (catalog, timeline);
        var all = MomentOrder.Merge(catalog.Runs.Where(run => Has(run[0].Timeline)));
        var branch = timeline?.Branch is { } backup ? RestoreRecord.MomentOf(backup) : null;
        // An ancestor may have lived on after the restore. A late stamp before an earlier one, or up to the branch, is a wrong clock's.
        var competing = all.GroupBy(moment => moment.Timeline?.Id)
            .SelectMany(own => own.Reverse().TakeWhile(moment => moment.TakenAt > timeline?.LeftAt(own.Key) && moment.Id != branch))
            .ToHashSet();
        Chains = [.. catalog.Chains.Where(chain => Has(chain.Timeline) && !(chain.Moments is [var full, ..] && competing.Contains(full)))];
        Moments = [.. all.Where(moment => !competing.Contains(moment))];
        Times = Date(Moments, catalog.Now);

        bool Has(Timeline? other) => other is null || timeline?.Continues(other.Id) == true;
    }

    public Timeline? Timeline { get; }

    public IReadOnlyList<BackupChain> Chains { get; }

    public IReadOnlyList<BackupMoment> Moments { get; }

    /// <summary>The time of each moment, corrected so that it never falls.</summary>
    public IReadOnlyList<DateTimeOffset> Times { get; }

    /// <summary>The neighbouring moments between which a follower has missed more than one cut.</summary>
    public IEnumerable<(BackupMoment From, BackupMoment To)> Gaps =>
        Enumerable.Range(0, Moments.Count).Skip(1).Where(IsAfterGap).Select(at => (Moments[at - 1], Moments[at]));

    /// <summary>Names the moments that a wrong clock has dated; null if there are none.</summary>
    public string? ClockWarning =>
        Moments
            .Where((moment, at) => (moment.TakenAt - Times[at]).Duration() > ClockVote.Tolerance || IsAhead(moment, _catalog.Now))
            .ToList()
            is [var first, ..] wrong
            ? $"A wrong clock has dated {Amounts.Of(wrong.Count, "moment")}, beginning with {first}. Choose such a moment by its id."
            : null;

    public bool IsAfterGap(int at) => Times[at] - Times[at - 1] > IntervalsMax * Moments[at - 1].Link?.Every;

    /// <summary>How many moments were taken up to a time.</summary>
    public int CountUpTo(DateTimeOffset? time) => Times.Count(each => each <= time);

    /// <summary>The chosen moment. A time without a fraction includes its second, because moments are shown so.</summary>
    /// <exception cref="BackupException">There is none, or a bad file may have had a later one.</exception>
    public BackupMoment At(MomentChoice choice)
    {
        if (choice.Id is { } id)
            return Moments.FirstOrDefault(moment => moment.Id == id) ?? throw _catalog.Lacks($"moment {id} in {Timeline}");
        var limit = choice.Time ?? DateTimeOffset.MaxValue;
        var end = limit.Ticks % TimeSpan.TicksPerSecond == 0 ? limit.AddTicks(TimeSpan.TicksPerSecond - 1) : limit;
        var found = Moments.ElementAtOrDefault(CountUpTo(end) - 1);
        var broken = Chains.LastOrDefault(chain =>
            chain.Problem is not null
            && (found is null || (chain.Last is { } last ? MomentOrder.Compare(found, last) <= 0 : found.TakenAt < chain.BeganAt))
            && (chain.Moments is [.., var good] ? good.TakenAt < limit : chain.BeganAt <= end)
        );
        if (broken is not null)
            throw new BackupException(broken.Problem + (found is null ? "" : $" To go on without that file, give --at {found.Id}."));
        if (Moments is not [var first, ..])
            throw _catalog.NoBackups();
        return found
            ?? throw new BackupException(
                $"'{_catalog.Path}' has no backup as early as {Operations.Moments.Show(limit, TimeProvider.System)}. "
                    + $"The earliest backup is from {first}."
            );
    }

    /// <summary>Uses the chosen moment. "The latest" and "5s ago" move on while a restore is interrupted: if the cluster has a part of
    /// the moment that such a choice has just meant, the choice finishes that restore.</summary>
    /// <param name="use">Gets the moment, and why it may not be the one that was meant, or null.</param>
    /// <inheritdoc cref="At" path="/exception"/>
    public async Task<T> UseAsync<T>(MomentChoice choice, Func<BackupMoment, string?, Task<T>> use)
    {
        var chosen = At(choice);
        try
        {
            return await use(chosen, WarningOf(chosen, null));
        }
        catch (BackupException refusal)
            when (choice is { IsRelative: true } or { Time: null, Id: null }
                && Moments
                    .TakeWhile(moment => moment != chosen)
                    .Where((_, at) => ((choice.Time ?? _catalog.Now) - Times[at + 1]).Duration() <= RerunMax)
                    .FirstOrDefault(moment => refusal.Message.Contains(RestoreRecord.Unfinished(moment.Id), StringComparison.Ordinal))
                    is { } begun
            )
        {
            return await use(begun, WarningOf(begun, $"{RestoreRecord.Unfinished(begun.Id)} This run finishes that restore instead."));
        }

        string? WarningOf(BackupMoment moment, string? other) =>
            string.Join(' ', DoubtsAbout(choice).Append(other).Append(StalenessOf(moment, choice)).OfType<string>()) is [_, ..] all
                ? all
                : null;
    }

    /// <summary>Why a choice may select another moment than the caller means.</summary>
    public IEnumerable<string> DoubtsAbout(MomentChoice choice) =>
        [
            .. choice.Time is null ? [] : new[] { choice.Ambiguity, ClockWarning }.OfType<string>(),
            .. choice.Id is null ? _catalog.BadSingles.Select(problem => $"{problem} That file is skipped.") : [],
        ];

    /// <summary>Whether writes may lie between a chosen moment and the requested time.</summary>
    public bool IsRoundedDown(BackupMoment moment, MomentChoice choice) => choice.Id is null && !(choice.Time <= Times[IndexOf(moment)]);

    /// <summary>The next moment; null after the last one.</summary>
    public BackupMoment? After(BackupMoment moment) => Moments.ElementAtOrDefault(IndexOf(moment) + 1);

    /// <summary>Says how far a moment lies before the requested time; null if the interval of the backups explains that.</summary>
    public string? StalenessOf(BackupMoment moment, MomentChoice choice)
    {
        var asked = choice.Time < _catalog.Now ? choice.Time.Value : _catalog.Now;
        var before = asked - Times[IndexOf(moment)];
        return choice.Id is null && before > (IntervalsMax * moment.Link?.Every ?? SingleGap)
            ? $"The backup of {moment} lies {Amounts.OfTime(before)} before {(choice.Time is null ? "now" : "the requested time")}, "
                + "and lacks all writes in between."
            : null;
    }

    private int IndexOf(BackupMoment moment) => Moments.TakeWhile(other => other != moment).Count();

    private static bool IsAhead(BackupMoment moment, DateTimeOffset now) => moment.TakenAt > now + Operations.Moments.ClockSkewMax;

    /// <summary>Where the stamps step back, either the moments before were ahead, or those after are behind. The wrong ones get the next
    /// trusted time, so that no time selects a moment with later writes.</summary>
    private static DateTimeOffset[] Date(IReadOnlyList<BackupMoment> moments, DateTimeOffset now)
    {
        var trusted = new List<int>();
        foreach (var (at, moment) in moments.Index())
        {
            if (trusted is [.., var last] && moments[last].TakenAt > moment.TakenAt)
            {
                if (last < at - 1)
                    continue;
                var kept = trusted.FindLastIndex(other => moments[other].TakenAt <= moment.TakenAt) + 1;
                var jump = kept == 0 ? TimeSpan.Zero : moments[trusted[kept]].TakenAt - moments[trusted[kept - 1]].TakenAt;
                if (jump < moments[last].TakenAt - moment.TakenAt && !IsAhead(moments[last], now))
                    continue;
                trusted.RemoveRange(kept, trusted.Count - kept);
            }
            trusted.Add(at);
        }
        var times = new List<DateTimeOffset>(moments.Count);
        foreach (var at in trusted)
            times.AddRange(Enumerable.Repeat(moments[at].TakenAt, at + 1 - times.Count));
        // No trusted time follows these, so they count on from the last one.
        for (var at = times.Count; at < moments.Count; at++)
        {
            var step = moments[at].TakenAt - moments[at - 1].TakenAt;
            times.Add(times[^1] + (step > TimeSpan.Zero ? step : moments[at].Link?.Every ?? ClockVote.Tolerance));
        }
        return [.. times];
    }
}
