using System.Net;
using System.Net.Http.Json;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Operations;

/// <summary>Asks a node for an operator: how the cluster is, and changes of its nodes.</summary>
/// <param name="http">A client whose base address has the path <c>cluster</c> below it.</param>
internal sealed partial class OperatorClient(HttpClient http) : IDisposable
{
    /// <summary>Where nodes answer operators on the port of the cluster transport, which speaks HTTP/2 only.</summary>
    public const string Path = "v1/operator/";

    /// <summary>Names the operator in each request there.</summary>
    public const string Header = "actors-operator";

    /// <summary>Says in an answer what its list lacks, escaped as in a URL.</summary>
    public const string GapHeader = "actors-gap";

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

    /// <summary>The address of a key, which is one segment of the path. A key of one or two dots is escaped, because such a segment would
    /// be removed.</summary>
    /// <param name="http">A client whose base address has the collection below it.</param>
    /// <param name="collection">What the key is in, as in <c>registers</c>.</param>
    /// <param name="key">The key.</param>
    public static Uri AddressOf(HttpClient http, string collection, string key) =>
        new(
            $"{http.BaseAddress!.AbsoluteUri}{collection}/"
                + (key is "." or ".." ? key.Replace(".", "%2E", StringComparison.Ordinal) : Uri.EscapeDataString(key)),
            new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true }
        );

    /// <summary>Returns if the node answers operators.</summary>
    /// <exception cref="UnreachableException">The node does not answer.</exception>
    /// <exception cref="RefusedException">The node does not answer this caller, or runs an earlier version.</exception>
    public async Task GreetAsync(CancellationToken cancellationToken)
    {
        using var answer = await SendAsync(HttpMethod.Get, "", null, cancellationToken);
        if ((await HttpProblem.OfAsync(answer.Content, cancellationToken)).Type is null)
            throw new RefusedException(await ProblemOf(answer, cancellationToken));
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
            return await GetAsync("cluster", OperatorJson.Default.ClusterStatus, limit.Token);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw UnreachableException.At(http.BaseAddress, new TimeoutException("It says nothing", exception));
        }
    }

    /// <summary>Asks for the list of problems that the node shares with all its callers for some seconds.</summary>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<ProblemList> GetProblemsAsync(CancellationToken cancellationToken) =>
        GetAsync("problems", OperatorJson.Default.ProblemList, cancellationToken);

    /// <summary>Asks what the acceptors of a register hold.</summary>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public async Task<IReadOnlyList<AcceptorStatus>> GetAcceptorsAsync(string key, CancellationToken cancellationToken) =>
        (
            await GetAsync($"registers/{Uri.EscapeDataString(key)}/acceptors", OperatorJson.Default.AcceptorsStatus, cancellationToken)
        ).Acceptors;

    /// <summary>Asks for the holder of a lock.</summary>
    /// <param name="name">The lock.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>Null if the lock is free.</returns>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<LockStatus?> FindLockAsync(string name, CancellationToken cancellationToken) =>
        FindAsync($"locks/{Uri.EscapeDataString(name)}", OperatorJson.Default.LockStatus, cancellationToken);

    /// <summary>Asks for the leader of a cluster singleton.</summary>
    /// <param name="name">The name of the singleton.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>Null if no node leads.</returns>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<LeaderStatus?> FindLeaderAsync(string name, CancellationToken cancellationToken) =>
        FindAsync($"leaders/{Uri.EscapeDataString(name)}", OperatorJson.Default.LeaderStatus, cancellationToken);

    /// <summary>Asks for the schedules of the application.</summary>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<IReadOnlyList<ScheduleStatus>> GetSchedulesAsync(CancellationToken cancellationToken) =>
        GetAsync("schedules", OperatorJson.Default.IReadOnlyListScheduleStatus, cancellationToken);

    /// <summary>Runs, pauses, resumes or removes a schedule.</summary>
    /// <param name="name">The schedule.</param>
    /// <param name="action"><c>run</c>, <c>pause</c>, <c>resume</c> or <c>remove</c>.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> SteerScheduleAsync(string name, string action, CancellationToken cancellationToken) =>
        PostAsync($"schedules/{Uri.EscapeDataString(name)}/{action}", cancellationToken);

    /// <summary>Cancels the occurrence of a schedule that was planned for a time.</summary>
    /// <inheritdoc cref="ReplaceAsync" path="/returns|/exception"/>
    public Task<string?> CancelOccurrenceAsync(string name, DateTimeOffset planned, CancellationToken cancellationToken) =>
        SteerScheduleAsync(name, $"cancel?planned={planned.UtcDateTime:O}", cancellationToken);

    /// <summary>Asks for the events that subscriptions did not take.</summary>
    /// <param name="provider">The stream provider, which a running silo must have; null for all.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <param name="onGap">Learns which providers the list lacks, if it does.</param>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<IReadOnlyList<StreamFailureStatus>> GetStreamFailuresAsync(
        string? provider,
        CancellationToken cancellationToken,
        Action<string>? onGap = null
    ) =>
        GetAsync(
            provider is null ? "streams/failures" : $"streams/failures?provider={Uri.EscapeDataString(provider)}",
            OperatorJson.Default.IReadOnlyListStreamFailureStatus,
            cancellationToken,
            onGap
        );

    /// <summary>Sends such events again, or removes them.</summary>
    /// <param name="provider">The stream provider.</param>
    /// <param name="id">The failure.</param>
    /// <param name="action"><c>send</c> or <c>remove</c>.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> SteerStreamFailureAsync(string provider, long id, string action, CancellationToken cancellationToken) =>
        PostAsync($"streams/{Uri.EscapeDataString(provider)}/failures/{id}/{action}", cancellationToken);

    /// <summary>Asks what a maintainer wants to know of the node.</summary>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public Task<JsonElement> GetSupportAsync(CancellationToken cancellationToken) =>
        GetAsync("support", OperatorJson.Default.JsonElement, cancellationToken);

    /// <summary>Reads slots of a log.</summary>
    /// <param name="name">The log.</param>
    /// <param name="from">The first slot; below 0, so many before the end.</param>
    /// <param name="follow">Whether to wait for more, without end.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>Each slot as a line of JSON.</returns>
    /// <inheritdoc cref="GetStatusAsync" path="/exception"/>
    public IAsyncEnumerable<string> ReadLogAsync(string name, long from, bool follow, CancellationToken cancellationToken) =>
        ReadLinesAsync(
            NewRequest(
                HttpMethod.Get,
                new Uri($"logs/{Uri.EscapeDataString(name)}?from={from}&follow={(follow ? "true" : "false")}", UriKind.Relative)
            ),
            cancellationToken
        );

    /// <summary>Asks the cluster to replace the stores of a node.</summary>
    /// <returns>Why the cluster refuses; null if it does not.</returns>
    /// <exception cref="UnreachableException">The node does not answer.</exception>
    /// <exception cref="RegisterException">The change may still take effect.</exception>
    public Task<string?> ReplaceAsync(string node, string? address, bool othersMayBeDown, CancellationToken cancellationToken) =>
        ChangeAsync(
            $"replace/{Uri.EscapeDataString(node)}?{(address is null ? "" : $"address={Uri.EscapeDataString(address)}&")}",
            othersMayBeDown,
            cancellationToken
        );

    /// <summary>Asks the cluster to add a node.</summary>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> AddAsync(string node, string address, bool othersMayBeDown, CancellationToken cancellationToken) =>
        ChangeAsync($"add/{Uri.EscapeDataString(node)}?address={Uri.EscapeDataString(address)}&", othersMayBeDown, cancellationToken);

    /// <summary>Asks the cluster to remove a node.</summary>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> RemoveAsync(string node, bool othersMayBeDown, CancellationToken cancellationToken) =>
        ChangeAsync($"remove/{Uri.EscapeDataString(node)}?", othersMayBeDown, cancellationToken);

    /// <summary>Asks the cluster to have another number of nodes keep each register.</summary>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> SetAcceptorsAsync(int acceptors, bool othersMayBeDown, CancellationToken cancellationToken) =>
        ChangeAsync($"acceptors/{acceptors}?", othersMayBeDown, cancellationToken);

    /// <summary>Asks the cluster to move nodes to zones; without any, to those in the nodes' settings.</summary>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> SetZonesAsync(IReadOnlyDictionary<string, string>? zones, CancellationToken cancellationToken) =>
        PostAsync(
            $"cluster/zones?{ZoneList.ToQuery(zones)}",
            cancellationToken,
            "The node runs an earlier release, which has no zones. Upgrade all nodes first."
        );

    /// <summary>Asks the cluster to stay in its format.</summary>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> HoldFormatAsync(CancellationToken cancellationToken) => OrderFormatAsync("hold", cancellationToken);

    /// <summary>Lets the next format begin.</summary>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> BeginFormatAsync(bool despiteClients, CancellationToken cancellationToken) =>
        OrderFormatAsync($"begin?despiteClients={(despiteClients ? "true" : "false")}", cancellationToken);

    /// <summary>Tells the cluster the interval of its backups; null for none.</summary>
    /// <inheritdoc cref="ReplaceAsync"/>
    public Task<string?> ExpectBackupsAsync(TimeSpan? every, CancellationToken cancellationToken) =>
        PostAsync(
            $"cluster/backups/expect{(every is null ? "" : $"?every={every:c}")}",
            cancellationToken,
            "The node runs an earlier release, which does not watch backups."
        );

    public void Dispose() => http.Dispose();

    private async Task<T> GetAsync<T>(string path, JsonTypeInfo<T> type, CancellationToken cancellationToken, Action<string>? onGap = null)
    {
        using var answer = await SendAsync(HttpMethod.Get, path, null, cancellationToken);
        if (answer.Headers.TryGetValues(GapHeader, out var gap))
            onGap?.Invoke(Uri.UnescapeDataString(gap.First()));
        return answer.IsSuccessStatusCode
            ? await ReadAsync(answer, type, cancellationToken)
            : throw new RefusedException(await ProblemOf(answer, cancellationToken));
    }

    private async Task<T?> FindAsync<T>(string path, JsonTypeInfo<T> type, CancellationToken cancellationToken)
        where T : class
    {
        using var answer = await SendAsync(HttpMethod.Get, path, null, cancellationToken);
        if (answer.IsSuccessStatusCode)
            return await ReadAsync(answer, type, cancellationToken);
        var problem = await HttpProblem.OfAsync(answer.Content, cancellationToken);
        return problem.Type == "lock-free" ? null : throw new RefusedException(await ProblemOf(answer, cancellationToken));
    }

    /// <param name="request">It is disposed of.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <param name="ifUnknown">What to say if the node does not know the call; null for its own words.</param>
    private async IAsyncEnumerable<string> ReadLinesAsync(
        HttpRequestMessage request,
        [EnumeratorCancellation] CancellationToken cancellationToken,
        string? ifUnknown = null
    )
    {
        using var _ = request;
        using var answer = await SendAsync(request, cancellationToken, HttpCompletionOption.ResponseHeadersRead);
        if (answer.StatusCode == HttpStatusCode.NotFound && ifUnknown is not null)
            throw new RefusedException(ifUnknown);
        if (!answer.IsSuccessStatusCode)
            throw new RefusedException(await ProblemOf(answer, cancellationToken));
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync(cancellationToken));
        while (await ReadLineAsync(lines, cancellationToken) is { } line)
            yield return line;
    }

    private async Task<string?> ReadLineAsync(StreamReader lines, CancellationToken cancellationToken)
    {
        try
        {
            return await lines.ReadLineAsync(cancellationToken);
        }
        catch (Exception exception) when (exception is IOException or HttpRequestException)
        {
            throw UnreachableException.At(http.BaseAddress, exception);
        }
    }

    private Task<string?> OrderFormatAsync(string order, CancellationToken cancellationToken) =>
        PostAsync(
            $"cluster/format/{order}",
            cancellationToken,
            "No node that answers runs 0.6 or later. Upgrade one node, and ask again: no format begins before all are upgraded."
        );

    private Task<string?> ChangeAsync(string change, bool othersMayBeDown, CancellationToken cancellationToken) =>
        PostAsync($"cluster/{change}othersMayBeDown={(othersMayBeDown ? "true" : "false")}", cancellationToken);

    /// <summary>Asks for a change. Returns why it is refused; null if it is not.</summary>
    /// <param name="path">The path of the change, with its query.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <param name="ifUnknown">What to say if the node does not know the call; null for its own words.</param>
    /// <exception cref="RegisterException">The change may still take effect.</exception>
    private async Task<string?> PostAsync(string path, CancellationToken cancellationToken, string? ifUnknown = null)
    {
        using var answer = await SendAsync(HttpMethod.Post, path, null, cancellationToken);
        return answer.StatusCode switch
        {
            HttpStatusCode.Accepted => null,
            HttpStatusCode.NotFound when ifUnknown is not null => ifUnknown,
            _ => await RefusalOf(answer, cancellationToken),
        };
    }

    /// <summary>Why a node refuses a change.</summary>
    /// <exception cref="RegisterException">It does not refuse it: the change may still take effect.</exception>
    private async Task<string> RefusalOf(HttpResponseMessage answer, CancellationToken cancellationToken)
    {
        const string Advice = "The change may still take effect.";
        var problem = await ProblemOf(answer, cancellationToken);
        return (answer.StatusCode, (await HttpProblem.OfAsync(answer.Content, cancellationToken)).Type) switch
        {
            (HttpStatusCode.GatewayTimeout, _) => throw new UnknownOutcomeException(problem, Advice),
            (_, "no-quorum") => throw new NoQuorumException(problem, Advice),
            _ => problem,
        };
    }

    private async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        HttpContent? content,
        CancellationToken cancellationToken
    )
    {
        using var request = NewRequest(method, new Uri(path, UriKind.Relative));
        request.Content = content;
        return await SendAsync(request, cancellationToken);
    }

    private HttpRequestMessage NewRequest(HttpMethod method, Uri address) =>
        new(method, address) { Version = http.DefaultRequestVersion, VersionPolicy = http.DefaultVersionPolicy };

    private async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken,
        HttpCompletionOption completion = HttpCompletionOption.ResponseContentRead
    )
    {
        try
        {
            return await http.SendAsync(request, completion, cancellationToken);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException && !cancellationToken.IsCancellationRequested)
        {
            throw UnreachableException.At(http.BaseAddress, exception);
        }
    }

    private async Task<T> ReadAsync<T>(HttpResponseMessage answer, JsonTypeInfo<T> type, CancellationToken cancellationToken)
    {
        try
        {
            return (await answer.Content.ReadFromJsonAsync(type, cancellationToken))!;
        }
        catch (JsonException exception)
        {
            throw new RefusedException($"{http.BaseAddress} is no node of a cluster: its answer cannot be read. {exception.Message}");
        }
    }

    /// <summary>A node says in plain text why it refuses a certificate or a caller that means another node.</summary>
    private async Task<string> ProblemOf(HttpResponseMessage answer, CancellationToken cancellationToken)
    {
        if ((await HttpProblem.OfAsync(answer.Content, cancellationToken)).Detail is { } detail)
            return detail;
        if (answer.StatusCode is HttpStatusCode.Forbidden or HttpStatusCode.MisdirectedRequest)
            return $"{http.BaseAddress}: {await answer.Content.ReadAsStringAsync(cancellationToken)}";
        return $"{http.BaseAddress} answers {(int)answer.StatusCode}. It is no node of a cluster, or it runs an earlier version, which "
            + "does not answer operators.";
    }
}
