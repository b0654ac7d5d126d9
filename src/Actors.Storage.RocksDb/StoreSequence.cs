using System.Buffers;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>The number of durable writes of a store: one record, written with each of them.</summary>
internal static class StoreSequence
{
    internal static ReadOnlySpan<byte> Key => "sequence"u8;

    internal static byte[] ToRecord(long sequence, ArrayBufferWriter<byte> buffer)
    {
        SealedRecord.Begin(buffer);
        buffer.WriteNumber(sequence);
        return SealedRecord.Seal(Key, buffer).ToArray();
    }

    /// <exception cref="StoreException">The record is damaged.</exception>
    internal static long FromRecord(ReadOnlySpan<byte> record, string directory)
    {
        try
        {
            var input = new WireReader(SealedRecord.Unseal(Key, record));
            return input.ReadNumber();
        }
        catch (InvalidDataException exception)
        {
            throw StoreAdvice.Failure(
                $"The record that counts the writes of the store at '{directory}' is damaged: {exception.Message}",
                StoreAdvice.Damaged,
                exception
            );
        }
    }
}
