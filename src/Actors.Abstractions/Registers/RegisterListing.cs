using System.Buffers.Text;
using System.Text;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;

namespace Actors.Infrastructure;

/// <summary>Lists decided registers: takes the rows of a quorum, and reads those that are open.</summary>
internal static class RegisterListing
{
    /// <summary>The error of registers that were written before there were lists.</summary>
    public static NotSupportedException NotImplementedBy(IRegisters registers) =>
        new($"{registers.GetType().Name} cannot list registers. Implement {nameof(IRegisters.ListPageAsync)} in it.");

    /// <summary>Implements <see cref="IRegisters.ListPageAsync"/>.</summary>
    public static async Task<RegisterListPage> ReadAsync(
        ILogRegisters registers,
        string prefix,
        string? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(prefix);
        Paging.Require(limit);
        if (prefix.Length > 0 && KeySpace.KindOfAny(new RegisterKey(prefix)) != KeyKind.Free)
            throw new ArgumentException(
                $"The keys that begin with '{prefix}' belong to the system. Lists have the application's registers."
            );
        var request = new RangeRequest(RangeKind.Registers, prefix, after is null or "" ? null : new RegisterKey(after), limit);
        var page = await registers.ReadRangeAsync(request, cancellationToken).ConfigureAwait(false);
        var decided = new List<DecidedRegister>();
        foreach (var rows in page.Registers.Take(limit).Chunk(Paging.ReadsMax))
            decided.AddRange((await Task.WhenAll(rows.Select(ConfirmAsync)).ConfigureAwait(false)).OfType<DecidedRegister>());
        return new(decided, (page.Registers.Count > limit ? page.Registers[limit - 1].Key : page.Upto)?.Value);

        async Task<DecidedRegister?> ConfirmAsync(KeyValuePair<RegisterKey, AcceptorState> row) =>
            (row.Value.Chosen ?? (await registers.ReadAsync(row.Key, cancellationToken).ConfigureAwait(false)).Winner(row.Key))
                is { } winner
                ? new(row.Key, winner)
                : null;
    }
}

/// <summary>What all lists have in common.</summary>
internal static class Paging
{
    /// <summary>The most items of a page.</summary>
    public const int LimitMax = 10_000;

    /// <summary>How many open rows a list reads at a time.</summary>
    public const int ReadsMax = 128;

    /// <exception cref="ArgumentException">No page may have so many items.</exception>
    public static void Require(int limit)
    {
        if (limit is < 1 or > LimitMax)
            throw new ArgumentOutOfRangeException(nameof(limit), $"A page has 1 to {LimitMax} items, not {limit}.");
    }

    /// <summary>A position in a list as a text that any URL and shell takes.</summary>
    public static string TokenOf(string position) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(position));

    /// <summary>The position in a token; <paramref name="first"/> if there is none. All positions of a list begin with that.</summary>
    /// <exception cref="ArgumentException">It is no token of this list.</exception>
    public static string PositionOf(string? token, string first) =>
        string.IsNullOrEmpty(token) ? first
        : Base64Url.IsValid(token)
        && Encoding.UTF8.GetString(Base64Url.DecodeFromChars(token)) is var position
        && position.StartsWith(first, StringComparison.Ordinal)
            ? position
        : throw new ArgumentException($"'{token}' is not a continuation token of this list. Pass the token of the previous page.");
}
