using System.Data;
using Npgsql;

namespace Actors.Feeds.PostgreSql;

/// <summary>A transaction on the primary. It collects statements until a result is needed, and sends them in one round trip.</summary>
internal sealed class FeedTransaction(NpgsqlBatch batch, CancellationToken cancellationToken)
{
    /// <summary>Rolls back unless the work commits.</summary>
    public static async Task<T> RunAsync<T>(
        NpgsqlDataSource source,
        Func<FeedTransaction, Task<T>> work,
        CancellationToken cancellationToken
    )
    {
        await using var connection = await (
            source is NpgsqlMultiHostDataSource hosts
                ? hosts.OpenConnectionAsync(TargetSessionAttributes.ReadWrite, cancellationToken)
                : source.OpenConnectionAsync(cancellationToken)
        );
        await using var transaction = await connection.BeginTransactionAsync(IsolationLevel.ReadCommitted, cancellationToken);
        await using var batch = new NpgsqlBatch(connection, transaction);
        // Without the first timeout, a silo that is paused or cut off would keep the mark's lock from its successor.
        return await work(
            new FeedTransaction(batch, cancellationToken)
                .Add("set local idle_in_transaction_session_timeout = '20s'")
                .Add("set local lock_timeout = '5s'")
        );
    }

    public FeedTransaction Add(string sql, params object?[] values)
    {
        var command = new NpgsqlBatchCommand(sql);
        foreach (var value in values)
            command.Parameters.AddWithValue(value ?? DBNull.Value);
        batch.BatchCommands.Add(command);
        return this;
    }

    /// <summary>For the rare statement that reads the whole table.</summary>
    public FeedTransaction WithoutTimeout()
    {
        batch.Timeout = 0;
        return Add("set local statement_timeout = 0");
    }

    /// <summary>For locks that the application may hold for long, while other rows or its own queries wait for the feed.</summary>
    public FeedTransaction WithShortLockTimeout() => Add("set local lock_timeout = '250ms'");

    /// <returns>The rows that have columns.</returns>
    public async Task<List<object[]>> SendAsync()
    {
        var rows = new List<object[]>();
        await using (var reader = await batch.ExecuteReaderAsync(cancellationToken))
            do
            {
                while (reader.FieldCount > 0 && await reader.ReadAsync(cancellationToken))
                {
                    rows.Add(new object[reader.FieldCount]);
                    reader.GetValues(rows[^1]);
                }
            } while (await reader.NextResultAsync(cancellationToken));
        batch.BatchCommands.Clear();
        return rows;
    }

    /// <summary>Sends the collected statements, and commits.</summary>
    public async Task<T> CommitAsync<T>(T result)
    {
        if (batch.BatchCommands.Count > 0)
            await SendAsync();
        await batch.Transaction!.CommitAsync(cancellationToken);
        return result;
    }
}
