using Npgsql;

namespace Actors.Feeds.PostgreSql;

/// <summary>The statements of one batch.</summary>
internal sealed record RowChange(FeedTables Tables, RowKey[] Deleted, ChangedState[] Written)
{
    /// <summary>Whether the rows first give up their old values. PostgreSQL checks a unique index after each row, so rows cannot swap
    /// values in one statement.</summary>
    public bool FreesValues { get; init; }

    private object[] AllKeys => StateColumns.KeysOf(Deleted.Concat(Written.Select(state => StateColumns.KeyOf(state.Id))));

    public bool MayBeSwap(StateRefusedException refusal) =>
        Written.Length > 1
        && refusal.InnerException
            is PostgresException { SqlState: PostgresErrorCodes.UniqueViolation or PostgresErrorCodes.ExclusionViolation };

    /// <summary>An empty batch runs the statements too: it must fail if no state can be written, as without a privilege.</summary>
    public async Task WriteAsync(FeedTransaction sql, TableMark next)
    {
        if (next.IsUpgraded)
            sql.Add(Tables.SubtractVersions, AllKeys);
        sql.WithShortLockTimeout().Add(Tables.Delete, StateColumns.KeysOf(Deleted));
        if (FreesValues)
        {
            var hasDependents = await sql.Add(FeedTables.HasDependents, Tables.States).SendAsync() is [[true]];
            sql.Add(hasDependents ? Tables.Blank(next.IsUpgraded) : Tables.Delete, AllKeys);
        }
        await InsertAsync(sql, Written, next, skips: false);
        sql.Add(Tables.WriteMark, Tables.States, next.Version);
        if (next.IsUpgraded)
            sql.Add(Tables.WriteOwner, next.Owner, Written.Length);
    }

    /// <summary>The states that conflict even without the old values, so that they keep no others from swapping. The caller rolls
    /// back.</summary>
    public async Task<GrainStateId[]> FindConflictsAsync(FeedTransaction sql, TableMark mark)
    {
        try
        {
            // Of two states that want one value, each gets its turn.
            await InsertAsync(sql.WithShortLockTimeout().Add(Tables.Delete, AllKeys), [.. Written.Shuffle()], mark, skips: true);
            var present = (await sql.Add(Tables.Present, AllKeys).SendAsync()).Select(RowKey.Of).ToHashSet();
            return [.. Written.Select(state => state.Id).Where(id => !present.Contains(StateColumns.KeyOf(id)))];
        }
        catch (PostgresException)
        {
            // The feed splits the batch at random.
            return [];
        }
    }

    private async Task InsertAsync(FeedTransaction sql, ChangedState[] states, TableMark mark, bool skips)
    {
        foreach (var rows in StateColumns.RowsOf(states))
            await sql.Add(Tables.Upsert(mark.IsUpgraded, skips), [.. rows, mark.Version]).SendAsync();
    }
}
