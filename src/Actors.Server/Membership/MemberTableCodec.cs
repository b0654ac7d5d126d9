using System.IO.Compression;
using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Actors.Protocol.Register;
using Actors.Server.Clustering;

namespace Actors.Server.Membership;

/// <summary>A table version as the value of its register: JSON, format 1. If it does not fit into a register, which happens with more than
/// about 250 silos, it is compressed with Brotli.</summary>
internal static partial class MemberTableCodec
{
    private const int Format = 1;
    private const string ContentType = "application/vnd.actors.membership+json",
        PackedContentType = "application/vnd.actors.membership+json+br";

    /// <summary>The most bytes of JSON, because a forged value could unpack to any size.</summary>
    private const int JsonBytesMax = 16 * RegisterValue.MaxBytes;

    /// <exception cref="ClusteringException">The table has too many rows for a register.</exception>
    public static RegisterValue Encode(MemberTable table)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(new Document(Format, table.Version, table.Rows), TableJson.Default.Document);
        if (bytes.Length <= RegisterValue.MaxBytes)
            return new RegisterValue(bytes, ContentType);
        var packed = new byte[RegisterValue.MaxBytes];
        return bytes.Length <= JsonBytesMax && BrotliEncoder.TryCompress(bytes, packed, out var length, quality: 5, window: 22)
            ? new RegisterValue(packed.AsMemory(0, length), PackedContentType)
            : throw new ClusteringException(
                $"A membership table of {table.Rows.Count} rows does not fit into a register of {RegisterValue.MaxBytes} bytes. A cluster "
                    + "has up to 500 silos. Have dead ones cleaned up: ClusterMembershipOptions.MaxDefunctSiloEntries."
            );
    }

    /// <exception cref="ClusteringException">The value is no table, is not the expected version, or has a format that this version of the
    /// software does not know.</exception>
    public static MemberTable Decode(RegisterValue value, int version)
    {
        try
        {
            var document = JsonSerializer.Deserialize(Unpack(value), TableJson.Default.Document);
            if (document is { Format: Format, Rows: not null } && document.Version == version)
                return new MemberTable(version, Require(document.Rows, version));
            throw new ClusteringException(
                $"Membership version {version} is in format {document?.Format} and says that it is version {document?.Version}; "
                    + $"this software reads format {Format}. Use the version that wrote it."
            );
        }
        catch (Exception exception) when (exception is not ClusteringException)
        {
            // Orleans parses silo addresses, and may throw any exception.
            throw new ClusteringException($"Membership version {version} holds {value}, which is not a membership table.", exception);
        }
    }

    private static ReadOnlySpan<byte> Unpack(RegisterValue value)
    {
        if (value.ContentType != PackedContentType)
            return value.Bytes.Span;
        var bytes = new byte[JsonBytesMax];
        return BrotliDecoder.TryDecompress(value.Bytes.Span, bytes, out var length)
            ? bytes.AsSpan(0, length)
            : throw new JsonException($"The membership table does not decompress to {JsonBytesMax} bytes or fewer.");
    }

    /// <summary>An untrusted caller may have decided the register. An invalid row would throw wherever the table is used.</summary>
    private static IReadOnlyList<MemberRow> Require(IReadOnlyList<MemberRow> rows, int version)
    {
        var isTable =
            rows.All(row =>
                row is { Silo: not null, Silo.Generation: >= 0 and < int.MaxValue, ProxyPort: >= 0 and <= IPEndPoint.MaxPort }
                && row.ChangedAt <= version
                && (row.Suspicions?.All(suspicion => suspicion is { By: not null }) ?? true)
            )
            && rows.DistinctBy(row => row.Silo).Count() == rows.Count;
        return isTable ? rows : throw new JsonException("A row has an invalid silo address, or two rows have the same silo.");
    }

    internal sealed record Document(int Format, int Version, IReadOnlyList<MemberRow> Rows);

    [JsonSourceGenerationOptions(
        JsonSerializerDefaults.Web,
        UseStringEnumConverter = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        RespectRequiredConstructorParameters = false
    )]
    [JsonSerializable(typeof(Document))]
    private sealed partial class TableJson : JsonSerializerContext;
}
