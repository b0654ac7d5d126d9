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
    FeedNodes nodes,
    FeedReader reader,
    TimeProvider time
)
{
    /// <summary>Few enough that versions stay behind the clock's microseconds, at which a restored cluster continues.</summary>
    public const int VersionsReserved = 50_000;

    private static readonly TimeSpan StoreInterval = TimeSpan.FromSeconds(1);

    private readonly FeedMemory _memory = new();
    private FeedPlace _place = log.Record.Place!;
    private HashSet<string> _deferred = [];
    private long _storedAt = time.GetTimestamp();
    private Task _storing = Task.CompletedTask;
    private bool _isOwed;

    /// <summary>What it would store now.</summary>
    public FeedRecord Record => log.Record with { Place = _place, Aside = target.Aside, Delivered = target.Delivered };

    public FeedTarget Target => target;

    public bool IsListing => _place.List is not null;

    /// <summary>Whether it has work that no note announces.</summary>
    public bool HasWork => _isOwed || !_place.Open.IsEmpty || !target.Aside.IsEmpty;

    /// <summary>The logs of a batch that may have reached the target after one of the next leader.</summary>
    public IReadOnlyList<string> Unconfirmed { get; private set; } = [];

    /// <summary>How long the nodes took to show the last changes.</summary>
    public TimeSpan ReadTime { get; private set; }

    /// <summary>How many states it has skipped, because release 0.4 stored only a hash of their names.</summary>
    public long Nameless { get; private set; }

    private bool HasOtherIds =>
        (_place.Open, _place.List, _place.Gaps, target.Aside)
        != (log.Record.Place!.Open, log.Record.Place.List, log.Record.Place.Gaps, log.Record.Aside);

    /// <summary>Passes on the states that the next notes name.</summary>
    /// <param name="isThorough">Whether to read all open logs now. Otherwise a write that is under way gets until the next call: a read
    /// would compete with it.</param>
    /// <param name="cancellationToken">Ends the run.</param>
    public async Task<FeedNotes> FollowAsync(bool isThorough, CancellationToken cancellationToken)
    {
        var notes = await ReadNotesAsync(cancellationToken);
        var due = _deferred;
        (_deferred, ReadTime) = ([], TimeSpan.Zero);
        var logs = notes.Logs.Concat(isThorough ? _place.Open.Keys : due);
        var silent = await PassOnAsync(logs, head => head.IsOpen && !isThorough && !due.Contains(head.Log), cancellationToken);
        _place = _place.Pass(notes, silent);
        // Notes of other keys alone cause no write: each write has a note, and the feed would never rest.
        _isOwed |= notes.Logs.Count > 0 || notes.Stores.Values.Any(store => store.WantsPlace);
        if (notes.Logs.Count == 0 || isThorough)
            await ConfirmAsync(cancellationToken);
        return notes;
    }

    /// <summary>Offers the latest versions of the states that are set aside.</summary>
    public Task RetryAsync(CancellationToken cancellationToken) => PassOnAsync(target.Aside.Keys, static _ => false, cancellationToken);

    /// <summary>Passes on the next batch of the list.</summary>
    public async Task ListAsync(CancellationToken cancellationToken)
    {
        var list = _place.List!;
        var (heads, silent, next) = await nodes.ListHeadsAsync(query, list.After, cancellationToken);
        await DeliverAsync(heads, isListed: true, cancellationToken);
        if (!ReferenceEquals(list, _place.List))
            return;
        if (next is null)
            await target.RemoveOlderAsync(list.Since, cancellationToken);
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
        await DeliverAsync(heads, isListed: true, cancellationToken);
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
        Func<FeedHead, bool> defers,
        CancellationToken cancellationToken
    )
    {
        var (left, silent) = (FeedHeads.InOrder(logs), new HashSet<string>());
        while (left.Count > 0)
        {
            var (asked, began) = (left[..Math.Min(left.Count, FeedReader.BatchMax)], time.GetTimestamp());
            var page = await nodes.ReadHeadsAsync(RangeRequest.HeadsOf(asked), cancellationToken);
            ReadTime += time.GetElapsedTime(began);
            var heads = page.Named(asked);
            left.RemoveRange(0, heads.Count);
            silent.UnionWith(page.Silent);
            foreach (var head in heads.Where(defers))
            {
                _deferred.Add(head.Log);
                _place = _place.Settle(head, decided: -1);
            }
            await DeliverAsync(heads.Where(head => !defers(head)), isListed: false, cancellationToken);
        }
        return silent;
    }

    private async Task DeliverAsync(IEnumerable<FeedHead> heads, bool isListed, CancellationToken cancellationToken)
    {
        await foreach (var batch in reader.ReadAsync(heads, NameOf, cancellationToken))
        {
            // After the reads, so that they precede those of the next leader, whose versions are greater.
            await ConfirmAsync(cancellationToken);
            var news = batch.FindAll(state =>
                state.Change is { } change
                && query.Selects(change.Id)
                && (isListed || !_memory.IsRepeat(state) || target.Aside.ContainsKey(state.Head.Log))
            );
            Unconfirmed = news.ConvertAll(state => state.Head.Log);
            await target.DeliverAsync(news, cancellationToken);
            if (batch.Exists(_memory.HasMissedPurge))
                _place = _place.Listing(target.Version);
            foreach (var state in batch)
            {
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

    private GrainStateId? NameOf(string hashed) =>
        target.Aside.TryGetValue(hashed, out var state) ? new(GrainId.Parse(state.Grain), state.State, state.Storage) : null;
}
