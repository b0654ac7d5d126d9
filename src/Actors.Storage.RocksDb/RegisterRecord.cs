using System.Buffers;
using System.Text;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>A register on disk: the key in UTF-8, and its <see cref="AcceptorState"/> as a <see cref="SealedRecord"/>.</summary>
internal static class RegisterRecord
{
    internal static ReadOnlySpan<byte> Key(RegisterKey key, Span<byte> buffer) => buffer[..Encoding.UTF8.GetBytes(key.Value, buffer)];

    internal static ReadOnlySpan<byte> Write(ReadOnlySpan<byte> key, AcceptorState state, ArrayBufferWriter<byte> buffer)
    {
        SealedRecord.Begin(buffer);
        PaxosCodec.Write(buffer, state);
        return SealedRecord.Seal(key, buffer);
    }

    /// <summary>Decodes the content of a record.</summary>
    /// <exception cref="InvalidDataException">The content is damaged.</exception>
    internal static AcceptorState ReadState(ReadOnlySpan<byte> content)
    {
        var input = new WireReader(content);
        var state = PaxosCodec.ReadState(ref input);
        return input.AtEnd ? state : throw new InvalidDataException("The record is longer than its content.");
    }
}
