using Npgsql;

namespace Actors.Feeds.PostgreSql;

/// <summary>Writes each batch in a transaction that holds the lock of the mark (<see cref="FeedTables"/>). The mark refuses the late batch
/// of a former leader as a whole, so a deleted state needs no tombstone, which would keep its id.</summary>
/// <param name="source">Its connections, which it disposes of.</param>
internal sealed class PostgreSqlTarget(string feed, FeedTables tables, NpgsqlDataSource source) : IStateFeedHandler, IAsyncDisposable
{
    private const int UpgradeIntervalMs = 60_000;

    private TableMark _seen = TableMark.None;
    private OldRows? _oldRows;
    private string? _expressions;

    /// <summary>When to try the upgrade; null until a batch has shown that the tables are this cluster's.</summary>
    private long? _upgradeAt;

    public TargetMark Mark =>
        new(_seen.Version, _seen.Owner)
        {
            Upgrade = _seen.IsUpgraded
                ? null
                : "To add plain JSON, first prepare triggers and replication subscribers that copy whole rows for new columns. "
                    + $"Then run as the owner of the tables: {string.Join("; ", tables.Upgrade)};",
        };

    public async Task<long?> GetVersionAsync(CancellationToken cancellationToken)
    {
        if (!_seen.IsUpgraded && Environment.TickCount64 >= _upgradeAt)
            await TryUpgradeAsync(cancellationToken);
        (_seen, _expressions) = (await FeedTransaction.RunAsync(source, OpenAsync, cancellationToken), null);
        return _seen.Reached;
    }

    public async Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        var states = batch.States.ToLookup(state => state.IsDeleted);
        var change = new RowChange(tables, [.. states[true].Select(state => StateColumns.KeyOf(state.Id))], [.. states[false]]);
        try
        {
            await WriteAsync(batch, change, cancellationToken);
        }
        catch (StateRefusedException conflict) when (change.MayBeSwap(conflict))
        {
            try
            {
                await WriteAsync(batch, change with { FreesValues = true }, cancellationToken);
            }
            catch (StateRefusedException again)
            {
                throw await NamingAsync(conflict, change.MayBeSwap(again) ? change.FindConflictsAsync : change.FindInvalidAsync);
            }
        }
        catch (StateRefusedException refusal) when (change.Written.Length > 1)
        {
            throw await NamingAsync(refusal, change.FindInvalidAsync);
        }

        async Task<StateRefusedException> NamingAsync(Exception refusal, Func<FeedTransaction, TableMark, Task<GrainStateId[]>> find) =>
            new(refusal.Message, refusal.InnerException)
            {
                States = await FeedTransaction.RunAsync(source, sql => find(sql, _seen), cancellationToken),
            };
    }

    public Task<bool> RemoveStepAsync(RowRemoval removal, StateBatch? batch, CancellationToken cancellationToken) =>
        (_oldRows = _oldRows?.Removal == removal ? _oldRows : new(removal, tables)).StepAsync(
            (query, values) => ReadAsync(query, values, cancellationToken),
            keys => WriteAsync(batch, new(tables, keys, []), cancellationToken)
        );

    public async Task RemoveOlderAsync(long version, CancellationToken cancellationToken)
    {
        var removal = new RowRemoval(version, []);
        while (!await RemoveStepAsync(removal, batch: null, cancellationToken)) { }
    }

    public ValueTask DisposeAsync() => source.DisposeAsync();

    private async Task<TableMark> OpenAsync(FeedTransaction sql)
    {
        if (await sql.Add("show server_encoding").SendAsync() is [[not "UTF8" and var encoding]])
            throw new InvalidOperationException($"The database has the encoding {encoding}. Create one with ENCODING 'UTF8'.");
        // IF NOT EXISTS would need the privilege to create a table that exists.
        foreach (var (table, create) in new[] { (tables.States, tables.CreateStates), (tables.Mark, tables.CreateMark) })
            if (await sql.Add("select to_regclass($1) is null", table).SendAsync() is [[true]])
                sql.Add(create);
        if (await sql.Add(tables.Claim, feed).SendAsync() is [[string owner]] && owner != feed)
            throw new InvalidOperationException(
                $"The table {tables.States} belongs to the feed '{owner}'. Name another table, or drop {tables.Mark} if that feed is gone."
            );
        return await sql.CommitAsync(await TableMark.LockAsync(sql, tables));
    }

    private async Task TryUpgradeAsync(CancellationToken cancellationToken)
    {
        _upgradeAt = Environment.TickCount64 + UpgradeIntervalMs;
        try
        {
            if (_seen.StoresOwner || await AlterAsync(tables.Mark, [tables.UpgradeMark]))
                await AlterAsync(tables.States, tables.UpgradeStates);
        }
        catch (PostgresException)
        {
            // The role may not alter the tables, or a query holds them. The mark gives operators the statements.
        }

        async Task<bool> AlterAsync(string table, string[] statements) =>
            await ReadAsync(FeedTables.MayBeCopied, [table], cancellationToken) is [[false]]
            && await FeedTransaction.RunAsync(
                source,
                sql => statements.Aggregate(sql.WithShortLockTimeout(), (all, each) => all.Add(each)).CommitAsync(true),
                cancellationToken
            );
    }

    /// <param name="batch">Has the new version and owner; null keeps both.</param>
    private async Task WriteAsync(StateBatch? batch, RowChange change, CancellationToken cancellationToken)
    {
        var isAtRows = false;
        try
        {
            _seen = await FeedTransaction.RunAsync(source, ChangeAsync, cancellationToken);
            _upgradeAt ??= 0;
        }
        catch (PostgresException error) when (isAtRows)
        {
            throw new StateRefusedException(await DescribeAsync(error, cancellationToken), error);
        }

        async Task<TableMark> ChangeAsync(FeedTransaction sql)
        {
            var mark = await TableMark.LockAsync(sql.Add(tables.Lock).Add(tables.LockStates), tables);
            if (mark.Version >= batch?.Version || (mark.Owner ?? _seen.Owner) != _seen.Owner)
                throw new InvalidOperationException($"The table {tables.States} has a later batch, from another silo or cluster.");
            if (mark.Reached < _seen.Reached)
                throw new InvalidOperationException(
                    $"The table {tables.States} was emptied, restored or upgraded. The feed fills it again."
                );
            if (mark is { IsUpgraded: true, IsIntact: false })
                sql.WithoutTimeout().Add(tables.SumVersions);
            var next = mark with
            {
                Version = batch?.Version ?? mark.Version,
                Owner = (mark.StoresOwner ? batch?.Owner : null) ?? mark.Owner,
                IsIntact = true,
            };
            isAtRows = change is not { Deleted: [], Written: [] };
            await change.WriteAsync(sql, next);
            return await sql.CommitAsync(next);
        }
    }

    /// <summary>The error's message may quote a state. PostgreSQL does not say which expression has failed.</summary>
    private async Task<string> DescribeAsync(PostgresException error, CancellationToken cancellationToken)
    {
        var subject = error switch
        {
            { ConstraintName: { } constraint } => $", constraint {constraint}",
            { ColumnName: { } column } => $", column {column}",
            { SqlState: PostgresErrorCodes.LockNotAvailable } => ", another transaction has locked the row",
            { SqlState: PostgresErrorCodes.DiskFull } => ", the disk is full",
            { SqlState: ['2', '2', ..] } => _expressions ??= await ReadAsync(FeedTables.Expressions, [tables.States], cancellationToken)
                is [_, ..] names
                ? $", in the expression of {string.Join(" or ", names.Select(row => row[0]))}"
                : "",
            _ => "",
        };
        return $"SQLSTATE {error.SqlState}{subject}";
    }

    private Task<List<object[]>> ReadAsync(string query, object[] values, CancellationToken cancellationToken) =>
        FeedTransaction.RunAsync(source, sql => sql.Add(query, values).SendAsync(), cancellationToken);
}
