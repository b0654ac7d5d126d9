namespace Actors.Feeds.PostgreSql;

/// <summary>The mark of a feed's tables, read under its lock.</summary>
/// <param name="IsUpgraded">Whether the tables have all columns that release 0.6 lacks.</param>
/// <param name="IsIntact">Whether the rows are those that the batches up to the version have left.</param>
internal sealed record TableMark(long Version, string? Owner, bool StoresOwner, bool IsUpgraded, bool IsIntact)
{
    public static TableMark None { get; } = new(0, null, false, false, false);

    /// <summary>The version up to which the table has all batches.</summary>
    public long Reached => IsIntact ? Version : 0;

    public static async Task<TableMark> LockAsync(FeedTransaction sql, FeedTables tables)
    {
        if (
            await sql.Add(tables.Lock).Add(tables.ReadMark, tables.States).SendAsync()
            is not [[long version, var owner, bool storesOwner, bool isUpgraded, bool isPlainCurrent, bool hasSameFile, bool isAsEmpty]]
        )
            throw new InvalidOperationException($"The table {tables.Mark} was emptied. The feed fills {tables.States} again.");
        // A batch of release 0.6 leaves the plain JSON behind.
        var isIntact = isAsEmpty && (isPlainCurrent || !isUpgraded);
        // TRUNCATE and a restore give the table a new file, but so do VACUUM FULL and some ALTER TABLE.
        if (isIntact && !hasSameFile)
            isIntact = isUpgraded && await sql.WithoutTimeout().Add(tables.AcceptFile, tables.States).SendAsync() is [_];
        return new(version, owner as string, storesOwner, isUpgraded, isIntact);
    }
}
