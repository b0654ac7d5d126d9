using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Actors.Protocol.Register;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Http;

/// <summary>Writes answers without the services of ASP.NET Core: the operator port has none, and an application's settings must not change
/// the API.</summary>
internal static class HttpAnswers
{
    /// <summary>The JSON of requests and answers. No browser takes it for a page, so text stays as it is.</summary>
    public static readonly JsonSerializerOptions Json = new(ReflectedJson.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    public static Task WriteJsonAsync<T>(this HttpContext context, T answer) =>
        context.WriteBytesAsync(JsonSerializer.SerializeToUtf8Bytes(answer, Json), "application/json; charset=utf-8");

    /// <summary>Without the token of the request: if the caller has gone, that is no failure.</summary>
    public static Task WriteBytesAsync(this HttpContext context, ReadOnlyMemory<byte> body, string? contentType)
    {
        (context.Response.ContentType, context.Response.ContentLength) = (contentType, body.Length);
        return context.Response.Body.WriteAsync(body).AsTask();
    }

    /// <summary>Answers with a value as its writer has sent it.</summary>
    /// <param name="status">With 304, the answer has only the headers.</param>
    /// <param name="etag">The ETag of the value, quoted.</param>
    /// <param name="contentType">Empty if unknown.</param>
    public static Task WriteValueAsync(this HttpContext context, int status, string etag, string contentType, ReadOnlyMemory<byte> value)
    {
        var response = context.Response;
        response.StatusCode = status;
        response.Headers.ETag = etag;
        // The value is foreign: a browser must not run it as a page of this server. A cache takes the headers of a 304 over for the value
        // that it has (RFC 9111, section 3.2), so they are those of the 200.
        response.Headers.ContentSecurityPolicy = "sandbox";
        response.Headers.XContentTypeOptions = "nosniff";
        if (status == StatusCodes.Status304NotModified)
            return Task.CompletedTask;
        // A value that was not written over HTTP may have a type that no header can carry.
        return context.WriteBytesAsync(
            value,
            contentType.Length == 0 ? null
                : RegisterValue.ProblemOfContentType(contentType) is null ? contentType
                : "application/octet-stream"
        );
    }
}
