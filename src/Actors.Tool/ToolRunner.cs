using System.CommandLine;
using System.Text;
using Actors.ClusterClient;
using Actors.ClusterClient.Tls;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Runs the commands of the tool, which speak to the port of the cluster transport.</summary>
internal sealed class ToolRunner(ToolOptions options, Terminal terminal, TimeProvider time) : Runner(options.Json, terminal, time)
{
    /// <summary>A node that hangs ends a long call.</summary>
    private static readonly TimeSpan PingDelay = TimeSpan.FromSeconds(5),
        PingMax = TimeSpan.FromSeconds(15);

    private bool _hasTls;

    /// <summary>Opens the way to the cluster that is meant. Nothing is asked yet.</summary>
    /// <exception cref="UsageException">The certificate cannot be used.</exception>
    public IClusterAccess Open(ParseResult parsed)
    {
        var certificates = options.Tls.Certificates(parsed, cluster: null, this);
        if (certificates?.Self.ProblemAs(ClusterRole.Operator) is { } problem)
            throw new UsageException($"This certificate cannot be used here: {problem}");
        _hasTls = certificates is not null;
        var answerMax = TimeSpan.FromSeconds(parsed.GetValue(options.ConnectTimeout));
        var handler = new NodeHandler(certificates, NewHandler);
        return new ClusterNodes(
            parsed.GetRequiredValue(options.Node),
            node => OperatorClient.At(node.ToString(), handler, certificates is not null, Name),
            answerMax,
            Time
        );

        SocketsHttpHandler NewHandler()
        {
            var made = new SocketsHttpHandler
            {
                UseProxy = false,
                ConnectTimeout = answerMax,
                KeepAlivePingDelay = PingDelay,
                KeepAlivePingTimeout = PingMax,
                KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
            };
            if (certificates is not null)
                made.SslOptions = certificates.ForHttp(byName: false);
            return made;
        }
    }

    protected override async Task<IRegisterConnection> ConnectAsync(ParseResult parsed, CancellationToken cancellationToken) =>
        await ClusterConnection.ConnectAsync(Open(parsed), TimeSpan.FromSeconds(parsed.GetValue(options.Timeout)), Time, cancellationToken);

    protected override string AdviceOn(UnreachableException exception) =>
        exception.InnerException is HttpRequestException { HttpRequestError: not HttpRequestError.ConnectionError }
            ? _hasTls
                ? "Either the nodes do not use TLS, or they have certificates of another authority than --tls-ca."
                : "If the cluster uses TLS, give --tls-ca, --tls-cert and --tls-key."
            : $"If other nodes run, list all nodes: --node HOST:PORT,HOST:PORT,HOST:PORT, or the same in {ToolOptions.NodeVariable}. "
                + "Otherwise start the nodes with their data. Only if all disks are lost, start them with the option Restore, and run: "
                + "actors restore BACKUP";

    /// <summary>Who asks, for the log of the nodes. With TLS they know it from the certificate.</summary>
    private static string Name { get; } = Encoding.ASCII.GetString(Encoding.ASCII.GetBytes($"{UserName()}@{Environment.MachineName}"));

    private static string UserName()
    {
        try
        {
            return Environment.UserName;
        }
        catch (IOException)
        {
            // An image may have no /etc/passwd.
            return "";
        }
    }
}
