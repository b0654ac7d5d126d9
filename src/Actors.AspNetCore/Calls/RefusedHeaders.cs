using Actors.Server.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace Actors.AspNetCore.Calls;

/// <summary>A header that an endpoint honours.</summary>
internal sealed record HonouredHeader(string Name);

/// <summary>
/// Refuses headers that change the meaning of a request, unless its endpoint honours them. An ignored condition would make a change that
/// the caller had forbidden. Headers that RFC 9110 allows to ignore (Range, If-Range, If-Modified-Since) are ignored.
/// </summary>
internal static class RefusedHeaders
{
    private const string Json = "application/json";

    private static readonly string[] OfReads = [HeaderNames.IfMatch, HeaderNames.IfNoneMatch, HeaderNames.IfUnmodifiedSince];

    private static readonly string[] OfChanges = [.. OfReads, RequestParts.IdempotencyKey, RequestParts.ExpiresAfter];

    /// <summary>Marks an endpoint that refuses every request, for a better reason.</summary>
    public static readonly HonouredHeader All = new("*");

    /// <exception cref="ProblemException">There is such a header.</exception>
    public static void Check(HttpContext context, EndpointMetadataCollection metadata)
    {
        var (headers, method) = (context.Request.Headers, context.Request.Method);
        if (metadata.GetMetadata<HonouredHeader>() == All)
            return;
        foreach (var name in HttpMethods.IsGet(method) || HttpMethods.IsHead(method) ? OfReads : OfChanges)
            if (headers.ContainsKey(name) && !metadata.GetOrderedMetadata<HonouredHeader>().Contains(new HonouredHeader(name)))
                throw ProblemException.UnsupportedHeader(
                    name,
                    $"{method} cannot honour this header here, and ignoring it would change the request's meaning. Remove the header."
                );
        if (headers.ContainsKey(HeaderNames.ContentRange))
            throw ProblemException.UnsupportedHeader(
                HeaderNames.ContentRange,
                "A value is written as a whole. Remove the header, and send the whole body."
            );
        if (!IsPlain(headers.ContentEncoding, "identity"))
            throw Encoded(context, HeaderNames.ContentEncoding);
        if (!IsPlain(headers.TransferEncoding, "chunked"))
            throw Encoded(context, HeaderNames.TransferEncoding);
        if (metadata.GetMetadata<IAcceptsMetadata>() is { } accepts && accepts.ContentTypes.Contains(Json) && !IsUtf8(headers.ContentType))
            throw Unsupported("The charset is not supported", $"'{headers.ContentType}': JSON is UTF-8 (RFC 8259, section 8.1).");
    }

    private static bool IsUtf8(StringValues contentType) =>
        !MediaTypeHeaderValue.TryParse(contentType.ToString(), out var type)
        || !type.Charset.HasValue
        || type.Charset.Equals("utf-8", StringComparison.OrdinalIgnoreCase);

    private static bool IsPlain(StringValues header, string plain) =>
        header.Count == 0 || header.ToString().Equals(plain, StringComparison.OrdinalIgnoreCase);

    private static ProblemException Encoded(HttpContext context, string name)
    {
        context.Response.Headers.AcceptEncoding = "identity";
        return Unsupported(
            $"The header {name} is not supported",
            $"The coding '{context.Request.Headers[name]}' would not be kept with the "
                + "value. Send the body as it is; say in Content-Type what it is."
        );
    }

    private static ProblemException Unsupported(string title, string detail) =>
        new(StatusCodes.Status415UnsupportedMediaType, ProblemTypes.UnsupportedMediaType, title, detail);
}
