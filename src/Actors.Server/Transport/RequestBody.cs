using System.Buffers;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Server.Transport;

/// <summary>Reads the body of a request.</summary>
internal static class RequestBody
{
    /// <param name="context">The request.</param>
    /// <param name="bytesMax">The most bytes, also if the server has a lower limit.</param>
    /// <param name="share">Counts the bytes; null on a port without a <see cref="BodyBudget"/>.</param>
    /// <exception cref="BadHttpRequestException">It is larger, or says so; or there is no room for it at present.</exception>
    public static async Task<byte[]> ReadAsync(HttpContext context, int bytesMax, BodyBudget.Share? share)
    {
        if (context.Request.ContentLength > bytesMax)
            throw TooLarge(context, bytesMax);
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit && limit.MaxRequestBodySize < bytesMax)
            limit.MaxRequestBodySize = bytesMax;
        // The server's pooled buffers keep what has come: nothing is set aside for what a caller claims and does not send.
        for (var (reader, counted) = (context.Request.BodyReader, 0L); ; )
        {
            var read = await reader.ReadAsync(context.RequestAborted);
            var consumed = read.Buffer.End;
            try
            {
                if (read.Buffer.Length > bytesMax)
                    throw TooLarge(context, bytesMax);
                share?.Take(read.Buffer.Length - counted);
                if (read.IsCompleted)
                    return read.Buffer.ToArray();
                (consumed, counted) = (read.Buffer.Start, read.Buffer.Length);
            }
            finally
            {
                reader.AdvanceTo(consumed, read.Buffer.End);
            }
        }
    }

    private static BadHttpRequestException TooLarge(HttpContext context, int bytesMax)
    {
        // The server may close the connection and not read the rest. The caller must not send its next request on it.
        if (HttpProtocol.IsHttp11(context.Request.Protocol))
            context.Response.Headers.Connection = "close";
        return new($"The body has more than {bytesMax} bytes, its limit.", StatusCodes.Status413PayloadTooLarge);
    }
}
