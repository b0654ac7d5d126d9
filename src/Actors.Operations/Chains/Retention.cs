namespace Actors.Operations;

/// <summary>The rule for deleting chains, in a follower's directory and in its off-site copy. It reads no file and no clock.</summary>
/// <param name="Anchor">The last moment before the window, which restores its beginning; null while nothing may be deleted.</param>
/// <param name="Expired">The chains to delete, the oldest first.</param>
/// <param name="Kept">The chains that stay although the clock says that they are too old, each with the reason.</param>
internal sealed record Retention(
    BackupMoment? Anchor,
    IReadOnlyList<BackupChain> Expired,
    IReadOnlyList<(BackupChain Chain, string Reason)> Kept
)
{
    /// <param name="own">The follower's timeline. Only its chains, and those of its ancestors, expire.</param>
    /// <param name="keep">The length of the window.</param>
    /// <param name="needsRoom">Whether the volume is full. Then gaps count towards the window, because no new backup can end them.</param>
    public static Retention Of(BackupCatalog catalog, Timeline own, TimeSpan keep, bool needsRoom = false)
    {
        var line = new BackupLine(catalog, own);
        var intact = line.Chains.LastOrDefault(chain => chain.IsIntact);
        var byClock = line.Times.Count(time => catalog.Now - time >= keep) - 1;
        var anchor = intact is null
            ? null
            : line.Moments.ElementAtOrDefault(needsRoom ? byClock : Math.Min(byClock, CoveredFrom(line, keep)));
        var verdicts = catalog.Chains.Where(chain => !chain.IsUnfinished).Select(chain => (Chain: chain, Reason: WhyKept(chain))).ToList();
        return new(
            anchor,
            [.. from each in verdicts where each.Reason is null select each.Chain],
            [
                .. from each in verdicts
                where each.Reason is not null && catalog.Now - (each.Chain.Last?.TakenAt ?? each.Chain.BeganAt) > keep
                select (each.Chain, each.Reason),
            ]
        );

        string? WhyKept(BackupChain chain) =>
            chain is not { Last: { } last, Timeline: { } timeline } ? "its files are too damaged to tell their cluster"
            : !Expiring(catalog, own).Contains(timeline.Id) ? $"it belongs to the {timeline}, which this cluster has not succeeded"
            : intact is null || chain == intact ? "no later chain is known to be intact"
            : anchor is null || MomentOrder.Compare(last, anchor) >= 0 ? $"the later backups do not cover {Amounts.OfTime(keep)} yet"
            : null;
    }

    /// <summary>The ids of the timelines whose chains expire before the <see cref="Anchor"/>.</summary>
    public static IEnumerable<string> Expiring(BackupCatalog catalog, Timeline own) =>
        (own.IsDrill ? [] : own.Ancestors)
            .Except(from head in catalog.Heads select head.Timeline!.Id)
            .Except(from end in catalog.Ends where end.TakenAt > own.LeftAt(end.Timeline!.Id) select end.Timeline!.Id)
            .Append(own.Id);

    /// <summary>The last moment after which the backups cover a span; -1 if there is none. A gap counts as one interval, because
    /// an outage looks the same as a clock that has jumped ahead.</summary>
    private static int CoveredFrom(BackupLine line, TimeSpan span)
    {
        var at = line.Moments.Count - 1;
        for (; at > 0 && span > TimeSpan.Zero; at--)
            span -= line.IsAfterGap(at) ? line.Moments[at - 1].Link!.Every : line.Times[at] - line.Times[at - 1];
        return span > TimeSpan.Zero ? -1 : at;
    }
}
