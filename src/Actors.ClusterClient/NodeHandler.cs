using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Tls;

namespace Actors.ClusterClient;

/// <summary>Sends requests to nodes, and shows the present certificates. The handler of .NET keeps those that it began with, so new ones
/// get a new handler. The connections of the old one end with their lifetime.</summary>
/// <param name="certificates">Those of this process; null if it shows none.</param>
/// <param name="make">Makes a handler with the present ones.</param>
internal sealed class NodeHandler(ClusterCertificates? certificates, Func<SocketsHttpHandler> make) : HttpMessageHandler
{
    /// <summary>More than the largest answer between nodes, and any page of a backup. If an answer has to wait for the window of HTTP/2,
    /// Kestrel sometimes never sends the next one on that connection: https://github.com/dotnet/aspnetcore/issues/53736.</summary>
    private const int WindowBytes = 8 * 1024 * 1024;

    private readonly Lock _lock = new();
    private (X509Certificate2? Shown, HttpMessageInvoker Handler)? _current;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await Current().SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        // A node that refuses the certificate of this process only closes the connection.
        catch (HttpRequestException exception)
            when (exception.HttpRequestError != HttpRequestError.ConnectionError
                && ((exception.GetBaseException() as InvalidCredentialException)?.Message ?? certificates?.TimeProblem) is { } problem
            )
        {
            throw new HttpRequestException(HttpRequestError.SecureConnectionError, problem, new InvalidCredentialException(problem));
        }
        // .NET lets it through if the node resets the connection right after it was made, as one does that is killed.
        catch (SocketException exception)
        {
            throw new HttpRequestException(
                HttpRequestError.ConnectionError,
                $"{exception.Message} ({request.RequestUri?.Authority})",
                exception
            );
        }
    }

    protected override void Dispose(bool disposing)
    {
        _current?.Handler.Dispose();
        base.Dispose(disposing);
    }

    private HttpMessageInvoker Current()
    {
        lock (_lock)
        {
            if (_current is not { } current || current.Shown != certificates?.Own)
                _current = current = (certificates?.Own, new HttpMessageInvoker(Make()));
            return current.Handler;
        }
    }

    private SocketsHttpHandler Make()
    {
        var made = make();
        made.InitialHttp2StreamWindowSize = WindowBytes;
        return made;
    }
}
