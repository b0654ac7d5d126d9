using System.CommandLine;
using System.Net.Http.Headers;
using Actors.Client.Cluster;
using Actors.ClusterClient;
using Actors.ClusterClient.Tls;
using Actors.Operations;

namespace Actors.Client;

/// <summary>Runs the commands of the demo: as an Orleans client, or over the HTTP of nodes.</summary>
internal sealed class ClientRunner(GlobalOptions options, IConnector connector, Terminal terminal, TimeProvider time)
    : Runner(options.Json, terminal, time)
{
    private readonly Option<Uri[]> _http = new("--http")
    {
        Description = "Call these nodes over HTTP, with failover, instead of as an Orleans client.",
        HelpName = "URL,...",
        CustomParser = ClientParsers.Addresses,
    };

    private ClusterCertificates? _certificates;

    public override IReadOnlyList<Option> RegisterOptions => [_http];

    public IReadOnlyList<NodeEndpoint> NodesOf(ParseResult parsed) => parsed.GetRequiredValue(options.Cluster).Nodes;

    public Patience PatienceOf(ParseResult parsed) => options.Patience(parsed);

    /// <summary>Connects as an Orleans client.</summary>
    /// <exception cref="UsageException">The certificate is not for Orleans clients.</exception>
    public Task<IConnection> ConnectAsync(ParseResult parsed, IReadOnlyList<NodeEndpoint> nodes, CancellationToken cancellationToken)
    {
        var certificates = CertificatesOf(parsed);
        return certificates?.Self.ProblemAs(ClusterRole.OrleansClient) is { } problem
            ? throw new UsageException(
                $"This certificate cannot be used here: {problem} It is for HTTPS, as in 'client register get KEY --http URL'."
            )
            : connector.ConnectAsync(nodes, options.Patience(parsed), certificates, cancellationToken);
    }

    /// <summary>The registers over the HTTP of nodes.</summary>
    public HttpConnection HttpTo(ParseResult parsed, IEnumerable<Uri> addresses) =>
        new([.. addresses.Select(address => HttpTo(parsed, address))], PatienceOf(parsed).Call, Time);

    /// <summary>A client of the HTTP of a node.</summary>
    public HttpClient HttpTo(ParseResult parsed, Uri address)
    {
        var authority = options.Tls.Authority(parsed, this);
        var certificates = authority is null ? CertificatesOf(parsed) : null;
        var handler = new NodeHandler(certificates, () =>
            new() { SslOptions = authority ?? certificates?.ForHttp(byName: false) ?? new() }
        );
        var http = new HttpClient(handler) { BaseAddress = address };
        if (options.Key(parsed) is { } key)
            http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", key);
        return http;
    }

    protected override async Task<IRegisterConnection> ConnectAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        if (parsed.GetValue(_http) is not { Length: > 0 } addresses)
            return await ConnectAsync(parsed, NodesOf(parsed), cancellationToken);
        var nodes = HttpTo(parsed, addresses);
        try
        {
            await nodes.FindAsync(PatienceOf(parsed).Connect, cancellationToken);
            return nodes;
        }
        catch
        {
            await nodes.DisposeAsync();
            throw;
        }
    }

    protected override string AdviceOn(UnreachableException exception) =>
        exception.Address is null ? ""
        : exception.IsUntrusted ? "Give the authority of the cluster with --tls-ca."
        : "Give the address of a node with --http.";

    /// <summary>They are read again when they change, until the process ends.</summary>
    private ClusterCertificates? CertificatesOf(ParseResult parsed) =>
        _certificates ??= options.Tls.Certificates(parsed, OrleansConnector.ClusterName, this);
}
