using Actors.GrainState.Listing;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>What an application had stored when a backup was taken. It reads the backup once, forwards, so it answers one question: a list
/// with its pages in order, or the usage.</summary>
/// <param name="backup">A backup of which no page was read.</param>
/// <remarks>All calls throw a <see cref="BackupException"/> if the backup is damaged or not whole.</remarks>
internal sealed class BackupData(IBackupPages backup) : IStoredData
{
    private const string States = KeySpace.Log + GrainLogNames.States;

    private readonly Queue<KeyValuePair<RegisterKey, AcceptorState>> _rows = [];
    private bool _isRead;

    /// <summary>The states of hashed logs. Their names sort before the states, or are in an earlier file of a chain.</summary>
    public Dictionary<string, GrainStateId> Names { get; init; } = [];

    /// <inheritdoc/>
    public async Task<StatePage> ListStatesAsync(
        StateQuery query,
        string? after,
        int limit,
        bool withBytes,
        CancellationToken cancellationToken
    )
    {
        Paging.Require(limit);
        var cursor = new StateCursor(query, after);
        if (query is { IsExact: true, State: { } state, Storage: { } storage } && GrainId.TryParse(query.Prefix, out var grain))
            Name(new(grain, state, storage));
        var (states, nameless, bytes) = (new List<StoredState>(), 0, 0L);
        while (await NextLogAsync(cancellationToken) is { } fold)
        {
            if (fold.Size is null || cursor.HasPassed(new SlotKey(fold.Log, 0).Key))
                continue;
            if (IdOf(fold) is not { } id)
                nameless += GrainLogNames.NameLogOf(fold.Log) is null ? 0 : 1;
            else if (query.Selects(id))
            {
                states.Add(fold.ToState(id, withBytes)!);
                bytes += states[^1].Bytes?.Length ?? 0;
            }
            if (states.Count == limit || bytes >= StateListing.PageBytesMax)
            {
                cursor.Pass(fold.Log);
                return new(states, cursor.Token, nameless);
            }
        }
        return new(states, null, nameless);
    }

    /// <inheritdoc/>
    public async Task<Usage> GetUsageAsync(bool recount, CancellationToken cancellationToken)
    {
        var count = new UsageCount();
        while (await FillAsync(cancellationToken))
        {
            count.Add(_rows);
            _rows.Clear();
        }
        return count.End(UsageBasis.Count, backup.Header.TakenAt);
    }

    /// <summary>The state in a log; null if it has no name.</summary>
    public GrainStateId? IdOf(StateFold fold) => Names.TryGetValue(fold.Log, out var named) ? named : GrainLogNames.Parse(fold.Log);

    /// <summary>Reads all slots of the next log of a state, which has none if an increment removes it; null at the end.</summary>
    public async ValueTask<StateFold?> NextLogAsync(CancellationToken cancellationToken)
    {
        StateFold? fold = null;
        while (await FillAsync(cancellationToken))
        {
            var (key, row) = _rows.Peek();
            if (SlotKey.TryParse(key, out var slot))
            {
                if (fold is not null && fold.Log != slot.Log)
                    break;
                if (key.Value.StartsWith(States, StringComparison.Ordinal) && ReminderLogNames.Around(slot.Log) is null)
                    fold ??= new(slot.Log);
                else if (slot.Log.StartsWith(GrainLogNames.Names, StringComparison.Ordinal) && GrainLogNames.Parse(row.Chosen) is { } id)
                    Name(id);
                if (row.Chosen is { } winner)
                    fold?.Add(slot.Slot, winner);
            }
            _rows.Dequeue();
        }
        return fold;
    }

    private void Name(GrainStateId id) => Names[GrainLogNames.Of(id)] = id;

    /// <summary>Whether there is a further row.</summary>
    private async ValueTask<bool> FillAsync(CancellationToken cancellationToken)
    {
        while (_rows.Count == 0 && !_isRead)
        {
            var page = await backup.ReadAsync(cancellationToken);
            _isRead = page.Upto is null;
            foreach (var row in page.Registers)
                _rows.Enqueue(row);
        }
        return _rows.Count > 0;
    }
}
