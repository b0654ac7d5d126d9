using System.Runtime.CompilerServices;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>A part of any list.</summary>
/// <param name="Items">There may be none, although more follow.</param>
/// <param name="Next">The token for the next page; null if this is the last one.</param>
/// <param name="Nameless">See <see cref="StatePage.Nameless"/>.</param>
internal sealed record Page<T>(IReadOnlyList<T> Items, string? Next, int Nameless = 0);

/// <summary>Asks for the page after a token, with at most so many items.</summary>
internal delegate Task<Page<T>> PageSource<T>(string? after, int limit, CancellationToken cancellationToken);

/// <summary>Follows the tokens of lists.</summary>
internal static class Pages
{
    public static PageSource<StoredState> Of(this IStoredData data, StateQuery query, bool withBytes) =>
        async (after, limit, token) =>
        {
            var page = await data.ListStatesAsync(query, after, limit, withBytes, token);
            return new(page.States, page.Next, page.Nameless);
        };

    /// <summary>Reads pages, and asks for each while the caller works on the one before.</summary>
    /// <param name="after">The token to begin with; null for the begin.</param>
    /// <param name="limit">The most items in all.</param>
    /// <param name="pageMax">The most items of a page.</param>
    public static async IAsyncEnumerable<Page<T>> ReadAsync<T>(
        this PageSource<T> source,
        string? after,
        long limit,
        int pageMax,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var next = Ask(after, limit);
        try
        {
            while (next is not null)
            {
                var page = await next;
                limit -= page.Items.Count;
                next = page.Next is not null && limit > 0 ? Ask(page.Next, limit) : null;
                yield return page;
            }
        }
        finally
        {
            // The source must be at rest when the caller disposes of it.
            await reading.CancelAsync();
            await (next ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        Task<Page<T>>? Ask(string? token, long left) =>
            Task.Run(() => source(token, (int)Math.Min(left, pageMax), reading.Token), reading.Token);
    }

    /// <summary>The first items of a list as one page.</summary>
    public static async Task<Page<T>> TakeAsync<T>(this PageSource<T> source, int limit, CancellationToken cancellationToken)
    {
        var pages = await source.ReadAsync(null, limit, limit, cancellationToken).ToListAsync(cancellationToken);
        return new([.. pages.SelectMany(page => page.Items)], pages[^1].Next, pages.Sum(page => page.Nameless));
    }

    /// <summary>What to say of states without a name.</summary>
    public static string NamelessLine(long count) =>
        $"nameless: {Amounts.Of(count, "state")} could not be identified, and may be missing here. Release 0.4 stored only a hash of a "
        + "very long name. Such a state gets its name when its grain next reads it.";
}
