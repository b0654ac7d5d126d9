using Microsoft.AspNetCore.Http;

namespace Actors.Server.Transport;

/// <summary>Limits the total size of the bodies of all requests under way. Otherwise a caller could open many requests, send almost all
/// of each, and wait.</summary>
/// <param name="bytesMax">The most bytes in all bodies together.</param>
internal sealed class BodyBudget(long bytesMax)
{
    private long _taken;

    /// <summary>Opens the share of one request. Dispose it at the end of the request.</summary>
    public Share Open() => new(this);

    /// <inheritdoc cref="Open"/>
    internal sealed class Share(BodyBudget budget) : IDisposable
    {
        private long _bytes;

        /// <exception cref="BadHttpRequestException">There is no room at present (503).</exception>
        public void Take(long bytes)
        {
            _bytes += bytes;
            if (Interlocked.Add(ref budget._taken, bytes) > budget.BytesMax)
                throw new BadHttpRequestException(
                    $"The bodies of all requests under way have {budget.BytesMax} bytes, their limit. Retry the request later.",
                    StatusCodes.Status503ServiceUnavailable
                );
        }

        public void Dispose() => Interlocked.Add(ref budget._taken, -_bytes);
    }

    private long BytesMax => bytesMax;
}
