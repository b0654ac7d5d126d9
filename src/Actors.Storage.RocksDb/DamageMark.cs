using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>The file <c>damaged</c> names the register or the file at which a store was unreadable, or is empty if the place is unknown.
/// The store does not open again until that place can be read.</summary>
internal static class DamageMark
{
    /// <summary>Precedes the name of a file. No register has such a key.</summary>
    private const string FilePrefix = KeySpace.Node + "/file/";

    public static string PlaceOf(string? file) => file is null ? "" : FilePrefix + file;

    /// <summary>Records a place, unless an earlier one is recorded.</summary>
    public static void Write(StoreDirectory directory, string place)
    {
        try
        {
            if (!File.Exists(directory.Damage))
                File.WriteAllText(directory.Damage, place);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The disk does not write either. Then the next reader finds the place again.
        }
    }

    /// <summary>Verifies a marked write-ahead log before the opening, which could take damage at its end for a torn write.</summary>
    /// <exception cref="IOException">The log is still damaged.</exception>
    public static void RequireMendedLog(StoreDirectory directory) => RequireMended(directory, "*.log");

    /// <summary>The same for a marked manifest.</summary>
    public static void RequireMendedManifest(StoreDirectory directory) => RequireMended(directory, "MANIFEST-*");

    /// <summary>Verifies a marked register or table after the opening, and removes the mark.</summary>
    /// <exception cref="StoreException">The register is still damaged.</exception>
    /// <exception cref="IOException">A table is still damaged.</exception>
    public static void RemoveIfMended(StoreDirectory directory, RegisterDatabase database)
    {
        if (Read(directory) is not { } place)
            return;
        if (place is not "" && !place.StartsWith(FilePrefix, StringComparison.Ordinal))
        {
            database.Read(new RegisterKey(place));
            database.ReadOwn(new RegisterKey(place));
            // Up to 0.6, the damage may begin after the key.
            database.ReadPage(new RegisterKey(place), StoreVerification.PageBytes);
        }
        else if (database.Files.ListFiles(directory.Database).Find(file => PlaceOf(file.Name) == place) is { Checksum: not null } table)
            table.Verify();
        else
            database.Files.VerifyTables();
        File.Delete(directory.Damage);
    }

    private static void RequireMended(StoreDirectory directory, string pattern)
    {
        if (Read(directory) is { } place && Directory.Exists(directory.Database))
            foreach (var path in Directory.GetFiles(directory.Database, pattern).Where(path => PlaceOf(Path.GetFileName(path)) == place))
                StoreFile.At(path).Verify();
    }

    private static string? Read(StoreDirectory directory) => File.Exists(directory.Damage) ? File.ReadAllText(directory.Damage) : null;
}
