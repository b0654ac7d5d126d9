using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Actors.Operations;

/// <summary>Has a node carry out operations, over HTTP.</summary>
/// <param name="http">A client whose base address has the path <c>cluster</c> below it.</param>
internal sealed partial class OperatorClient(HttpClient http) : OperationTarget, IDisposable
{
    /// <summary>Where nodes answer operators on the port of the cluster transport, which speaks HTTP/2 only.</summary>
    public const string Path = "v1/operator/";

    /// <summary>Names the operator in each request there.</summary>
    public const string Header = "actors-operator";

    private const string MayTakeEffect = "The change may still take effect.";

    /// <summary>No node has this route. A node that admits the caller says so with a problem.</summary>
    private static readonly Operation<Nothing, Nothing> Greeting = new("GET ");

    /// <summary>A node knows how the others are within 2 s.</summary>
    private static readonly TimeSpan StatusMax = TimeSpan.FromSeconds(10);

    /// <summary>Asks a node on the port of the cluster transport.</summary>
    /// <param name="address">Its <c>host:port</c>.</param>
    /// <param name="handler">Sends the requests, and is not disposed of.</param>
    /// <param name="hasTls">Whether the cluster uses TLS.</param>
    /// <param name="name">The name of the operator, for the log of the node.</param>
    public static OperatorClient At(string address, HttpMessageHandler handler, bool hasTls, string name) =>
        new(
            new HttpClient(handler, disposeHandler: false)
            {
                BaseAddress = new Uri($"{(hasTls ? "https" : "http")}://{address}/{Path}"),
                DefaultRequestVersion = HttpVersion.Version20,
                DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
                DefaultRequestHeaders = { { Header, name } },
            }
        );

    /// <summary>For other requests to the same node.</summary>
    public HttpClient Http => http;

    /// <summary>Returns if the node answers operators.</summary>
    /// <exception cref="UnreachableException">The node does not answer.</exception>
    /// <exception cref="RefusedException">The node does not answer this caller.</exception>
    public async Task GreetAsync(CancellationToken cancellationToken)
    {
        using var answer = await SendAsync(Greeting, http.RequestOf(Greeting, new Nothing()), cancellationToken);
        if ((await HttpProblem.OfAsync(answer.Content, cancellationToken)).Type is null)
            throw new RefusedException((await RefusalOf(answer, cancellationToken)).Reason);
    }

    /// <summary>Asks how the cluster is.</summary>
    /// <exception cref="UnreachableException">The node does not answer.</exception>
    /// <exception cref="RefusedException">The node does not answer this caller.</exception>
    public async Task<ClusterStatus> GetStatusAsync(CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(StatusMax);
        try
        {
            return await CallAsync(NodeOperations.Status, new(), limit.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw UnreachableException.At(
                http.BaseAddress,
                new TimeoutException($"Timeout: no status within {StatusMax.TotalSeconds:0} s")
            );
        }
    }

    /// <exception cref="UnreachableException">The node does not answer, and the call may be sent again.</exception>
    /// <exception cref="RegisterException">A change may still take effect.</exception>
    /// <exception cref="RefusedException">The node refuses an operation that is no <see cref="Change{TRequest}"/>.</exception>
    public override async Task<object?> InvokeAsync(OperationCall call)
    {
        var (operation, request) = (call.Operation, http.RequestOf(call.Operation, call.Request));
        if (!operation.HasProgress)
        {
            using var answer = await SendAsync(operation, request, call.Ended);
            return await ResultOf(call, answer);
        }
        object? last = null;
        await foreach (var line in ReadLinesAsync(operation, request, call.Ended))
            await call.Progress(last = JsonSerializer.Deserialize(line, OperatorJson.InfoOf(operation.ResultType))!);
        return last;
    }

    /// <summary>Lists the failed events of a provider, or of all. <paramref name="onGap"/> learns which providers are missing.</summary>
    public async Task<IReadOnlyList<StreamFailureStatus>> GetStreamFailuresAsync(
        string? provider,
        CancellationToken token,
        Action<string>? onGap = null
    )
    {
        var call = new OperationCall(StreamOperations.List, new StreamOperations.Selection(provider), token);
        using var answer = await SendAsync(call.Operation, http.RequestOf(call.Operation, call.Request), token);
        if (answer.Headers.TryGetValues(StreamOperations.GapHeader, out var gap))
            onGap?.Invoke(Uri.UnescapeDataString(gap.First()));
        return (IReadOnlyList<StreamFailureStatus>)(await ResultOf(call, answer))!;
    }

    /// <summary>Reads slots of a log, each as a line of JSON.</summary>
    public IAsyncEnumerable<string> ReadLogAsync(RegisterOperations.Slots slots, CancellationToken token) =>
        ReadLinesAsync(RegisterOperations.ReadLog, http.RequestOf(RegisterOperations.ReadLog, slots), token);

    public void Dispose() => http.Dispose();

    private async Task<object?> ResultOf(OperationCall call, HttpResponseMessage answer)
    {
        var (operation, isChange) = (call.Operation, call.Operation.ResultType == typeof(Refusal));
        if (isChange ? answer.StatusCode == HttpStatusCode.Accepted : answer.IsSuccessStatusCode)
            return isChange ? null : await ReadAsync(answer.Content, operation.ResultType, call.Ended);
        // A backup is whole even if the cluster does not count it.
        if (operation == BackupOperations.End)
            return new Nothing();
        var refusal = await RefusalOf(answer, call.Ended);
        if (refusal.Type == operation.AbsenceOf(call.Request)?.Type)
            return null;
        var failure = FailureOf(operation, refusal);
        return isChange && failure is RefusedException ? refusal : throw failure;
    }

    private async Task<object?> ReadAsync(HttpContent content, Type type, CancellationToken token)
    {
        try
        {
            return type == typeof(Nothing) ? new Nothing()
                : type == typeof(byte[]) ? await content.ReadAsByteArrayAsync(token)
                : await JsonSerializer.DeserializeAsync(await content.ReadAsStreamAsync(token), OperatorJson.InfoOf(type), token);
        }
        catch (JsonException exception)
        {
            throw new RefusedException($"{http.BaseAddress} is not a node of a cluster: its answer cannot be read. {exception.Message}");
        }
    }

    private async IAsyncEnumerable<string> ReadLinesAsync(
        Operation operation,
        HttpRequestMessage request,
        [EnumeratorCancellation] CancellationToken token
    )
    {
        using var answer = await SendAsync(operation, request, token, HttpCompletionOption.ResponseHeadersRead);
        if (!answer.IsSuccessStatusCode)
            throw new RefusedException((await RefusalOf(answer, token)).Reason);
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync(token));
        while (await UnlessLostAsync(operation, lines.ReadLineAsync(token).AsTask(), token) is { } line)
            yield return line;
    }

    private async Task<HttpResponseMessage> SendAsync(
        Operation operation,
        HttpRequestMessage request,
        CancellationToken token,
        HttpCompletionOption completion = HttpCompletionOption.ResponseContentRead
    )
    {
        using (request)
            return await UnlessLostAsync(operation, http.SendAsync(request, completion, token), token);
    }

    /// <summary>Callers ask another node after an <see cref="UnreachableException"/>, which must not run a job twice.</summary>
    private async Task<T> UnlessLostAsync<T>(Operation operation, Task<T> answer, CancellationToken token)
    {
        try
        {
            return await answer;
        }
        catch (Exception exception) when (exception is IOException or HttpRequestException or OperationCanceledException)
        {
            token.ThrowIfCancellationRequested();
            var lost = UnreachableException.At(http.BaseAddress, exception);
            throw operation.IsRetrySafe || exception is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError }
                ? lost
                : new UnknownOutcomeException(lost.Message, MayTakeEffect, exception);
        }
    }

    private async Task<Refusal> RefusalOf(HttpResponseMessage answer, CancellationToken token)
    {
        var (problem, status) = (await HttpProblem.OfAsync(answer.Content, token), (int)answer.StatusCode);
        var reason = status switch
        {
            _ when problem.Detail is { } detail => detail,
            // A node says in plain text why it refuses a certificate, or a caller that means another node.
            403 or 421 => $"{http.BaseAddress}: {await answer.Content.ReadAsStringAsync(token)}",
            _ => $"{http.BaseAddress} answers {status}. The server is not a node of a cluster.",
        };
        return new(reason, status, problem.Type ?? (status == 404 ? "not-found" : ""));
    }

    private static Exception FailureOf(Operation operation, Refusal refusal) =>
        (operation, refusal) switch
        {
            ({ Failures: FailureStyle.Backups }, _) => new BackupException(refusal.Reason),
            ({ Failures: FailureStyle.Data }, { Status: 504 }) => new UnknownOutcomeException(refusal.Reason),
            ({ Failures: FailureStyle.Data }, { Type: "no-quorum" }) => new NoQuorumException(refusal.Reason),
            ({ Failures: FailureStyle.Data }, { Status: 503 }) => new UnreachableException(refusal.Reason),
            ({ IsAudited: true }, { Status: 504 }) => new UnknownOutcomeException(refusal.Reason, MayTakeEffect),
            ({ IsAudited: true }, { Type: "no-quorum" }) => new NoQuorumException(refusal.Reason, MayTakeEffect),
            _ => new RefusedException(refusal.Reason) { IsNotFound = refusal.Status is 404 or 405 },
        };
}
