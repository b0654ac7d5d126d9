using System.Buffers;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>The identity of a store: one record, written when the store is created and at every start of its node.</summary>
/// <param name="StoreId">A random id, made when the store was created.</param>
/// <param name="Node">The only node that may use it.</param>
/// <param name="Incarnation">How often that node has started; 0 before its first start.</param>
internal sealed record StoreMeta(Guid StoreId, string Node, long Incarnation)
{
    internal static ReadOnlySpan<byte> Key => "store"u8;

    private const int MaxNodeBytes = RegisterKey.MaxBytes;

    /// <summary>The format of this record once the store may have rows. Release 0.6 would take their slots for unvoted ones, and refuses
    /// this format. The checksum does not cover the format, so the content ends with it too.</summary>
    private const byte RowsFormat = 2;

    /// <inheritdoc cref="RegisterDatabase.HasRows"/>
    internal bool HasRows { get; init; }

    internal byte[] ToRecord()
    {
        var buffer = new ArrayBufferWriter<byte>(64);
        SealedRecord.Begin(buffer, HasRows ? RowsFormat : SealedRecord.Format);
        StoreId.TryWriteBytes(buffer.GetSpan(16), bigEndian: true, out _);
        buffer.Advance(16);
        buffer.WriteText(Node);
        buffer.WriteNumber(Incarnation);
        if (HasRows)
            buffer.WriteByte(RowsFormat);
        return SealedRecord.Seal(Key, buffer).ToArray();
    }

    /// <exception cref="StoreException">The record is damaged or has an unknown format.</exception>
    internal static StoreMeta FromRecord(ReadOnlySpan<byte> record, string directory)
    {
        var format = record.IsEmpty ? SealedRecord.Format : record[0];
        if (format is not (SealedRecord.Format or RowsFormat))
            throw new StoreException(
                $"The store at '{directory}' has format {format}; this version reads formats {SealedRecord.Format} and {RowsFormat}. "
                    + "Use the version that wrote it."
            );
        try
        {
            var input = new WireReader(SealedRecord.Unseal(Key, record, format));
            var meta = new StoreMeta(new Guid(input.ReadExactly(16), bigEndian: true), input.ReadText(MaxNodeBytes), input.ReadNumber());
            return input.AtEnd != (format is RowsFormat)
                ? meta with
                {
                    HasRows = !input.AtEnd,
                }
                : throw new InvalidDataException($"The content is not of format {format}.");
        }
        catch (InvalidDataException exception)
        {
            throw StoreAdvice.Failure(
                $"The record that names the store at '{directory}' is damaged: {exception.Message}",
                StoreAdvice.Damaged,
                exception
            );
        }
    }
}
