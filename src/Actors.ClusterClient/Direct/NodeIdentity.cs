using System.Net;
using Actors.ClusterClient.Tls;

namespace Actors.ClusterClient.Direct;

/// <summary>Tells a node from a stranger that has got its address. Names are not enough: two clusters from the same manifests have equal
/// cluster ids and node names. But a store is bound to one node of one cluster.</summary>
internal static class NodeIdentity
{
    /// <summary>The id of the node's membership store, in each answer of the cluster transport, even a refusal.</summary>
    public const string Header = "actors-store";

    /// <summary>Null if the answer is no node's.</summary>
    public static string? Of(HttpResponseMessage answer) =>
        answer.Headers.NonValidated.TryGetValues(Header, out var store) ? store.ToString() : null;

    /// <summary>Asks for the identity at an address, by a request that has no effect on a node.</summary>
    public static async Task<string?> AskAsync(
        IPEndPoint address,
        ClusterCertificates? certificates,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            SslOptions = certificates?.ForHttp(byName: false) ?? new(),
        };
        using var http = new HttpClient(handler)
        {
            // One each for the connection, the handshake and the answer.
            Timeout = timeout == Timeout.InfiniteTimeSpan ? timeout : 3 * timeout,
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var root = new Uri($"{(certificates is null ? "http" : "https")}://{address}/");
        using var answer = await http.GetAsync(root, HttpCompletionOption.ResponseHeadersRead, cancellationToken).ConfigureAwait(false);
        return Of(answer);
    }
}
