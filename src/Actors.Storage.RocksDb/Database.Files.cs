using System.Buffers.Binary;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using static Actors.Storage.RocksDb.Native;

namespace Actors.Storage.RocksDb;

/// <summary>A table file, as the manifest describes it.</summary>
internal sealed partial record Table(string Name, bool HasRegisters, int Level, KeyRange Keys)
{
    public long Number { get; } = long.Parse(Path.GetFileNameWithoutExtension(Name), CultureInfo.InvariantCulture);

    /// <summary>The table that a message of RocksDB names; null if it names none.</summary>
    public static string? NameIn(string message) => Names().Match(message) is { Success: true } name ? name.Value : null;

    [GeneratedRegex(@"[0-9]{6,}\.sst", RegexOptions.RightToLeft)]
    private static partial Regex Names();
}

/// <content>Which files a database uses, and whether RocksDB finds them intact.</content>
internal sealed partial class Database
{
    /// <summary>How many flushes and compactions have failed.</summary>
    public long BackgroundErrors => long.Parse(Property("rocksdb.background-errors"), CultureInfo.InvariantCulture);

    /// <summary>Writes nothing, and never stalls. RocksDB reports why a compaction has failed only to the next writer.</summary>
    /// <exception cref="IOException">RocksDB refuses writes.</exception>
    public void RequireWritable()
    {
        using var nothing = new WriteBatch();
        nint options = rocksdb_writeoptions_create(),
            error = 0;
        rocksdb_writeoptions_disable_WAL(options, 1);
        rocksdb_writeoptions_set_no_slowdown(options, 1);
        rocksdb_write(_handle, options, nothing.Handle, ref error);
        rocksdb_writeoptions_destroy(options);
        Require(error);
    }

    /// <summary>Verifies all blocks of all tables at full speed. The call cannot be cancelled.</summary>
    /// <exception cref="IOException">A table is damaged or unreadable.</exception>
    public void VerifyTables()
    {
        nint error = 0;
        rocksdb_verify_checksum(_handle, ref error);
        Require(error);
    }

    /// <summary>The tables that are in use.</summary>
    public List<Table> DescribeTables()
    {
        var files = rocksdb_livefiles(_handle);
        List<Table> tables = [.. Enumerable.Range(0, rocksdb_livefiles_count(files)).Select(Describe)];
        rocksdb_livefiles_destroy(files);
        return tables;

        Table Describe(int index) =>
            new(
                Path.GetFileName(Marshal.PtrToStringUTF8(rocksdb_livefiles_name(files, index))!),
                Marshal.PtrToStringUTF8(rocksdb_livefiles_column_family_name(files, index)) != DatabaseSettings.MetaFamily,
                rocksdb_livefiles_level(files, index),
                new(
                    Copy(rocksdb_livefiles_smallestkey(files, index, out var length), length),
                    Copy(rocksdb_livefiles_largestkey(files, index, out length), length)
                )
            );
    }

    /// <summary>The tables that are in use, the manifest, and the file that names the manifest.</summary>
    /// <exception cref="IOException">RocksDB's message.</exception>
    public List<StoreFile> ListFiles(string directory)
    {
        nint options = rocksdb_livefiles_storage_info_options_create(),
            error = 0;
        rocksdb_livefiles_storage_info_options_set_include_checksum_info(options, 1);
        rocksdb_livefiles_storage_info_options_set_wal_size_for_flush(options, ulong.MaxValue);
        var files = rocksdb_get_livefiles_storage_info(_handle, options, ref error);
        rocksdb_livefiles_storage_info_options_destroy(options);
        Require(error);
        List<StoreFile> all = [.. Enumerable.Range(0, (int)rocksdb_livefiles_storage_info_count(files)).Select(Describe)];
        rocksdb_livefiles_storage_info_destroy(files);
        return all.FindAll(file => file.IsTable || file.IsManifest || file.Name == StoreFile.Current);

        StoreFile Describe(int index) =>
            new(
                Path.Combine(directory, Marshal.PtrToStringUTF8(rocksdb_livefiles_storage_info_relative_filename(files, index))!),
                rocksdb_livefiles_storage_info_size(files, index),
                Marshal.PtrToStringUTF8(rocksdb_livefiles_storage_info_file_checksum_func_name(files, index)) == "FileChecksumCrc32c"
                    ? BinaryPrimitives.ReadUInt32BigEndian(Copy(rocksdb_livefiles_storage_info_file_checksum(files, index), sizeof(uint)))
                    : null
            );
    }

    private static unsafe byte[] Copy(nint bytes, nint length) => new ReadOnlySpan<byte>((void*)bytes, (int)length).ToArray();
}
