using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors.GrainState.Listing;

/// <summary>
/// Reads the states of grains without their activations. The last slot that a quorum shows of a log is at least the one that was last when
/// the list began. So if it is decided, it was the last one at some moment of the list. Otherwise the log is read as an activation reads
/// it.
/// </summary>
/// <param name="registers">Have the rows.</param>
/// <param name="logs">Confirm them.</param>
internal sealed class StateListing(ILogRegisters registers, GrainLogs logs, TimeProvider time)
{
    /// <summary>About how many bytes of states a page has. It ends with the rows at hand, or at twice this size.</summary>
    public const int PageBytesMax = 256 * 1024;

    /// <summary>A page that has searched for so long ends, even if it has no state: cleared ones may go on for millions of rows.</summary>
    private static readonly TimeSpan PageTimeMax = TimeSpan.FromSeconds(1);

    /// <summary>One page of states, with their bytes if these are wanted.</summary>
    /// <inheritdoc cref="IGrainStates.ListPageAsync" path="/exception"/>
    public async Task<StatePage> ReadAsync(StateQuery query, string? after, int limit, bool withBytes, CancellationToken cancellationToken)
    {
        Paging.Require(limit);
        if (query is { IsExact: true, State: { } state, Storage: { } storage } && GrainId.TryParse(query.Prefix, out var grain))
            return new(await FindAsync(new(grain, state, storage), withBytes).ConfigureAwait(false) is { } one ? [one] : [], null);
        var (cursor, started) = (new StateCursor(query, after), time.GetTimestamp());
        var (states, nameless, bytes) = (new List<StoredState>(), 0, 0L);
        string? passed = null;
        while (cursor.Next(Math.Max(limit - states.Count, Paging.ReadsMax)) is { } request)
        {
            var page = await registers.ReadRangeAsync(request, cancellationToken).ConfigureAwait(false);
            foreach (var rows in page.Registers.Where(_ => StateCursor.HasStates(request)).Chunk(Paging.ReadsMax))
            {
                cancellationToken.ThrowIfCancellationRequested();
                var heads = await Task.WhenAll(rows.Select(row => ConfirmAsync(query, row.Key, row.Value.Chosen))).ConfigureAwait(false);
                foreach (var head in heads.OfType<Head>())
                {
                    if (passed is not null && (states.Count == limit || bytes >= 2 * PageBytesMax))
                    {
                        cursor.Pass(passed);
                        return new(states, cursor.Token, nameless);
                    }
                    if (head.Id is not { } id)
                        nameless++;
                    else if (await LoadAsync(id, head.Version, withBytes).ConfigureAwait(false) is { } found)
                    {
                        states.Add(found);
                        bytes += found.Bytes?.Length ?? 0;
                    }
                    passed = head.Log;
                }
            }
            cursor.Pass(request, page);
            if (bytes >= PageBytesMax || time.GetElapsedTime(started) > PageTimeMax)
                break;
        }
        return new(states, cursor.Token, nameless);
    }

    /// <summary>Whether a query selects a state. One page cannot tell: on a slow machine, it ends before it has found one.</summary>
    public async Task<bool> HasAnyAsync(StateQuery query, CancellationToken cancellationToken)
    {
        var page = await ReadAsync(query, null, 1, withBytes: false, cancellationToken).ConfigureAwait(false);
        while (page is { States: [], Next: { } next })
            page = await ReadAsync(query, next, 1, withBytes: false, cancellationToken).ConfigureAwait(false);
        return page.States.Count > 0;
    }

    /// <summary>One state; null if there is none. Linearizable.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<StoredState?> FindAsync(GrainStateId id, bool withBytes) =>
        await LoadAsync(id, await logs.StateOf(id).FindAsync(0).ConfigureAwait(false), withBytes).ConfigureAwait(false);

    /// <summary>The version in a slot, as lists show it.</summary>
    public static StoredState Describe(GrainStateId id, long slot, Proposal version, int size, ReadOnlyMemory<byte>? bytes) =>
        new(id, StateETag.Of(slot, version.Id), size, bytes) { Lineage = StateLineage.Of(version.Id), Form = FormMark.Of(version) };

    /// <summary>The latest version in the log of a row; null if that has no state of the query.</summary>
    private async Task<Head?> ConfirmAsync(StateQuery query, RegisterKey key, Proposal? winner)
    {
        if (!SlotKey.TryParse(key, out var last) || (winner is not null && !StateRecord.IsState(winner)))
            return null;
        var id = GrainLogNames.Parse(last.Log) ?? await logs.FindNameAsync(last.Log).ConfigureAwait(false);
        if (id is { } named ? !query.Selects(named) : GrainLogNames.NameLogOf(last.Log) is null)
            return null;
        var log = logs.Of(last.Log);
        winner ??= await log.ReadAsync(last.Slot).ConfigureAwait(false);
        var version =
            winner is not null && winner != TrimmedSlot.Proposal && !StateRecord.IsPart(winner, out _)
                ? new StateVersion(log, last.Slot, winner, last.Slot + 1)
                : await logs.StateOf(last.Log).FindAsync(Math.Max(0, last.Slot - 1)).ConfigureAwait(false);
        return StateRecord.IsState(version.Record) ? new(last.Log, id, version) : null;
    }

    private async ValueTask<StoredState?> LoadAsync(GrainStateId id, StateVersion version, bool withBytes)
    {
        if (version.Record is not { } record || !StateRecord.IsState(record))
            return null;
        if (StateRecord.PartsOf(record.Value) is not { Places: [.., var lastPlace] places })
            return Describe(id, version, record.Value.Bytes, withBytes);
        if (
            !withBytes
            && await logs.Of(version.Life.Name).ReadAsync(lastPlace).ConfigureAwait(false) is { } part
            && StateRecord.BytesOf(part) is { } lastBytes
        )
            return Describe(id, version.Slot, record, ((places.Length - 1) * StateRecord.PartBytesMax) + lastBytes.Length, null);
        try
        {
            var (loaded, state) = await logs.StateOf(id).LoadAsync(version).ConfigureAwait(false);
            return state is { } bytes ? Describe(id, loaded, bytes, withBytes) : null;
        }
        catch (InvalidDataException)
        {
            return Describe(id, version.Slot, record, places.Length * StateRecord.PartBytesMax, null);
        }
    }

    private static StoredState Describe(GrainStateId id, StateVersion version, ReadOnlyMemory<byte> bytes, bool withBytes) =>
        Describe(id, version.Slot, version.Record!, bytes.Length, withBytes ? bytes : default(ReadOnlyMemory<byte>?));

    /// <summary>The latest version of a state, which has no id if its name is hashed and not stored.</summary>
    private sealed record Head(string Log, GrainStateId? Id, StateVersion Version);
}
