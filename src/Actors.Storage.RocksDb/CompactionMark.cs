using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>When the last complete compaction of a store began: a record of the meta family.</summary>
internal static class CompactionMark
{
    private static ReadOnlySpan<byte> Key => "compacted"u8;

    /// <summary>Null if there was none. A damaged record only costs another one.</summary>
    internal static DateTimeOffset? Read(RegisterDatabase database)
    {
        try
        {
            return database.GetMeta(Key) is { } record && new WireReader(SealedRecord.Unseal(Key, record)).ReadNumber() is > 0 and var ticks
                ? new DateTimeOffset(ticks, TimeSpan.Zero)
                : null;
        }
        catch (Exception exception) when (exception is InvalidDataException or ArgumentException)
        {
            return null;
        }
    }

    internal static void Write(RegisterDatabase database, DateTimeOffset? began)
    {
        var buffer = new ArrayBufferWriter<byte>(16);
        SealedRecord.Begin(buffer);
        buffer.WriteNumber(began?.UtcTicks ?? 0);
        using var writes = new WriteBatch();
        writes.Put(Key, SealedRecord.Seal(Key, buffer), database.Meta);
        database.Write(writes, durable: false);
    }
}
