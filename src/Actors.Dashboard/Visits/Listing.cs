namespace Actors.Dashboard.Visits;

/// <summary>What one page shows of a list.</summary>
/// <param name="Items">Its rows.</param>
/// <param name="Next">Where the next page begins; null if this is the last one.</param>
internal sealed record Listing<T>(IReadOnlyList<T> Items, string? Next);

internal static class Listing
{
    public const int RowsMax = 50;

    /// <summary>Lists from the field <c>after</c> on. The cluster's pages may be short or empty, so it joins some.</summary>
    /// <param name="list">Gets a token and the most rows.</param>
    public static Task<(Listing<T>? Answer, string? Problem)> ListAsync<T>(
        this Visit visit,
        Func<string?, int, CancellationToken, Task<Listing<T>>> list
    )
    {
        return visit.ReadAsync(async ended =>
        {
            var (rows, next, started) = (new List<T>(), visit.Typed("after"), visit.Sources.Time.GetTimestamp());
            do
            {
                var page = await list(next, RowsMax - rows.Count, ended);
                rows.AddRange(page.Items);
                next = page.Next;
            } while (next is not null && rows.Count < RowsMax && visit.Sources.Time.GetElapsedTime(started) < FillsFor(rows.Count));
            return new Listing<T>(rows, next);
        });
    }

    /// <summary>After this time, a visitor gets the rows that were found, and a link to go on. A first row is worth a longer
    /// wait.</summary>
    private static TimeSpan FillsFor(int rows) => TimeSpan.FromSeconds(rows == 0 ? 5 : 1);
}
