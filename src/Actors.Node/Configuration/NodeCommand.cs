namespace Actors.Node.Configuration;

/// <summary>The command line of the server: short options for the settings of an application's node.</summary>
internal sealed class NodeCommand : SettingsCommand
{
    public NodeCommand()
        : base(
            "A node without an application: it holds the data, and the application's silos join as guests. With no setting, it is a "
                + "cluster of one on this machine.\nThe settings in parentheses are also read from appsettings.json in the working "
                + "directory, from the environment (Orleans__Clustering__Node), and from --Orleans:Clustering:Node=n1."
        )
    {
        Add("--node", "NAME", Of("Node"), "The name of this node in --cluster. [default: localhost, a cluster of one]");
        Add(
            "--cluster",
            "LIST",
            NodeSettings.NodesKey,
            "The nodes as name=host:port,...; each uses its port and the two above it. Names are fixed by the first start. "
                + "[default: localhost=127.0.0.1:7100]"
        );
        Add("--cluster-id", "ID", "Orleans:ClusterId", "The ClusterId of the application and its certificates. [default: default]");
        Add("--data", "DIR", NodeSettings.DataKey, "Where this node keeps its stores. [default: data/NAME]");
        Add("--zone", "NAME", Of("Zone"), "The zone of this node. No zone holds a majority of a register's acceptors.");
        Add("--acceptors", "1|3|5", Of("Acceptors"), "How many nodes keep each register; 1 for a cluster of one. [default: 3]");
        Add("--join", null, Of("Join"), "With an empty --data, wait until a running cluster adds this node: 'actors add'.");
        Add("--restore", null, Of("Restore"), "With an empty --data, wait until 'actors restore' has filled the new cluster.");
        Add(
            "--distributed-directory",
            null,
            Of("DistributedDirectory"),
            "Take part in Orleans' distributed grain directory, as the guests do."
        );
        Add("--listen", "ADDRESS", Of("ListenAddress"), "Where its three ports listen, as in 0.0.0.0. [default: its address in --cluster]");
        Add("--tls-ca", "FILE", Of("Tls:CaFile"), "The authorities whose certificates are trusted, in PEM. [default: no TLS]");
        Add(
            "--tls-cert",
            "FILE",
            Of("Tls:CertificateFile"),
            "The certificate of this node, in PEM; 'actors certificates' makes one. With it, all callers but probes need certificates."
        );
        Add("--tls-key", "FILE", Of("Tls:KeyFile"), "The certificate's private key, in PEM.");
        Add(
            "--insecure",
            null,
            NodeSettings.InsecureKey,
            "Allow addresses other than loopback without TLS: any caller can read and change everything."
        );
        Add("--urls", "URL", HttpSettings.UrlsKey, $"Where HTTP is served. [default: {HttpSettings.DefaultUrls}; with TLS, https://]");
        Add(
            "--allowed-hosts",
            "HOST",
            HttpSettings.AllowedHostsKey,
            "More names of this server, as in *.example.com, ';' between several; * for any. "
                + "[default: localhost, IP addresses and the hosts of --cluster]"
        );
        Add("--api", null, NodeSettings.ApiKey, "Serve the HTTP API for registers, the map, locks and the cluster.");
        Add("--backups", "DIR", NodeSettings.BackupsKey, "Backups from which the dashboard shows a state's history. [default: none]");
        Add("--http-connections", "NUMBER", NodeSettings.ConnectionsKey, "Number of HTTP connections that may be open. [default: 1000]");

        static string Of(string key) => $"{NodeSettings.Clustering}:{key}";
    }

    /// <summary>Also takes settings by their keys, as an application does. The short options win.</summary>
    public override Task<int> RunAsync(string[] args, Func<IReadOnlyDictionary<string, string?>, Task<int>> run)
    {
        var (options, settings) = (new List<string>(), new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase));
        for (var i = 0; i < args.Length; i++)
        {
            var parts = args[i].Split('=', 2);
            if (parts[0] is ['-', '-', .. var key] && IsKey(key) && (parts.Length == 2 || i + 1 < args.Length))
                settings[key] = parts.Length == 2 ? parts[1] : args[++i];
            else
                options.Add(args[i]);
        }
        return base.RunAsync([.. options], given =>
        {
            foreach (var (key, value) in given)
                settings[key] = value;
            return run(settings);
        });
    }

    /// <summary>Any other word may be a mistyped option.</summary>
    private static bool IsKey(string word) => word.Contains(':') || word is HttpSettings.UrlsKey or HttpSettings.AllowedHostsKey;
}
