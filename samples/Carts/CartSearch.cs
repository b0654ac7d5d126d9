using Actors;
using Npgsql;

namespace Carts;

public sealed record FoundCart(string Id, decimal Total);

/// <summary>Asks the table that the feed keeps.</summary>
public sealed class CartSearch(NpgsqlDataSource database, IStateFeeds feeds)
{
    private const string Total = "(plain_state ->> 'Total')::numeric";

    public const string Query = $"select id, {Total} from carts where {Total} > $1 order by 2 desc limit 100";

    /// <summary>Once, as a migration would. The feed creates the table.</summary>
    public async Task CreateIndexAsync(CancellationToken cancellationToken)
    {
        await feeds.WaitAsync("carts", cancellationToken);
        await using var command = database.CreateCommand($"create index if not exists carts_by_total on carts (({Total}))");
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    /// <summary>The 100 largest carts over a sum.</summary>
    public async Task<List<FoundCart>> OverAsync(decimal euros, CancellationToken cancellationToken)
    {
        // Without this line, the answer comes sooner, and may lack the latest writes.
        await feeds.WaitAsync("carts", cancellationToken);
        await using var command = database.CreateCommand(Query);
        command.Parameters.AddWithValue(euros);
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        var carts = new List<FoundCart>();
        while (await rows.ReadAsync(cancellationToken))
            carts.Add(new(rows.GetString(0), rows.GetDecimal(1)));
        return carts;
    }
}
