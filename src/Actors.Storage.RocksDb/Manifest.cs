namespace Actors.Storage.RocksDb;

/// <summary>Tells a torn end of a manifest from damage. RocksDB takes any record that reaches past the end of the file for a torn write,
/// and then opens without the tables that this record and all later ones name.</summary>
internal static class Manifest
{
    /// <summary>Checks the manifest of a store, if there is one, before RocksDB deletes the tables that it does not find there.</summary>
    /// <inheritdoc cref="ReadWholePart" path="/exception"/>
    public static void RequireIntact(StoreDirectory store)
    {
        if (File.Exists(Path.Combine(store.Database, StoreFile.Current)) && StoreFile.FindManifest(store.Database) is { } manifest)
            ReadWholePart(store, manifest);
    }

    /// <summary>The records of a manifest, without what a power loss has left of the last one.</summary>
    /// <exception cref="IOException">The manifest is damaged or unreadable.</exception>
    public static ReadOnlySpan<byte> ReadWholePart(StoreDirectory store, string manifest)
    {
        DamageMark.RequireMendedManifest(store);
        var bytes = File.ReadAllBytes(manifest);
        var whole = LogRecord.WholeLength(bytes);
        return IsTorn(bytes.AsSpan(whole))
            ? bytes.AsSpan(0, whole)
            : throw new IOException($"{StoreAdvice.Corruption}'{manifest}' has a bad record at byte {whole}.");
    }

    private static bool IsTorn(ReadOnlySpan<byte> rest)
    {
        // The later sectors of a write may reach the disk without the first one.
        if (LogRecord.ClaimedLength(rest) is not { } claimed || !rest[..LogRecord.HeaderBytes].ContainsAnyExcept((byte)0))
            return true;
        for (var offset = 1; offset < rest.Length; offset++)
            if (LogRecord.Length(rest[offset..]) is not null)
                return false;
        // A last record that matches its checksum is whole, and its length is damaged.
        return claimed > rest.Length && !LogRecord.MatchesChecksum(rest);
    }
}
