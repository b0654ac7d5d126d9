using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>When the last complete pass over a store began: a record of the meta family.</summary>
internal sealed class TimeMark(byte[] key)
{
    internal static readonly TimeMark Compacted = new([.. "compacted"u8]),
        Converted = new([.. "converted"u8]),
        Verified = new([.. "verified"u8]);

    /// <summary>Null if there was none. A damaged record only costs another one.</summary>
    internal DateTimeOffset? Read(RegisterDatabase database)
    {
        try
        {
            return database.GetMeta(key) is { } record && new WireReader(SealedRecord.Unseal(key, record)).ReadNumber() is > 0 and var ticks
                ? new DateTimeOffset(ticks, TimeSpan.Zero)
                : null;
        }
        catch (Exception exception) when (exception is InvalidDataException or ArgumentException)
        {
            return null;
        }
    }

    internal void Write(RegisterDatabase database, DateTimeOffset? began)
    {
        var buffer = new ArrayBufferWriter<byte>(16);
        SealedRecord.Begin(buffer);
        buffer.WriteNumber(began?.UtcTicks ?? 0);
        using var writes = new WriteBatch();
        writes.Put(key, SealedRecord.Seal(key, buffer), database.Meta);
        database.Write(writes, durable: false);
    }
}
