using Npgsql;

namespace Actors.Feeds.PostgreSql;

/// <summary>The statements of one batch.</summary>
internal sealed record RowChange(FeedTables Tables, RowKey[] Deleted, ChangedState[] Written)
{
    /// <summary>Tries each row alone. A DO block has neither parameters nor a result, so settings of the transaction carry both.</summary>
    private const string TryEach = """
        do $$ declare
            types text[] = current_setting('actors.c0'); ids text[] = current_setting('actors.c1');
            names text[] = current_setting('actors.c2'); storages text[] = current_setting('actors.c3');
            etags text[] = current_setting('actors.c4'); states text[] = current_setting('actors.c5');
            exact bytea[] = current_setting('actors.c6'); grains bytea[] = current_setting('actors.c7');
            plain text[] = current_setting('actors.c8'); refused boolean[] = '{}';
        begin
            for i in 1..cardinality(ids) loop
                begin
                    execute current_setting('actors.upsert') using types[i:i], ids[i:i], names[i:i], storages[i:i], etags[i:i],
                        states[i:i], exact[i:i], grains[i:i], plain[i:i], current_setting('actors.version')::bigint;
                    refused[i] = false;
                exception when data_exception or integrity_constraint_violation or program_limit_exceeded or plpgsql_error then
                    refused[i] = true;
                end;
            end loop;
            perform set_config('actors.refused', refused::text, true);
        end $$
        """;
    private const string Set = "select from set_config('actors.' || $1, $2::text, true)";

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
            sql.Add(Tables.AddVersions, Written.Length);
        if (next.Owner is not null)
            sql.Add(Tables.WriteOwner, next.Owner);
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

    /// <summary>The states that fail alone, in one round trip: a search by the feed would keep the good ones waiting. The caller rolls
    /// back.</summary>
    public async Task<GrainStateId[]> FindInvalidAsync(FeedTransaction sql, TableMark mark)
    {
        var refused = new List<bool>();
        sql.WithShortLockTimeout().Add(Set, "upsert", Tables.Upsert(mark.IsUpgraded, skips: false)).Add(Set, "version", mark.Version);
        try
        {
            foreach (var columns in StateColumns.RowsOf(Written))
            {
                foreach (var (index, column) in columns.Index())
                    sql.Add(Set, $"c{index}", column);
                sql.Add(TryEach).Add("select current_setting('actors.refused')::boolean[]");
                refused.AddRange((bool[])(await sql.SendAsync())[0][0]);
            }
            return [.. Written.Where((_, index) => refused[index]).Select(state => state.Id)];
        }
        catch (PostgresException)
        {
            // A lock or a timeout: the feed splits the batch at random.
            return [];
        }
    }

    private async Task InsertAsync(FeedTransaction sql, ChangedState[] states, TableMark mark, bool skips)
    {
        foreach (var rows in StateColumns.RowsOf(states))
            await sql.Add(Tables.Upsert(mark.IsUpgraded, skips), [.. rows, mark.Version]).SendAsync();
    }
}
