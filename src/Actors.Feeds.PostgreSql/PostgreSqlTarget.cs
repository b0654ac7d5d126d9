using System.Data;
using Npgsql;

namespace Actors.Feeds.PostgreSql;

/// <summary>Writes each batch in a transaction that holds the lock of the mark (<see cref="FeedTables"/>). The mark refuses the late batch
/// of a former leader as a whole, so a deleted state needs no tombstone, which would keep its id.</summary>
/// <param name="feed">The name of the feed.</param>
/// <param name="tables">Its statements.</param>
/// <param name="source">Its connections, which it disposes of.</param>
internal sealed class PostgreSqlTarget(string feed, FeedTables tables, NpgsqlDataSource source) : IStateFeedHandler, IAsyncDisposable
{
    /// <summary>For the one statement that reads the whole table.</summary>
    private const int ScanSecondsMax = 3600;

    private long _seen;

    public async Task<long?> GetVersionAsync(CancellationToken cancellationToken) =>
        _seen = await InTransactionAsync(
            async batch =>
            {
                await CreateAsync(batch, cancellationToken);
                return await LockAsync(batch, cancellationToken);
            },
            cancellationToken
        );

    public Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
    {
        var states = batch.States.ToLookup(state => state.IsDeleted);
        // An empty batch runs them too: it must fail if no state can be written, as without a privilege, or in a table of other columns.
        var delete = Command(tables.Delete, StateColumns.KeysOf(states[true]));
        var upsert = Command(
            tables.Upsert,
            [.. StateColumns.KeysOf(states[false]), .. StateColumns.ValuesOf(states[false]), batch.Version]
        );
        return ChangeAsync(batch.Version, [delete, upsert], secondsMax: null, cancellationToken);
    }

    public Task RemoveOlderAsync(long version, CancellationToken cancellationToken) =>
        ChangeAsync(version: null, [Command(tables.DeleteOlder, version)], ScanSecondsMax, cancellationToken);

    public ValueTask DisposeAsync() => source.DisposeAsync();

    private async Task CreateAsync(NpgsqlBatch batch, CancellationToken cancellationToken)
    {
        if (await RunAsync(batch, [Command("show server_encoding")], cancellationToken) is not "UTF8" and var encoding)
            throw new InvalidOperationException($"The database has the encoding {encoding}. Create one with ENCODING 'UTF8'.");
        // IF NOT EXISTS would need the privilege to create a table that exists.
        foreach (var (table, create) in new[] { (tables.States, tables.CreateStates), (tables.Mark, tables.CreateMark) })
            if (await RunAsync(batch, [Command("select to_regclass($1) is null", table)], cancellationToken) is true)
                await RunAsync(batch, [Command(create)], cancellationToken);
        if (await RunAsync(batch, [Command(tables.Claim, feed)], cancellationToken) is string owner && owner != feed)
            throw new InvalidOperationException(
                $"The table {tables.States} belongs to the feed '{owner}'. Name another table, or drop {tables.Mark} if that feed is gone."
            );
    }

    private async Task ChangeAsync(long? version, NpgsqlBatchCommand[] changes, int? secondsMax, CancellationToken cancellationToken) =>
        _seen = await InTransactionAsync(
            async batch =>
            {
                var mark = await LockAsync(batch, cancellationToken);
                if (mark >= version)
                    throw new InvalidOperationException($"The table {tables.States} has a later batch, from another silo or cluster.");
                if (mark < _seen)
                    throw new InvalidOperationException($"The table {tables.States} was emptied or restored. The feed fills it again.");
                batch.Timeout = secondsMax ?? batch.Timeout;
                await RunAsync(batch, [.. changes, Command(tables.WriteMark, tables.States, version ?? mark)], cancellationToken);
                return version ?? mark;
            },
            cancellationToken
        );

    /// <returns>The version of the mark.</returns>
    private async Task<long> LockAsync(NpgsqlBatch batch, CancellationToken cancellationToken)
    {
        await RunAsync(batch, [Command(tables.Lock)], cancellationToken);
        return (long)(await RunAsync(batch, [Command(tables.ReadMark, tables.States)], cancellationToken))!;
    }

    private async Task<long> InTransactionAsync(Func<NpgsqlBatch, Task<long>> work, CancellationToken cancellationToken)
    {
        await using var connection = await source.OpenConnectionAsync(cancellationToken);
        await using var transaction = await connection.BeginTransactionAsync(IsolationLevel.ReadCommitted, cancellationToken);
        await using var batch = new NpgsqlBatch(connection, transaction);
        // Otherwise a silo that is paused or cut off would keep the lock from its successor.
        await RunAsync(batch, [Command("set local idle_in_transaction_session_timeout = '20s'")], cancellationToken);
        var result = await work(batch);
        await transaction.CommitAsync(cancellationToken);
        return result;
    }

    private static Task<object?> RunAsync(NpgsqlBatch batch, NpgsqlBatchCommand[] commands, CancellationToken cancellationToken)
    {
        batch.BatchCommands.Clear();
        foreach (var command in commands)
            batch.BatchCommands.Add(command);
        return batch.ExecuteScalarAsync(cancellationToken);
    }

    private static NpgsqlBatchCommand Command(string sql, params object[] values)
    {
        var command = new NpgsqlBatchCommand(sql);
        foreach (var value in values)
            command.Parameters.AddWithValue(value);
        return command;
    }
}
