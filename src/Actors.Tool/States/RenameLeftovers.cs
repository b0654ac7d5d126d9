using Actors.Operations;

namespace Actors.Tool;

/// <summary>What a rename does not move, so that the renamed grains would lack it.</summary>
internal sealed class RenameLeftovers(long journals)
{
    public const string IgnoreSubscriptions = "--ignore-subscriptions",
        IgnoreJournals = "--ignore-journals";

    /// <summary>The storages with subscriptions that no running silo can read.</summary>
    private readonly SortedSet<string> _unread = new(StringComparer.Ordinal);

    public ProblemSample Subscriptions { get; } = new();

    public long Journals => journals;

    /// <summary>The lines for a rename that ignores all this.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (Subscriptions.Count > 0)
                yield return $"left: {OfSubscriptions}. Subscribe in the new grains, and remove the old subscriptions with 'actors erase'."
                    + Subscriptions;
            if (journals > 0)
                yield return $"left: {OfJournals}. The new grains start without that data.";
            if (_unread.Count > 0)
                yield return $"unchecked: {Unread}";
        }
    }

    private string OfSubscriptions => $"{Amounts.Of(Subscriptions.Count, "subscription")} of the old type";

    private string OfJournals => $"{Amounts.Of(journals, "journal")} of the old type";

    private string Unread =>
        VisibleText.InLine($"The subscriptions in '{string.Join("', '", _unread)}' cannot be searched, because no silo can read them.");

    /// <summary>No index leads from a grain to its subscriptions, so it reads all lists.</summary>
    public async Task FindSubscriptionsAsync(IClusterAccess cluster, TypeRename rename, CancellationToken cancellationToken)
    {
        var (prefixes, after) = (rename.Prefixes(), (string?)null);
        do
        {
            var page = await cluster.CallAsync(ErasureOperations.ListSubscriptions, new(after), cancellationToken);
            foreach (var list in page.Lists)
            foreach (var grain in list.Subscribers.Where(IsOld))
                Subscriptions.Add($"{grain} subscribes to {list.Stream}");
            _unread.UnionWith(page.Unread);
            after = page.Next;
        } while (after is not null);

        bool IsOld(string grain) => Array.Exists(prefixes, prefix => grain.StartsWith(prefix, StringComparison.Ordinal));
    }

    /// <summary>Why the rename must not begin; null if it may.</summary>
    public string? RefusalOf(bool ignoresSubscriptions, bool ignoresJournals) =>
        journals > 0 && !ignoresJournals
            ? $"{OfJournals} cannot be moved, so the new grains would start without that data. Nothing was changed. Keep the old type "
                + $"with [GrainType], or add {IgnoreJournals} to move the rest."
        : ignoresSubscriptions ? null
        : Subscriptions.Count > 0
            ? $"{OfSubscriptions} cannot be moved, so the new grains would miss events. Nothing was changed. Keep the old type with "
                + $"[GrainType], or unsubscribe in the old class. {IgnoreSubscriptions} moves the rest.{Subscriptions}"
        : _unread.Count > 0
            ? $"{Unread} Nothing was changed. Start a silo of this release with streams, or add {IgnoreSubscriptions} if the old type has "
                + "no explicit subscriptions."
        : null;
}
