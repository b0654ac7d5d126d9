using System.Net;

namespace Actors.Silo.Tests;

/// <summary>A server of the HTTP API, for the contracts. Their paths begin with a slash, and the client puts the server's prefix
/// before them.</summary>
public sealed class Door : IDisposable
{
    private Door(Uri address, bool isOperatorPort)
    {
        IsOperatorPort = isOperatorPort;
        Client = new HttpClient(new Prefixed(address.AbsolutePath.TrimEnd('/'), isOperatorPort))
        {
            BaseAddress = new Uri(address.GetLeftPart(UriPartial.Authority)),
        };
    }

    internal HttpClient Client { get; }

    internal bool IsOperatorPort { get; }

    public static Door At(string url) => new(new Uri(url), isOperatorPort: false);

    /// <summary>The operator port of the first node.</summary>
    public static Door OperatorPortOf(SharedSilo silo)
    {
        var node = IPEndPoint.Parse(silo.Cluster.Split(',')[0].Split('=')[1]);
        return new(new Uri($"http://{node.Address}:{node.Port + 2}/v1/operator"), isOperatorPort: true);
    }

    /// <summary>The type of a problem with the status 400 or 413. The operator port has one for all of them.</summary>
    internal string Malformed(string type) => IsOperatorPort ? "malformed-request" : type;

    internal void SkipAtOperatorPort(string reason) => Assert.SkipWhen(IsOperatorPort, $"The operator port {reason}.");

    public void Dispose() => Client.Dispose();

    private sealed class Prefixed(string prefix, bool isOperatorPort) : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            // An address that the server has named has the prefix already.
            if (request.RequestUri is { PathAndQuery: var target } address && !target.StartsWith($"{prefix}/", StringComparison.Ordinal))
                request.RequestUri = new Uri(
                    $"http://{address.Authority}{prefix}{target}",
                    new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true }
                );
            if (isOperatorPort)
            {
                (request.Version, request.VersionPolicy) = (HttpVersion.Version20, HttpVersionPolicy.RequestVersionExact);
                request.Headers.Add("actors-operator", "ada");
            }
            return base.SendAsync(request, cancellationToken);
        }
    }
}

/// <summary>What every server of the HTTP API does. <see cref="AtSilo"/> and its neighbours run each contract.</summary>
public abstract class Contract(Door door) : IDisposable
{
    private protected Door Door => door;

    private protected HttpClient Client => door.Client;

    public void Dispose()
    {
        door.Dispose();
        GC.SuppressFinalize(this);
    }
}
