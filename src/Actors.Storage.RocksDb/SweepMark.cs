using System.Buffers;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>Marks slots of a log that are still to be deleted: a record of the meta family with the first one. The floor of the log
/// says where they end.</summary>
internal static class SweepMark
{
    internal static ReadOnlySpan<byte> Prefix => "sweep/"u8;

    internal static byte[] Key(string log) => [.. Prefix, .. Encoding.UTF8.GetBytes(log)];

    internal static byte[] ToRecord(SlotKey first)
    {
        var buffer = new ArrayBufferWriter<byte>(16);
        SealedRecord.Begin(buffer);
        buffer.WriteNumber(first.Slot);
        return SealedRecord.Seal(Key(first.Log), buffer).ToArray();
    }

    /// <exception cref="StoreException">The record is damaged.</exception>
    internal static SlotKey FromRecord(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record, string directory)
    {
        try
        {
            var input = new WireReader(SealedRecord.Unseal(key, record));
            return new SlotKey(Encoding.UTF8.GetString(key[Prefix.Length..]), input.ReadNumber());
        }
        catch (Exception exception) when (exception is InvalidDataException or ArgumentException)
        {
            throw StoreAdvice.Failure(
                $"A record of what is to be deleted from the store at '{directory}' is damaged: {exception.Message}",
                StoreAdvice.Damaged,
                exception
            );
        }
    }
}
