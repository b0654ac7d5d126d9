using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Runtime;

namespace Actors.ClusterClient;

/// <summary>Sends requests to nodes, and shows the present certificates. The handler of .NET keeps those that it began with, so new ones
/// get a new handler. The connections of the old one end with their lifetime.</summary>
/// <param name="certificates">Those of this process; null if it shows none.</param>
/// <param name="make">Makes a handler with the present ones.</param>
/// <param name="resolver">Null for the shared one.</param>
internal sealed class NodeHandler(ClusterCertificates? certificates, Func<SocketsHttpHandler> make, HostResolver? resolver = null)
    : HttpMessageHandler
{
    /// <summary>More than the largest answer between nodes, and any page of a backup. If an answer has to wait for the window of HTTP/2,
    /// Kestrel sometimes never sends the next one on that connection: https://github.com/dotnet/aspnetcore/issues/53736.</summary>
    private const int WindowBytes = 8 * 1024 * 1024;

    private readonly HostResolver _resolver = resolver ?? HostResolver.Shared;
    private readonly Lock _lock = new();
    private (X509Certificate2? Shown, HttpMessageInvoker Handler)? _current;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            var answer = await Current().SendAsync(request, cancellationToken).ConfigureAwait(false);
            if (IsForClusterTransport(request))
                _resolver.Note(request.RequestUri!, answer);
            return answer;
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
        // The handler's own timeout would include the lookup.
        (var timeout, made.ConnectTimeout) = (made.ConnectTimeout, Timeout.InfiniteTimeSpan);
        made.ConnectCallback = async (context, token) =>
        {
            var (node, request) = (new NodeAddress(context.DnsEndPoint.Host, context.DnsEndPoint.Port), context.InitialRequestMessage);
            var socket = await _resolver.ConnectAsync(node, certificates, timeout, token).ConfigureAwait(false);
            var stream = new NetworkStream(socket, ownsSocket: true);
            return IsForClusterTransport(request) && request.RequestUri!.Scheme == Uri.UriSchemeHttps
                ? await SecureAsync(stream, made.SslOptions, request.Headers.Host ?? request.RequestUri.IdnHost, timeout, token)
                    .ConfigureAwait(false)
                : stream;
        };
        return made;
    }

    /// <summary>Other requests are for a node's HTTP API, and may pass a proxy.</summary>
    private static bool IsForClusterTransport(HttpRequestMessage request) => request.Version == HttpVersion.Version20;

    /// <summary>Makes the handshake in place of the handler, which has no timeout for the handshake alone.</summary>
    private static async Task<Stream> SecureAsync(
        Stream stream,
        SslClientAuthenticationOptions shared,
        string host,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        var secure = new SslStream(stream);
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = host,
            ApplicationProtocols = [SslApplicationProtocol.Http2],
            ClientCertificateContext = shared.ClientCertificateContext,
            RemoteCertificateValidationCallback = (sender, certificate, chain, errors) =>
                shared.RemoteCertificateValidationCallback!(sender, certificate, chain, errors)
                    ? true
                    : throw new RefusedCertificateException(),
        };
        try
        {
            await secure.AuthenticateAsClientAsync(options, deadline.Token).ConfigureAwait(false);
            return secure;
        }
        catch (Exception exception)
        {
            await secure.DisposeAsync().ConfigureAwait(false);
            cancellationToken.ThrowIfCancellationRequested();
            // The handler reports only an AuthenticationException as a failure of TLS.
            throw exception is OperationCanceledException
                ? Silence.Timeout("TLS handshake", timeout)
                : new AuthenticationException(exception.Message, exception);
        }
    }
}
