using Microsoft.Extensions.Configuration.Memory;

namespace Actors.Node.Configuration;

/// <summary>The settings that the server reads itself. Those of the node are read by the provider, as in an application.</summary>
/// <param name="Http">Where HTTP is served, and under which names.</param>
/// <param name="HasTls">Whether the node has certificates.</param>
/// <param name="Insecure">Whether other machines may reach it without TLS.</param>
/// <param name="Api">Whether it serves the HTTP API.</param>
/// <param name="Connections">How many HTTP connections may be open.</param>
/// <param name="Backups">The directory from which the dashboard shows the history of states; null for none.</param>
internal sealed record NodeSettings(HttpSettings Http, bool HasTls, bool Insecure, bool Api, int Connections, string? Backups)
{
    public const string Clustering = "Orleans:Clustering",
        NodesKey = $"{Clustering}:Nodes",
        DataKey = $"{Clustering}:DataDirectory",
        InsecureKey = $"{Clustering}:Insecure",
        ApiKey = "Actors:Api",
        BackupsKey = "Actors:BackupDirectory",
        ConnectionsKey = "Actors:HttpConnections";

    /// <summary>What Orleans reads in its section, besides providers.</summary>
    private static readonly string[] OfOrleans = ["ClusterId", "ServiceId", "Name", "Messaging", "Endpoints", "EnableDistributedTracing"];

    private static readonly Dictionary<string, string?> Defaults = new()
    {
        [$"{Clustering}:ProviderType"] = "WriteOnce",
        // Nodes start in any order, and the probes say what is missing.
        [$"{Clustering}:StartTimeout"] = "00:00:00",
        ["Logging:LogLevel:Default"] = "Warning",
        ["Logging:LogLevel:Actors"] = "Information",
        // It would advise to set policies in code.
        ["Logging:LogLevel:Actors.AspNetCore"] = "Error",
        // Callers can fill the log by these, and the node reports what matters.
        ["Logging:LogLevel:Orleans"] = "Critical",
        ["Logging:LogLevel:Microsoft.Extensions.Diagnostics.HealthChecks"] = "Critical",
        // The process says in one line why it ends.
        ["Logging:LogLevel:Microsoft.Extensions.Hosting.Internal.Host"] = "Critical",
        ["Logging:Console:FormatterName"] = "simple",
        ["Logging:Console:FormatterOptions:SingleLine"] = "true",
        ["Logging:Console:FormatterOptions:TimestampFormat"] = "yyyy-MM-dd HH:mm:ss ",
    };

    /// <summary>Completes a configuration with the command line and the defaults, and reads it.</summary>
    /// <exception cref="SettingsException">A setting is invalid; the message names it.</exception>
    public static NodeSettings From(ConfigurationManager configuration, IReadOnlyDictionary<string, string?> arguments)
    {
        configuration.Sources.Insert(0, new MemoryConfigurationSource { InitialData = Defaults });
        configuration.AddInMemoryCollection(arguments.Where(setting => setting.Key != NodesKey));
        if ((arguments.GetValueOrDefault(NodesKey) ?? configuration[NodesKey]) is { } list)
            configuration.AddInMemoryCollection(NodesOf(list, configuration.GetSection(NodesKey)));
        if (configuration[DataKey] is null && configuration[$"{Clustering}:Node"] is { } node)
            configuration.AddInMemoryCollection([new(DataKey, Path.Combine("data", node))]);
        // A variable of a script that is not set must not start a new cluster elsewhere.
        if (configuration[DataKey] is "")
            throw new SettingsException("--data must name a directory; it is empty.");
        configuration.RequireLogLevels();
        RefuseApplication(configuration);
        var hasTls = configuration.GetSection($"{Clustering}:Tls").Exists();
        var http = HttpSettings.From(configuration, HttpSettings.DefaultUrls.Replace("http:", hasTls ? "https:" : "http:"));
        var hosts = configuration.GetSection(NodesKey).GetChildren().Select(node => new HostString(node.Value ?? "").Host);
        return new NodeSettings(
            http with
            {
                AllowedHosts = [.. http.AllowedHosts, .. hosts],
            },
            hasTls,
            configuration.Flag(InsecureKey),
            configuration.Flag(ApiKey),
            configuration[ConnectionsKey] is not { } text ? 1_000
                : int.TryParse(text, out var most) && most > 0 ? most
                : throw new SettingsException($"--http-connections must be a number above 0; it is '{text}'."),
            configuration[BackupsKey]
        );
    }

    /// <summary>The keys that nothing reads. The provider checks its own section.</summary>
    public static IEnumerable<string> UnknownKeys(IConfiguration configuration) =>
        configuration
            .GetSection("Orleans")
            .GetChildren()
            .Concat(configuration.GetSection("Actors").GetChildren())
            .Select(section => section.Path)
            .Except(
                [Clustering, ApiKey, BackupsKey, ConnectionsKey, .. OfOrleans.Select(key => $"Orleans:{key}")],
                StringComparer.OrdinalIgnoreCase
            );

    /// <summary>The keys that stand for a list in one value. Configuration would merge them with the nodes of a file.</summary>
    private static Dictionary<string, string?> NodesOf(string list, IConfigurationSection configured)
    {
        var nodes = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase) { [NodesKey] = null };
        foreach (var (name, address) in SettingsCommand.NodesOf(list))
            if (!nodes.TryAdd($"{NodesKey}:{name}", address))
                throw new SettingsException($"--cluster: '{name}' is named twice.");
        return configured.GetChildren().FirstOrDefault(node => !nodes.ContainsKey(node.Path)) is { } other
            ? throw new SettingsException($"--cluster does not name '{other.Key}', but the setting {other.Path} does. Keep one list.")
            : nodes;
    }

    /// <summary>Settings are often shared with the guests. With theirs, this would be no node, or run a part of the application.</summary>
    private static void RefuseApplication(IConfiguration configuration)
    {
        foreach (var (key, value) in configuration.GetSection("Orleans").AsEnumerable())
            if (
                Is(key, $"{Clustering}:Votes") ? Is(value, bool.FalseString)
                : Is(key, $"{Clustering}:ProviderType") ? !Is(value, "WriteOnce")
                : key.EndsWith(":ProviderType", StringComparison.OrdinalIgnoreCase)
            )
                throw new SettingsException(
                    $"The setting {key}={value} is for an application, and this server is only a node. Remove it from the environment, "
                        + $"or from the appsettings files in {Environment.CurrentDirectory}; or start the server in another folder."
                );

        static bool Is(string? text, string other) => other.Equals(text, StringComparison.OrdinalIgnoreCase);
    }
}
