using Actors.Protocol.Feeds;
using Actors.Protocol.Node.Listing;

namespace Actors.Server.Feeds;

/// <summary>Carries out the rules of <see cref="FeedPlace"/>, from the stored place until a step fails. It reads a state only after
/// the batch before has ended, so a later batch never has an older value.</summary>
internal sealed class FeedRun(
    string name,
    StateQuery query,
    FeedLog log,
    FeedTarget target,
    FeedDelivery delivery,
    ListEnd end,
    FeedNodes nodes,
    FeedReader reader,
    TimeProvider time
)
{
    /// <summary>Few enough that versions stay behind the clock's microseconds, at which a restored cluster continues.</summary>
    public const int VersionsReserved = 50_000;

    private static readonly TimeSpan StoreInterval = TimeSpan.FromSeconds(1);

    private readonly FeedMemory _memory = new();
    private FeedPlace _place = log.Record.Place! with
    {
        Placement = log.Record.Place.Placement.Replace(FeedRecord.Unfinished, "", StringComparison.Ordinal),
    };
    private (FeedList List, HashSet<string> Silent)? _lastPage;
    private HashSet<string> _deferred = [];
    private long _storedAt = time.GetTimestamp();
    private Task _storing = Task.CompletedTask;
    private bool _isOwed;

    /// <summary>What it would store now.</summary>
    public FeedRecord Record =>
        log.Record with
        {
            Place = Aside.ExceedsRecord ? _place with { Placement = _place.Placement + FeedRecord.Unfinished } : _place,
            Aside = Aside.Named,
            Delivered = target.Delivered,
        };

    public bool IsListing => _place.List is not null;

    /// <summary>Whether a backfill may still owe the target a change of any grain.</summary>
    public bool OwesAny => _place.List is { } list && end.GrainsLeftBy(list.Since) is null;

    /// <summary>Whether the list may go on. It waits for the search among failed states, which would otherwise fall behind.</summary>
    public bool CanList => IsListing && !Aside.HasSuspects && !end.IsWaiting;

    /// <inheritdoc cref="ListEnd.Failure"/>
    public string? RemovalFailure => end.Failure;

    /// <summary>Whether a new handler may do better, as one with a new connection.</summary>
    public bool DoubtsHandler => delivery.Failing is not null && (!IsListing || Aside.HasSuspects || end.IsWaiting);

    /// <summary>Whether it has work that no note announces.</summary>
    public bool HasWork => _isOwed || IsListing || !_place.Open.IsEmpty || Aside.Count > 0 || Aside.ExceedsRecord;

    /// <summary>The logs of a batch that may have reached the target after one of the next leader.</summary>
    public IReadOnlyList<string> Unconfirmed { get; private set; } = [];

    /// <summary>How many states it has skipped, because release 0.4 stored only a hash of their names.</summary>
    public long Nameless { get; private set; }

    private AsideStates Aside => delivery.Aside;

    private bool HasOtherIds =>
        (_place.Open, _place.List, _place.Gaps, Aside.Named)
        != (log.Record.Place!.Open, log.Record.Place.List, log.Record.Place.Gaps, log.Record.Aside);

    /// <summary>Whether a backfill may still owe the target a change of a grain; null stands for all grains.</summary>
    public bool Owes(string? grain) => _place.List is { } list && (grain is null || end.GrainsLeftBy(list.Since)?.Contains(grain) != false);

    /// <summary>Passes on the states that the next notes name.</summary>
    /// <param name="isThorough">Whether to read all open logs now. Otherwise a write that is under way gets until the next call: a read
    /// would compete with it.</param>
    /// <param name="cancellationToken">Ends the run.</param>
    public async Task<FeedNotes> FollowAsync(bool isThorough, CancellationToken cancellationToken)
    {
        var notes = await ReadNotesAsync(cancellationToken);
        var due = _deferred;
        _deferred = [];
        var logs = notes.Logs.Concat(isThorough ? _place.Open.Keys : due);
        var silent = await PassOnAsync(
            logs,
            Offer.Change,
            head => head.IsOpen && !isThorough && !due.Contains(head.Log),
            cancellationToken
        );
        _place = _place.Pass(notes, silent);
        // Notes of other keys alone cause no write: each write has a note, and the feed would never rest.
        _isOwed |= notes.Logs.Count > 0 || notes.Stores.Values.Any(store => store.WantsPlace);
        if (notes.Logs.Count == 0 || isThorough)
            await ConfirmAsync(cancellationToken);
        return notes;
    }

    /// <summary>Offers the latest versions of some states that are set aside, and takes up what a list has left undone.</summary>
    /// <returns>Whether the target has taken any.</returns>
    public async Task<bool> RetryAsync(CancellationToken cancellationToken)
    {
        var before = Aside.Count;
        foreach (var logs in Aside.Retries())
            await PassOnAsync(logs.Where(Aside.Has), Offer.Retry, static _ => false, cancellationToken);
        end.IsWaiting = false;
        if (!IsListing && await end.IsListDueAsync())
        {
            _place = _place.Listing(target.Version);
            await StoreAsync();
            Aside.HasForgotten = false;
        }
        return Aside.Count < before;
    }

    /// <summary>Goes on with the search for the good states in failed batches.</summary>
    /// <returns>Whether there was anything to search.</returns>
    public async Task<bool> SearchAsync(CancellationToken cancellationToken)
    {
        var logs = Aside.Untried();
        await PassOnAsync(logs, Offer.Untried, static _ => false, cancellationToken);
        return logs is not [];
    }

    /// <summary>Passes on the next batch of the list, or takes a step of its end.</summary>
    public async Task ListAsync(CancellationToken cancellationToken)
    {
        var list = _place.List!;
        if (_lastPage is { } last && ReferenceEquals(list, last.List))
        {
            if (await end.StepAsync(list.Since, cancellationToken))
                _place = _place.PassList(next: null, count: 0, last.Silent);
            return;
        }
        var (heads, silent, next) = await nodes.ListHeadsAsync(query, list.After, cancellationToken);
        await DeliverAsync(heads, Offer.List, cancellationToken);
        if (next is null)
            _lastPage = (list, silent);
        else if (ReferenceEquals(list, _place.List))
            _place = _place.PassList(next, heads.Count, silent);
    }

    /// <summary>Repeats a batch of the list that a node has missed, if that node answers now.</summary>
    /// <returns>Whether there was one.</returns>
    public async Task<bool> FillGapAsync(FeedNotes notes, CancellationToken cancellationToken)
    {
        if (IsListing || _place.Gaps.Keys.FirstOrDefault(notes.Stores.ContainsKey) is not { } node)
            return false;
        var (heads, silent, next) = await nodes.ListHeadsAsync(query, _place.Gaps[node], cancellationToken);
        if (silent.Contains(node))
            return false;
        await DeliverAsync(heads, Offer.List, cancellationToken);
        _place = IsListing ? _place : _place.PassGap(node, next);
        return true;
    }

    /// <summary>Stores the place now and then, if it has moved.</summary>
    /// <param name="isAwaited">Whether a caller waits. It may be an erasure, for which outdated ids must leave the record.</param>
    public Task StoreIfDueAsync(bool isAwaited)
    {
        _isOwed |= HasOtherIds;
        return (isAwaited && HasOtherIds) || (_isOwed && time.GetElapsedTime(_storedAt) >= StoreInterval)
            ? StoreAsync()
            : Task.CompletedTask;
    }

    public async Task StoreAsync()
    {
        // A run that is cancelled stores its place once more.
        await _storing;
        if (Record != log.Record)
            await (_storing = log.WriteAsync(Record));
        (_storedAt, _isOwed) = (time.GetTimestamp(), false);
    }

    private async Task<FeedNotes> ReadNotesAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var notes = await nodes.ReadNotesAsync(_place.Ask(FeedDefinition.Prefix + name, log.Record.Place!), cancellationToken);
            if (_place.Regain(notes, target.Version) is not { } regained)
                return notes;
            _place = regained;
            await StoreAsync();
        }
    }

    /// <returns>The nodes that have not shown all heads.</returns>
    private async Task<HashSet<string>> PassOnAsync(
        IEnumerable<string> logs,
        Offer offer,
        Func<FeedHead, bool> defers,
        CancellationToken cancellationToken
    )
    {
        var (left, silent) = (FeedHeads.InOrder(logs), new HashSet<string>());
        while (left.Count > 0)
        {
            var asked = left[..Math.Min(left.Count, FeedReader.BatchMax)];
            var page = await nodes.ReadHeadsAsync(RangeRequest.HeadsOf(asked), cancellationToken);
            var heads = page.Named(asked);
            left.RemoveRange(0, heads.Count);
            silent.UnionWith(page.Silent);
            foreach (var head in heads.Where(defers))
            {
                _deferred.Add(head.Log);
                _place = _place.Settle(head, decided: -1);
            }
            await DeliverAsync(heads.Where(head => !defers(head)), offer, cancellationToken);
        }
        return silent;
    }

    private async Task DeliverAsync(IEnumerable<FeedHead> heads, Offer offer, CancellationToken cancellationToken)
    {
        var isListed = offer is Offer.List;
        await foreach (var batch in reader.ReadAsync(heads, Aside.IdOf, cancellationToken))
        {
            // After the reads, so that they precede those of the next leader, whose versions are greater.
            await ConfirmAsync(cancellationToken);
            var news = batch.FindAll(state =>
                state.Change is { } change && query.Selects(change.Id) && (offer is not Offer.Change || !_memory.IsRepeat(state))
            );
            Unconfirmed = news.ConvertAll(state => state.Head.Log);
            await delivery.DeliverAsync(target, news, offer, cancellationToken);
            if (batch.Exists(_memory.HasMissedPurge))
                _place = _place.Listing(target.Version);
            foreach (var state in batch)
            {
                // A retry may skip a version, whose note must then count.
                if (offer is not Offer.Retry || !Aside.Has(state.Head.Log))
                    _memory.Add(state, isListed);
                _place = _place.Settle(state.Head, state.Decided);
                Nameless += isListed && state is { Exists: true, Change: null } ? 1 : 0;
            }
        }
    }

    private async Task ConfirmAsync(CancellationToken cancellationToken)
    {
        await log.RequireUnchangedAsync().WaitAsync(cancellationToken);
        Unconfirmed = [];
    }
}
