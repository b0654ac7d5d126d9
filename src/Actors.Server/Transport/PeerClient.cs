using System.Collections.Concurrent;
using System.Security.Authentication;
using System.Text.Json;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Calls;

namespace Actors.Server.Transport;

/// <summary>Calls the other nodes of one cluster by their names.</summary>
/// <param name="self">This node.</param>
/// <param name="identity">What it is configured with.</param>
/// <param name="configured">The addresses that it is configured with. They go before those that the cluster has decided: an address may
/// have changed since. Those do not count at which a node was before it was replaced.</param>
/// <param name="connectTimeout">See <see cref="NodeClient"/>.</param>
/// <param name="messageTimeout">How long a small message may take.</param>
/// <param name="time">The clock.</param>
/// <param name="certificates">Those of this process; null without TLS.</param>
/// <param name="resolver">Null for the shared one.</param>
internal sealed class PeerClient(
    string self,
    ClusterIdentity identity,
    IReadOnlyDictionary<string, NodeAddress> configured,
    TimeSpan connectTimeout,
    TimeSpan messageTimeout,
    TimeProvider time,
    ClusterCertificates? certificates = null,
    HostResolver? resolver = null
) : IDisposable
{
    /// <summary>The timeout of a request that takes longer than a small message.</summary>
    public static readonly TimeSpan AnswerMax = TimeSpan.FromSeconds(10);

    private readonly NodeClient _client = new(connectTimeout, certificates, byName: true, resolver);
    private readonly HostResolver _resolver = resolver ?? HostResolver.Shared;
    private readonly string _self = self;
    private readonly IReadOnlyDictionary<string, NodeAddress> _configured = configured;
    private readonly ConcurrentDictionary<string, string> _silences = new();
    private volatile IReadOnlyDictionary<string, NodeAddress> _addresses = configured;

    /// <summary>Chooses the connections for a request.</summary>
    private delegate Task<NodeDescription> Ask(Func<NodeClient, Task<NodeDescription>> get, CancellationToken token);

    /// <summary>Of the identity of this node, which it may have to find out first.</summary>
    public string Fingerprint { get; set; } = identity.Fingerprint;

    /// <summary>The name under which the stores of this node are bound: see <see cref="ClusterConfiguration.BoundNameOf"/>.</summary>
    public string BoundName { get; set; } = self;

    /// <summary>The address at which this node waits to be added; null if it does not wait. Describe requests carry it.</summary>
    public NodeAddress? JoinsAt { get; set; }

    /// <summary>Told of each configuration that another node says it is in.</summary>
    public Action<ClusterConfiguration> OnConfiguration { get; init; } = _ => { };

    /// <summary>All nodes but this one, in the order of their names. One that was removed with the present epoch is still among
    /// them.</summary>
    public IReadOnlyList<string> Others => [.. _addresses.Keys.Where(node => node != _self).Order(StringComparer.Ordinal)];

    /// <summary>Goes on with the nodes of a configuration.</summary>
    public void Move(ClusterConfiguration configuration)
    {
        if (configuration.Members is not { } members)
            return;
        var addresses = new Dictionary<string, NodeAddress>();
        foreach (var (node, address) in (configuration.Before?.Nodes ?? members.Nodes).Concat(members.Nodes))
            if (
                (_configured.TryGetValue(node, out var known) && !members.HasLeft(node, known.ToString()))
                || NodeAddress.TryParse(address, out known)
            )
                addresses[node] = known;
        _addresses = addresses;
    }

    /// <summary>Where all nodes are.</summary>
    public IReadOnlyDictionary<string, NodeAddress> Addresses => _addresses;

    /// <summary>Where a node is; null if that is not known.</summary>
    public NodeAddress? AddressOf(string node) => _addresses.TryGetValue(node, out var address) ? address : null;

    /// <exception cref="HttpRequestException">It did not answer, or refused; or it is no node of the cluster any more.</exception>
    public async Task<byte[]> PostAsync(string node, string path, byte[] body, CancellationToken cancellationToken) =>
        await _client.PostAsync(
            AddressOf(node) ?? throw new HttpRequestException($"'{node}' is not a node of the cluster."),
            node,
            Fingerprint,
            path,
            body,
            cancellationToken
        );

    /// <summary>What the other nodes say of themselves, those that answer in time, whatever cluster they are of.</summary>
    /// <param name="start">The start of this node that they are asked about; null if they are not.</param>
    /// <param name="cancellationToken">Ends the wait of the caller.</param>
    public Task<IReadOnlyList<NodeDescription>> DescribeAsync(StartRecord? start, CancellationToken cancellationToken) =>
        DescribeOthersAsync(start, AskAsync, cancellationToken);

    /// <summary>The same for a status, in the same time. A node that is late is also asked over a new connection, because the open one may
    /// be half-open.</summary>
    public Task<IReadOnlyList<NodeDescription>> SurveyAsync(CancellationToken cancellationToken) =>
        DescribeOthersAsync(start: null, AskTwiceAsync, cancellationToken);

    /// <summary>Why a node said nothing of itself when it was last asked, as in "n2 does not answer (Connection refused)".</summary>
    /// <param name="node">The name under which the node was asked.</param>
    /// <param name="subject">What the sentence calls the node; null for its name.</param>
    public string SilenceOf(string node, string? subject = null) =>
        $"{subject ?? node} {_silences.GetValueOrDefault(node, "was not asked yet")}";

    /// <summary>What a node says of itself that need not be one of the cluster; null if it does not answer in time.</summary>
    public async Task<NodeDescription?> DescribeAsync(string node, NodeAddress address, CancellationToken cancellationToken)
    {
        await _resolver.PrepareAsync(address, cancellationToken);
        return await DescribeAsync(node, address, null, AskAsync, cancellationToken);
    }

    /// <summary>Tells all other nodes of a configuration. Never throws but when it is cancelled: each of them finds out by
    /// itself.</summary>
    public Task TellAsync(ClusterConfiguration configuration, CancellationToken cancellationToken)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(configuration, WireJson.Default.ClusterConfiguration);
        return NodeCalls.AskAllAsync(
            Others,
            (node, token) => PostAsync(node, Wire.Configuration, body, token),
            messageTimeout,
            time,
            cancellationToken
        );
    }

    public void Dispose() => _client.Dispose();

    private Task<NodeDescription> AskAsync(Func<NodeClient, Task<NodeDescription>> get, CancellationToken token) => get(_client);

    private async Task<NodeDescription> AskTwiceAsync(Func<NodeClient, Task<NodeDescription>> get, CancellationToken token)
    {
        var first = get(_client);
        await ((Task)first).WaitAsync(messageTimeout / 4, time, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // A half-open connection is silent, or breaks at its first use.
        if (first.IsCompleted && first.Exception?.InnerException is not HttpRequestException { InnerException: IOException })
            return await first;
        using var fresh = new NodeClient(connectTimeout, certificates, byName: true, _resolver);
        var second = get(fresh);
        first.Ignore();
        second.Ignore();
        await foreach (var answer in Task.WhenEach(first, second))
            if (answer.IsCompletedSuccessfully)
                return await answer;
        return await first;
    }

    private async Task<IReadOnlyList<NodeDescription>> DescribeOthersAsync(StartRecord? start, Ask ask, CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(
            from other in _addresses
            where other.Key != _self
            select DescribeAsync(other.Key, other.Value, start, ask, cancellationToken)
        );
        return [.. answers.OfType<NodeDescription>()];
    }

    private async Task<NodeDescription?> DescribeAsync(
        string node,
        NodeAddress address,
        StartRecord? start,
        Ask ask,
        CancellationToken cancellationToken
    )
    {
        var path =
            start is not null ? $"{Wire.Describe}?node={BoundName}&start={start.Number}&boot={start.Boot}"
            : JoinsAt is { } own ? $"{Wire.Describe}?joins={Uri.EscapeDataString(_self)}&at={Uri.EscapeDataString($"{own}")}"
            : Wire.Describe;
        var (_, answer, failure) = await NodeCalls.AskAsync(
            node,
            token => ask(client => client.GetAsync(address, node, path, WireJson.Default.NodeDescription, token), token),
            messageTimeout,
            time,
            cancellationToken
        );
        // Another node at that address cannot speak for this one.
        if (answer?.Node != node || !answer.IsWhole)
        {
            _silences[node] = failure is null ? $"does not answer ({Silence.Stranger})" : Explain(failure, address);
            return null;
        }
        if (answer.Configuration is { } configuration && answer.Cluster.Fingerprint == Fingerprint)
            OnConfiguration(configuration);
        return answer;
    }

    private string Explain(Exception failure, NodeAddress address) =>
        (failure, failure.GetBaseException()) switch
        {
            (TimeoutException, _) => $"does not answer ({_resolver.TimeoutOf(address)})",
            (_, InvalidCredentialException or RefusedCertificateException) => $"cannot be reached ({Silence.ReasonOf(failure)})",
            (HttpRequestException { HttpRequestError: HttpRequestError.InvalidResponse }, _) when certificates is null =>
                "cannot be reached without TLS (all nodes use it, or none)",
            (HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }, _) =>
                "cannot be reached with TLS (all nodes use it, or none)",
            // A node that refuses a certificate only closes the connection.
            (HttpRequestException { HttpRequestError: HttpRequestError.InvalidResponse or HttpRequestError.Unknown, StatusCode: null }, _)
                when certificates is not null =>
                "does not answer (Connection closed: the node has stopped, or refuses the caller's certificate)",
            _ => $"does not answer ({Silence.ReasonOf(failure)})",
        };
}
