using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Tls;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

/// <summary>A caller that shows a certificate, and takes any from the other side.</summary>
internal sealed class Caller : IDisposable
{
    private readonly SslClientAuthenticationOptions _tls;
    private readonly HttpClient _http;

    /// <param name="certificate">What it shows; null for nothing.</param>
    public Caller(X509Certificate2? certificate)
    {
        var shown = certificate is null ? null : ShownCertificate.Import(certificate);
        _tls = new SslClientAuthenticationOptions
        {
            TargetHost = "n1",
            LocalCertificateSelectionCallback = shown is null ? null : (_, _, _, _, _) => shown,
            RemoteCertificateValidationCallback = (_, _, _, _) => true,
        };
        _http = new HttpClient(new SocketsHttpHandler { SslOptions = _tls });
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Connects to a port of Orleans.</summary>
    /// <returns>The connection; null if the caller is not let in.</returns>
    public async Task<Stream?> ConnectAsync(TlsNodes cluster, int port)
    {
        var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, port, Token);
        cluster.Expect(socket.Client.LocalEndPoint!);
        var stream = new SslStream(socket.GetStream());
        try
        {
            await stream.AuthenticateAsClientAsync(_tls, Token);
            var answer = new byte[1];
            if (await stream.ReadAsync(answer, Token) == 1 && answer[0] == TlsNodes.Welcome)
                return stream;
        }
        catch (Exception exception) when (exception is IOException or AuthenticationException)
        {
            // Not let in.
        }
        await stream.DisposeAsync();
        return null;
    }

    /// <summary>Asks a node over the cluster transport.</summary>
    /// <returns>Null if there is no connection.</returns>
    public async Task<HttpStatusCode?> AskAsync(int port, HttpMethod method, string path, byte[]? body = null, string? identity = null)
    {
        using var request = new HttpRequestMessage(method, $"https://127.0.0.1:{port}/{path}")
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        request.Headers.Add(Wire.IdentityHeader, identity);
        if (body is not null)
            request.Content = new ByteArrayContent(body);
        try
        {
            using var response = await _http.SendAsync(request, Token);
            return response.StatusCode;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    public void Dispose() => _http.Dispose();
}
