using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Actors.ClusterClient;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;

namespace Actors.Server.Transport;

/// <summary>Calls other nodes: one HTTP/2 connection to each, kept alive, made again when it is needed.</summary>
/// <remarks>No call has a deadline of its own but the caller's token.</remarks>
/// <param name="connectTimeout">How long connecting may take, and then the TLS handshake.</param>
/// <param name="certificates">Those of this process; null without TLS.</param>
/// <param name="byName">Whether the node that is meant must answer, and no other.</param>
/// <param name="resolver">Null for the shared one.</param>
internal sealed class NodeClient(
    TimeSpan connectTimeout,
    ClusterCertificates? certificates = null,
    bool byName = false,
    HostResolver? resolver = null
) : IDisposable
{
    /// <summary>For how long a node may still be called whose certificate has been revoked.</summary>
    private static readonly TimeSpan TrustedFor = TimeSpan.FromMinutes(1);

    private readonly HttpClient _client = new(NewHandler(connectTimeout, certificates, byName, resolver))
    {
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = Wire.BodyBytesMax,
    };

    /// <param name="address">Where the node listens.</param>
    /// <param name="node">Its name: another node at that address refuses.</param>
    /// <param name="identity">The fingerprint of the caller's cluster identity: a node of another cluster refuses.</param>
    /// <param name="path">One of <see cref="Wire"/>.</param>
    /// <param name="body">What it takes.</param>
    /// <param name="cancellationToken">The deadline.</param>
    /// <exception cref="HttpRequestException">It did not answer, or refused.</exception>
    public async Task<byte[]> PostAsync(
        NodeAddress address,
        string node,
        string identity,
        string path,
        byte[] body,
        CancellationToken cancellationToken
    )
    {
        using var request = Request(HttpMethod.Post, address, node, path);
        request.Content = new ByteArrayContent(body);
        request.Headers.Add(Wire.NodeHeader, node);
        request.Headers.Add(Wire.IdentityHeader, identity);
        return await SendAsync(request, cancellationToken);
    }

    /// <param name="address">Where the node listens.</param>
    /// <param name="node">Its name; null if any node will do.</param>
    /// <param name="path">One of <see cref="Wire"/>.</param>
    /// <param name="type">What it answers.</param>
    /// <param name="cancellationToken">The deadline.</param>
    /// <exception cref="HttpRequestException">It did not answer, or refused.</exception>
    /// <exception cref="JsonException">It answered something else.</exception>
    public async Task<T> GetAsync<T>(
        NodeAddress address,
        string? node,
        string path,
        JsonTypeInfo<T> type,
        CancellationToken cancellationToken
    )
    {
        using var request = Request(HttpMethod.Get, address, node, path);
        // Any node may greet a guest, but a node describes only itself.
        if (node is not null && path.StartsWith(Wire.Describe, StringComparison.Ordinal))
            request.Headers.Add(Wire.NodeHeader, node);
        return JsonSerializer.Deserialize(await SendAsync(request, cancellationToken), type)
            ?? throw new JsonException($"{request.RequestUri} answered null.");
    }

    public void Dispose() => _client.Dispose();

    /// <summary>The connections of such a client, for another one.</summary>
    /// <inheritdoc cref="NodeClient(TimeSpan, ClusterCertificates?, bool, HostResolver?)" path="/param"/>
    public static HttpMessageHandler NewHandler(
        TimeSpan connectTimeout,
        ClusterCertificates? certificates,
        bool byName,
        HostResolver? resolver = null
    ) => new NodeHandler(certificates, () => Handler(connectTimeout, certificates, byName), resolver);

    private HttpRequestMessage Request(HttpMethod method, NodeAddress address, string? node, string path)
    {
        var request = new HttpRequestMessage(method, new Uri($"{(certificates is null ? "http" : "https")}://{address}/{path}"));
        // With TLS, the certificate of the other side has to name this host.
        request.Headers.Host = node;
        return request;
    }

    private static SocketsHttpHandler Handler(TimeSpan connectTimeout, ClusterCertificates? certificates, bool byName) =>
        new()
        {
            ConnectTimeout = connectTimeout,
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            // A node that is gone without a word must not hold a connection until TCP notices, which takes minutes.
            KeepAlivePingDelay = TimeSpan.FromSeconds(2),
            KeepAlivePingTimeout = TimeSpan.FromSeconds(2),
            KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan,
            PooledConnectionLifetime = certificates is null ? Timeout.InfiniteTimeSpan : TrustedFor,
            SslOptions = certificates?.ForHttp(byName) ?? new(),
        };

    private async Task<byte[]> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        (request.Version, request.VersionPolicy) = (HttpVersion.Version20, HttpVersionPolicy.RequestVersionExact);
        using var response = await AnswerAsync(request, cancellationToken);
        if (response.IsSuccessStatusCode)
            return await response.Content.ReadAsByteArrayAsync(cancellationToken);
        var reason = await response.Content.ReadAsStringAsync(cancellationToken);
        // An operator reads these refusals, and the internal route would only distract.
        var source = response.StatusCode is HttpStatusCode.Conflict or HttpStatusCode.ServiceUnavailable
            ? $"{request.RequestUri?.Authority} refuses:"
            : $"{request.RequestUri}: {(int)response.StatusCode}";
        throw new HttpRequestException($"{source} {reason}", null, response.StatusCode);
    }

    private async Task<HttpResponseMessage> AnswerAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await _client.SendAsync(request, HttpCompletionOption.ResponseContentRead, cancellationToken);
        }
        // That is how the client ends its calls when it is disposed of. To the caller, the node did not answer.
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HttpRequestException($"{request.RequestUri}: {exception.InnerException?.Message ?? exception.Message}", exception);
        }
    }
}
