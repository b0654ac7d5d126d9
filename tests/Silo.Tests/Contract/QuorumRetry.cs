using System.Net;

namespace Actors.Silo.Tests;

/// <summary>Repeats a request after "no quorum", as the manual asks. A busy machine can keep healthy nodes silent for those 2 s.</summary>
internal sealed class QuorumRetry() : DelegatingHandler(new SocketsHttpHandler())
{
    private const string Repeated = "Repeated";

    private static readonly QuorumRetry Shared = new();

    public static HttpClient ClientOf(string url) => new(Shared, disposeHandler: false) { BaseAddress = new(url), Timeout = Hang.OfWait };

    /// <summary>Whether an earlier attempt may have had its effect.</summary>
    public static bool WasRepeated(HttpResponseMessage answer) => answer.Headers.Contains(Repeated);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var answer = await base.SendAsync(request, cancellationToken);
        while (
            answer.StatusCode is HttpStatusCode.ServiceUnavailable
            && (await answer.Content.ReadAsStringAsync(cancellationToken)).Contains("no-quorum", StringComparison.Ordinal)
        )
        {
            answer.Dispose();
            answer = await base.SendAsync(request, cancellationToken);
            answer.Headers.Add(Repeated, "true");
        }
        return answer;
    }
}
