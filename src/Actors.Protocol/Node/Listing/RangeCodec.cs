using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Listing;

/// <summary>The binary form of a <see cref="RangeRequest"/>: kind, most rows, then the prefix and the key before the page, each after a
/// byte that says whether there is one, and any named logs or the last key. The answer has the form of
/// <see cref="PageCodec"/>.</summary>
internal static class RangeCodec
{
    public static byte[] Encode(RangeRequest request)
    {
        var output = new ArrayBufferWriter<byte>();
        output.WriteByte((byte)request.Kind);
        output.WriteNumber(request.RowsMax);
        foreach (var key in (RegisterKey?[])[request.Prefix is "" ? null : new RegisterKey(request.Prefix), request.After])
        {
            output.WriteByte(key is null ? (byte)0 : (byte)1);
            if (key is { } present)
                PaxosCodec.Write(output, present);
        }
        foreach (var log in request.Logs)
            PaxosCodec.Write(output, new RegisterKey(log));
        if (request.Last is { } last)
            PaxosCodec.Write(output, last);
        return output.WrittenSpan.ToArray();
    }

    /// <exception cref="InvalidDataException">It is no request.</exception>
    public static RangeRequest Decode(ReadOnlySpan<byte> bytes)
    {
        var input = new WireReader(bytes);
        var (kind, rows) = ((RangeKind)input.ReadByte(), input.ReadNumber());
        var (prefix, after) = (ReadKey(ref input)?.Value ?? "", ReadKey(ref input));
        List<string>? logs = null;
        while (kind is RangeKind.NamedHeads && !input.AtEnd)
            (logs ??= []).Add(PaxosCodec.ReadKey(ref input).Value);
        RegisterKey? last = kind is RangeKind.Rows or RangeKind.Heads && !input.AtEnd ? PaxosCodec.ReadKey(ref input) : null;
        var isOfLogs = IsOfLogs(prefix) && IsOfLogs(after?.Value ?? prefix) && IsOfLogs(last?.Value ?? prefix);
        return input.AtEnd && Enum.IsDefined(kind) && rows is > 0 and <= int.MaxValue && (kind is not RangeKind.Heads || isOfLogs)
            ? new(kind, prefix, after, (int)rows) { Logs = logs?.ToArray() ?? [], Last = last }
            : throw new InvalidDataException("The message is not a valid request for a page of a list.");
    }

    private static bool IsOfLogs(string key) => key.StartsWith(KeySpace.Log, StringComparison.Ordinal);

    private static RegisterKey? ReadKey(ref WireReader input) => input.ReadByte() == 0 ? null : PaxosCodec.ReadKey(ref input);
}
