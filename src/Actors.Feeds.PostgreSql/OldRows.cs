namespace Actors.Feeds.PostgreSql;

/// <summary>Walks the table along its primary key for one <see cref="RowRemoval"/>. A page that fails is halved, so the statements come to
/// fit any timeout, and a row that cannot be deleted keeps no other.</summary>
internal sealed class OldRows(RowRemoval removal, FeedTables tables)
{
    private const int PageMax = 1000;

    private static readonly RowKey First = new("", "", "", "");

    private readonly HashSet<RowKey> _kept = [.. removal.Kept.Select(StateColumns.KeyOf)];
    private readonly List<GrainStateId?> _left = [];
    private RowKey? _next = First;
    private int _size = PageMax;
    private StateRefusedException? _refusal;

    public RowRemoval Removal => removal;

    /// <param name="read">Runs a query.</param>
    /// <param name="delete">Deletes rows, and stores the step's version.</param>
    /// <returns>Whether this was the last page.</returns>
    /// <exception cref="StateRefusedException">The walk has left a row, and the next step begins anew.</exception>
    public async Task<bool> StepAsync(Func<string, object[], Task<List<object[]>>> read, Func<RowKey[], Task> delete)
    {
        var from = _next ?? First;
        var rows = await read(tables.Page, [from.Type, from.Id, from.State, from.Storage, _size + 1]);
        var next = rows.Count > _size ? RowKey.Of(rows[^1]) : null;
        try
        {
            await delete([
                .. rows.Take(_size).Where(row => (long)row[^1] < removal.Version).Select(RowKey.Of).Where(key => !_kept.Contains(key)),
            ]);
            (_next, _size) = (next, Math.Min(PageMax, _size + (_size / 4) + 1));
        }
        catch (StateRefusedException refusal)
        {
            await delete([]);
            if (Math.Min(_size, rows.Count) is > 1 and var size)
                (_next, _size) = (from, size / 2);
            else
            {
                (_next, _refusal) = (next, refusal);
                _left.Add(StateColumns.IdOf(RowKey.Of(rows[0])));
            }
        }
        if (_next is not null || Interlocked.Exchange(ref _refusal, null) is not { } last)
            return _next is null;
        GrainStateId[] left = _left.Contains(null) ? [] : [.. _left.OfType<GrainStateId>()];
        _left.Clear();
        throw new StateRefusedException(last.Message, last.InnerException) { States = left };
    }
}
