using System.Net;
using Actors.Operations;
using Actors.Protocol.Register;

namespace Actors.Tool;

/// <summary>
/// Registers over HTTP, through one node. HTTP tells neither the number of answers nor the number of rounds: both are 0 here.
/// </summary>
/// <param name="http">A client whose base address is the node's, without a timeout of its own.</param>
/// <param name="timeout">How long a call may take.</param>
internal sealed class HttpRegisters(HttpClient http, TimeSpan timeout, TimeProvider time) : IRegisters
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(20);

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default)
    {
        var request = new HttpRequestMessage(HttpMethod.Put, Address(key)) { Content = new ReadOnlyMemoryContent(proposal.Value.Bytes) };
        request.Headers.Add("Idempotency-Key", proposal.Id.ToString());
        if (proposal.Value.ContentType.Length > 0)
            request.Content.Headers.TryAddWithoutValidation("Content-Type", proposal.Value.ContentType);
        return SendAsync(request, cancellationToken);
    }

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        SendAsync(new HttpRequestMessage(HttpMethod.Get, Address(key)), cancellationToken);

    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            var request = new HttpRequestMessage(HttpMethod.Get, Address(key));
            request.Headers.Add("Prefer", "wait=5");
            try
            {
                if ((await SendAsync(request, cancellationToken)).Proposal is { } winner)
                    return winner;
            }
            catch (HttpRequestException)
            {
                // A wait waits out failures.
            }
            await Task.Delay(RetryDelay, time, cancellationToken);
        }
    }

    private Uri Address(RegisterKey key) => http.AddressOf(RegisterOperations.Read, new Named(key.Value));

    private async Task<Outcome> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        (request.Version, request.VersionPolicy) = (http.DefaultRequestVersion, http.DefaultVersionPolicy);
        using var expiry = new CancellationTokenSource(timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(expiry.Token, cancellationToken);
        try
        {
            using (request)
            using (var response = await http.SendAsync(request, either.Token))
                return await OutcomeOf(response, either.Token);
        }
        catch (OperationCanceledException) when (expiry.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            return new Outcome(OutcomeKind.Unknown, null, 0, 0);
        }
    }

    private static async Task<Outcome> OutcomeOf(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        if (response is { IsSuccessStatusCode: true, Headers.ETag: { } tag })
        {
            var bytes = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            var value = new RegisterValue(bytes, response.Content.Headers.ContentType?.ToString() ?? "");
            return new Outcome(OutcomeKind.Decided, new Proposal(new ProposalId(Guid.Parse(tag.Tag.Trim('"'))), value), 0, 0);
        }
        var (type, detail) = await HttpProblem.OfAsync(response.Content, cancellationToken);
        return (response.StatusCode, type) switch
        {
            (HttpStatusCode.NotFound, "undecided") => new Outcome(OutcomeKind.Undecided, null, 0, 0),
            (HttpStatusCode.ServiceUnavailable, "no-quorum") => new Outcome(OutcomeKind.NoQuorum, null, 0, 0),
            (HttpStatusCode.GatewayTimeout, _) => new Outcome(OutcomeKind.Unknown, null, 0, 0),
            // Each node has a disk and a name of its own.
            (HttpStatusCode.InsufficientStorage or HttpStatusCode.MisdirectedRequest, _) => throw Refused(isOfOneNode: true),
            (HttpStatusCode.NotFound or HttpStatusCode.RequestTimeout or HttpStatusCode.TooManyRequests, _) => throw Failed(),
            (>= HttpStatusCode.BadRequest and < HttpStatusCode.InternalServerError, _) => throw Refused(isOfOneNode: false),
            _ => throw Failed(),
        };

        RefusedException Refused(bool isOfOneNode) => new(detail ?? response.StatusCode.ToString(), isOfOneNode);

        HttpRequestException Failed() => new($"{(int)response.StatusCode} {type}", null, response.StatusCode);
    }
}
