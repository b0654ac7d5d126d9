using Actors.Node.Configuration;

namespace Actors.Silo.Configuration;

/// <summary>The command line.</summary>
internal sealed class SiloCommand : SettingsCommand
{
    public SiloCommand()
        : base(
            "Write-once registers decided by Paxos, with an HTTP API: one node of a cluster, or all of them in one process.\n"
                + "Also set by appsettings.json and the environment "
                + $"({Variable(SiloSettings.DataKey)}, {Variable(SiloSettings.UsersKey)}__0, ...)."
        )
    {
        Add(
            "--node",
            "NAME",
            SiloSettings.NodeKey,
            "Run this one node of the cluster, with --data for it alone. [default: all nodes in one process]"
        );
        Add(
            "--zone",
            "NAME",
            SiloSettings.ZoneKey,
            "The zone of this node. No zone holds a majority of a register's acceptors. [default: none]"
        );
        Add(
            "--join",
            null,
            SiloSettings.JoinKey,
            "Wait until the cluster adds this node: 'client cluster add'. Only with an empty --data; later it has no effect."
        );
        Add("--data", "DIR", SiloSettings.DataKey, $"Where the nodes keep their stores. [default: {SiloSettings.DefaultData}]");
        Add(
            "--orders",
            "registers|grains",
            SiloSettings.OrdersKey,
            "What decides /orders: the product's registers, or the three plain grains of PaxosGrains.cs. "
                + "Each has its own orders. [default: registers]"
        );
        Add("--urls", "URL", HttpSettings.UrlsKey, $"Where HTTP is served. [default: {HttpSettings.DefaultUrls}]");
        Add(
            "--allowed-hosts",
            "HOST",
            HttpSettings.AllowedHostsKey,
            "The names of this server, as in actors.example.com or *.example.com, ';' "
                + "between several; * for any. [default: localhost and IP addresses only]"
        );
        Add(
            "--http-connections",
            "NUMBER",
            ConnectionSettings.HttpKey,
            $"Number of HTTP connections that may be open, {ConnectionSettings.Least} to {ConnectionSettings.Most}. "
                + "[default: half of the descriptors (ulimit "
                + $"-n) that nodes do not need, at most {ConnectionSettings.HttpDefaultMost}]"
        );
        Add(
            "--port-connections",
            "NUMBER",
            ConnectionSettings.PortKey,
            $"How many connections to each of the three ports of a node may be open, {ConnectionSettings.Least} to "
                + $"{ConnectionSettings.Most}. [default: the share of "
                + $"each in a quarter of these descriptors, at most {ConnectionSettings.PortDefaultMost}]"
        );
        Add(
            "--http-idle",
            "SECONDS",
            ConnectionSettings.IdleKey,
            $"Seconds until an idle HTTP connection is closed, {ConnectionSettings.Least} to {ConnectionSettings.IdleMost}. "
                + $"[default: {ConnectionSettings.IdleDefault}]"
        );
        Add(
            "--acceptors",
            "1|3|5",
            SiloSettings.AcceptorsKey,
            "How many nodes keep each register; a minority of them may fail. Fixed "
                + $"by the first start. [default: {SiloSettings.DefaultAcceptors}]"
        );
        Add(
            "--listen",
            "ADDRESS",
            SiloSettings.ListenKey,
            "Where to listen for other nodes and clients, as in 0.0.0.0. [default: the node's own address]"
        );
        Add("--tls-ca", "FILE", SiloSettings.TlsCaKey, "The authorities whose certificates are trusted, in PEM. [default: no TLS]");
        Add(
            "--tls-cert",
            "FILE",
            SiloSettings.TlsCertificateKey,
            "The certificate of this node, in PEM; 'client cluster certificates' makes one. With it, every port demands certificates."
        );
        Add("--tls-key", "FILE", SiloSettings.TlsKeyKey, "The certificate's private key, in PEM.");
        Add(
            "--auth",
            "none|certificates|jwt|keys",
            LoginSettings.KindKey,
            "How HTTP callers authenticate. [default: certificates if there is TLS and an https:// address, else none]"
        );
        Add(
            "--callers",
            "FILE",
            LoginSettings.CallersKey,
            "The HTTP callers in JSON, each with a name, a role (reader, writer, operator) and the SHA-256 of a key."
        );
        Add(
            "--caller-rate",
            "NUMBER",
            LoginSettings.RateKey,
            $"How many requests each caller of HTTP may send in a second, 1 to {LoginSettings.RateMost}. "
                + $"[default: {LoginSettings.RateDefault}; any number with --auth none]"
        );
        Add(
            "--insecure",
            null,
            SiloSettings.InsecureKey,
            "Allow addresses other than loopback without TLS: any caller can read and change everything."
        );
        Add(
            "--cluster",
            "LIST",
            SiloSettings.ClusterKey,
            "The nodes as name=host:port,...; each uses its port and the two above it. Names are "
                + "fixed by the first start. [default: n1=127.0.0.1:7100,n2=127.0.0.1:7110,...]"
        );
    }

    private static string Variable(string key) => key.Replace(":", "__", StringComparison.Ordinal);
}
