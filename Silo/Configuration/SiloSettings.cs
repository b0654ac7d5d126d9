using System.Globalization;
using System.Net;
using Actors.ClusterClient.Tls;
using Actors.Demo;
using Actors.Log.Machines;
using Actors.Node.Configuration;
using Actors.Protocol.Node.Identity;
using Actors.Silo.Nodes;
using Actors.Storage.RocksDb;

namespace Actors.Silo.Configuration;

/// <summary>The settings. The command line wins over the environment, and the environment over appsettings.json.</summary>
/// <param name="Data">The directory that holds the nodes' stores.</param>
/// <param name="Http">Where HTTP is served, and under which names.</param>
/// <param name="Acceptors">How many nodes keep each register.</param>
/// <param name="Nodes">All nodes of the cluster.</param>
/// <param name="Node">The node that this process is; null if it is all of them.</param>
/// <param name="Zone">The zone of that node; null if it has none.</param>
/// <param name="Join">Whether this node waits until a cluster that exists adds it.</param>
/// <param name="Listen">The address to listen on for other nodes; null for each node's own.</param>
/// <param name="Tls">The certificates of the node; null without TLS.</param>
/// <param name="Insecure">Whether other machines may reach it without TLS.</param>
/// <param name="Login">Who may call over HTTP.</param>
/// <param name="Connections">The limits of connections to this process.</param>
/// <param name="Users">The first users on the list of users.</param>
/// <param name="MapQuota">The quota of <c>/kv</c>.</param>
/// <param name="LockQuota">The quota of <c>/locks</c>.</param>
/// <param name="HasOrdersInGrains">Whether the three plain grains decide <c>/orders</c>.</param>
internal sealed record SiloSettings(
    string Data,
    HttpSettings Http,
    int Acceptors,
    IReadOnlyList<NodeEntry> Nodes,
    string? Node,
    string? Zone,
    bool Join,
    IPAddress? Listen,
    ClusterTlsOptions? Tls,
    bool Insecure,
    LoginSettings Login,
    ConnectionSettings Connections,
    IReadOnlyList<string> Users,
    MachineQuota MapQuota,
    MachineQuota LockQuota,
    bool HasOrdersInGrains
)
{
    public const string DataKey = "Actors:Data",
        AcceptorsKey = "Actors:Acceptors",
        ClusterKey = "Actors:Cluster",
        NodeKey = "Actors:Node",
        ZoneKey = "Actors:Zone",
        JoinKey = "Actors:Join",
        ListenKey = "Actors:Listen",
        TlsCaKey = "Actors:Tls:CaFile",
        TlsCertificateKey = "Actors:Tls:CertificateFile",
        TlsKeyKey = "Actors:Tls:KeyFile",
        InsecureKey = "Actors:Insecure",
        OrdersKey = "Actors:Orders",
        UsersKey = "Users",
        MapQuotaKey = "Quotas:Map",
        LockQuotaKey = "Quotas:Locks";

    public const string DefaultData = "./data",
        DefaultAcceptors = "3";

    /// <summary>The keys that the command line does not set.</summary>
    public static IEnumerable<string> KeysWithoutOption =>
        new[] { MapQuotaKey, LockQuotaKey }
            .SelectMany(quota => new[] { $"{quota}:{nameof(MachineQuota.Bytes)}", $"{quota}:{nameof(MachineQuota.Keys)}" })
            .Append(UsersKey);

    /// <exception cref="SettingsException">A setting is invalid; the message names it.</exception>
    public static SiloSettings From(IConfiguration configuration)
    {
        configuration.RequireLogLevels();
        var acceptors = Acceptance(configuration[AcceptorsKey] ?? DefaultAcceptors);
        var nodes = configuration[ClusterKey] is { } cluster ? NodeEntry.ParseList(cluster) : NodeEntry.Local(acceptors);
        var http = HttpSettings.From(configuration);
        var tls = TlsOf(configuration);
        var settings = new SiloSettings(
            configuration[DataKey] ?? DefaultData,
            http,
            acceptors,
            nodes,
            configuration[NodeKey],
            configuration[ZoneKey],
            configuration.Flag(JoinKey),
            Address(configuration[ListenKey]),
            tls,
            configuration.Flag(InsecureKey),
            LoginSettings.From(configuration, tls, http.Urls),
            ConnectionSettings.From(configuration, configuration[NodeKey] is null ? nodes.Count : 1, Descriptors.Limit()),
            configuration.GetSection(UsersKey).Get<string[]>() ?? [],
            Quota(configuration, MapQuotaKey),
            Quota(configuration, LockQuotaKey),
            IsGrains(configuration[OrdersKey])
        );
        settings.Validate();
        return settings;
    }

    /// <summary>The nodes of this process.</summary>
    public IEnumerable<NodeEntry> LocalNodes => Node is null ? Nodes : Nodes.Where(node => node.Name == Node);

    /// <summary>The directory of a node's stores. A process with one node uses the data directory for it alone.</summary>
    public string DataOf(string node) => Node is null ? Path.Combine(Data, node) : Data;

    private static int Acceptance(string text) =>
        text is "1" or "3" or "5"
            ? text[0] - '0'
            : throw new SettingsException($"--acceptors must be 3 or 5; it is '{text}'. Only a cluster of one node has 1.");

    private static bool IsGrains(string? engine) =>
        engine is null or "registers" or "grains"
            ? engine == "grains"
            : throw new SettingsException($"--orders must be registers or grains; it is '{engine}'.");

    private static IPAddress? Address(string? text) =>
        text is null ? null
        : IPAddress.TryParse(text, out var address) ? address
        : throw new SettingsException($"--listen must be an IP address, as in 0.0.0.0; it is '{text}'.");

    private static ClusterTlsOptions? TlsOf(IConfiguration configuration) =>
        configuration[TlsCaKey] is null && configuration[TlsCertificateKey] is null && configuration[TlsKeyKey] is null
            ? null
            : new ClusterTlsOptions
            {
                CaFile = configuration[TlsCaKey] ?? throw new SettingsException("TLS needs --tls-ca."),
                CertificateFile = configuration[TlsCertificateKey] ?? throw new SettingsException("TLS needs --tls-cert."),
                KeyFile = configuration[TlsKeyKey] ?? throw new SettingsException("TLS needs --tls-key."),
            };

    private static MachineQuota Quota(IConfiguration configuration, string key)
    {
        var quota = new MachineQuota(
            Number(configuration, $"{key}:{nameof(MachineQuota.Bytes)}", MachineQuota.BytesDefault, long.MaxValue),
            (int)Number(configuration, $"{key}:{nameof(MachineQuota.Keys)}", MachineQuota.KeysDefault, int.MaxValue)
        );
        return quota.Problem() is { } problem ? throw new SettingsException($"The setting {key}: {problem}") : quota;
    }

    private static long Number(IConfiguration configuration, string key, long absent, long max) =>
        configuration[key] is not { } text ? absent
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= max ? number
        : throw new SettingsException($"The setting {key} must be a number of at most {max}; it is '{text}'.");

    private void Validate()
    {
        if (Node is not null && !LocalNodes.Any())
            throw new SettingsException(
                $"--node: '{Node}' is none of the cluster's nodes, {string.Join(", ", Nodes.Select(node => node.Name))}."
            );
        if (Join && Node is null)
            throw new SettingsException("--join is for one node: name it with --node.");
        if (ZoneRules.ProblemOf(Zone) is { } zone)
            throw new SettingsException($"--zone: {zone}");
        if (!string.IsNullOrWhiteSpace(Zone) && Node is null)
            throw new SettingsException("--zone is for one node: name it with --node.");
        if (Tls is not null && Node is null)
            throw new SettingsException("--tls-cert needs --node: a certificate is of one node, so each node is a process of its own.");
        if (Tls?.ProblemOf(SiloClustering.Cluster, ClusterRole.Node, Node) is { } untrusted)
            throw new SettingsException($"TLS: {untrusted}");
        if (string.IsNullOrWhiteSpace(Data))
            throw new SettingsException("--data must name a directory; it is empty.");
        if (UserList.ProblemOfFounders(Users) is { } problem)
            throw new SettingsException($"The setting {UsersKey}: {problem}");
        if (SingleNode.Problem([.. Nodes.Select(node => node.Name)], Acceptors, "--acceptors 1") is { } size)
            throw new SettingsException($"--cluster: {size}");
        try
        {
            _ = new ClusterLayout(Nodes.Select(node => node.Name), Acceptors);
        }
        catch (ArgumentException exception)
        {
            throw new SettingsException($"--cluster: {exception.Message}");
        }
    }
}
