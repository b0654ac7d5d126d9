using System.Diagnostics;

namespace Actors.Acceptance;

/// <summary>One way to run the application, and the command lines of its processes. Beside guests, the nodes are
/// <c>actors-node</c>.</summary>
public sealed record Host(string Name, string[] Nodes, string[] Guests, bool UsesTls)
{
    public const string Provider = "--Orleans:Clustering:ProviderType=WriteOnce";

    /// <summary>The first of four ports for each silo. The last one serves HTTP.</summary>
    private readonly Dictionary<string, int> _ports = Nodes.Concat(Guests).ToDictionary(silo => silo, _ => FreePorts.Consecutive(4));

    /// <summary>The application, among the programs that <c>tests/install</c> has built.</summary>
    public string Program { get; init; } = "branch/Branch";

    /// <summary>Further options of the application.</summary>
    public string[] Settings { get; init; } = [];

    public bool IsLocal => Nodes.Length == 1;

    public bool HasServers => Guests.Length > 0;

    private static string Installed =>
        Environment.GetEnvironmentVariable("ACTORS_INSTALLED")
        ?? throw new InvalidOperationException("The packages are not installed. Run these tests by tests/acceptance/run.");

    /// <summary>A path in the working directory of all processes.</summary>
    public string PathOf(string name) => Path.Combine(Installed, Name, name);

    public string DiskOf(string node) => PathOf($"data/{node}");

    public string UrlOf(string silo) => $"http://127.0.0.1:{_ports[silo] + 3}";

    public bool IsServer(string silo) => HasServers && Nodes.Contains(silo);

    public ProcessStartInfo Silo(string silo, string[] more) =>
        IsServer(silo)
            ? Command("tools/actors-node", [.. Server(silo), .. more])
            : Command(Program, [.. Application(silo), .. IsLocal ? Local(silo) : Member(silo), .. more]);

    public ProcessStartInfo Tool(params string[] arguments)
    {
        var start = Command("tools/actors", [.. arguments, "--connect-timeout=20", .. TlsOptions("ada")]);
        start.Environment["ACTORS_NODE"] = string.Join(',', Nodes.Select(AddressOf));
        return start;
    }

    private string AddressOf(string node) => $"127.0.0.1:{_ports[node]}";

    private ProcessStartInfo Command(string program, string[] arguments) =>
        new(Path.Combine(Installed, program), arguments) { WorkingDirectory = PathOf("") };

    private string[] TlsOptions(string holder) =>
        UsesTls ? ["--tls-ca=certificates/ca.pem", $"--tls-cert=certificates/{holder}.pem", $"--tls-key=certificates/{holder}.key"] : [];

    private string[] Server(string node) =>
        [
            $"--node={node}",
            $"--cluster={string.Join(',', Nodes.Select(each => $"{each}={AddressOf(each)}"))}",
            $"--data={DiskOf(node)}",
            $"--urls={UrlOf(node)}",
            .. TlsOptions(node),
        ];

    private string[] Application(string silo) =>
        [
            $"--urls={UrlOf(silo)}",
            "--Orleans:ServiceId=bank",
            "--Logging:LogLevel:Microsoft.AspNetCore=Warning",
            "--Logging:LogLevel:Orleans=Warning",
            "--Logging:LogLevel:Orleans.Runtime.Scheduler=Error",
            "--Logging:LogLevel:Actors.Scheduling=Warning",
            "--Logging:Console:FormatterName=simple",
            "--Logging:Console:FormatterOptions:SingleLine=true",
            "--Version=3",
            "--AdoptWithin=00:00:10",
            "--Totals=totals",
            $"--SettingsCopy={PathOf($"settings-{silo}.json")}",
            .. Settings,
        ];

    private string[] Local(string silo) => ["--environment=Development", $"--LocalPort={_ports[silo]}"];

    private IEnumerable<string> Member(string silo)
    {
        List<string> settings = [.. Nodes.Select(node => $"Clustering:Nodes:{node}={AddressOf(node)}"), $"Clustering:Node={silo}"];
        if (HasServers)
            settings.AddRange("Clustering:Votes=false", $"Endpoints:SiloPort={_ports[silo]}", $"Endpoints:GatewayPort={_ports[silo] + 1}");
        else
            settings.Add($"Clustering:DataDirectory={DiskOf(silo)}");
        if (UsesTls)
            settings.AddRange(
                "Clustering:Tls:CaFile=certificates/ca.pem",
                $"Clustering:Tls:CertificateFile=certificates/{silo}.pem",
                $"Clustering:Tls:KeyFile=certificates/{silo}.key"
            );
        settings.Add($"Clustering:StartTimeout={Hang.OfWait}");
        return settings.Select(setting => $"--Orleans:{setting}").Prepend(Provider);
    }
}
