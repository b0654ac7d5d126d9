using System.CommandLine;
using System.CommandLine.Parsing;
using Actors.Client.Cluster;

namespace Actors.Client;

/// <summary>The options of every command.</summary>
/// <param name="cluster">The cluster if no option names one.</param>
/// <param name="key">The value of <see cref="KeyVariable"/>; null if it is not set.</param>
internal sealed class GlobalOptions(string cluster, string? key)
{
    /// <summary>Holds the key of this caller.</summary>
    public const string KeyVariable = "ACTORS_KEY";

    public Option<ClusterAddress> Cluster { get; } =
        new("--cluster")
        {
            Description = $"The nodes, each with its base port; the gateway is the port above. Also from {ClusterAddress.Variable}.",
            HelpName = "NAME=HOST:PORT,...",
            Recursive = true,
            DefaultValueFactory = result => ParseCluster(cluster, result)!,
            CustomParser = result => ParseCluster(result.Tokens[0].Value, result),
        };

    public Option<double> Timeout { get; } = Seconds("--timeout", "Timeout of a call, in seconds.", 15);

    public Option<double> ConnectTimeout { get; } = Seconds("--connect-timeout", "Seconds to keep trying to connect.", 5);

    public Option<bool> Json { get; } = new("--json") { Description = "Print the result or error as JSON.", Recursive = true };

    public TlsFiles Tls { get; } = new("The client certificate. Without --http, it needs the role orleans-client or node.");

    public Option<string?> KeyFile { get; } =
        new("--key-file")
        {
            Description = $"The key or token of this caller, for commands that use HTTP. Also from {KeyVariable}.",
            HelpName = "FILE",
            Recursive = true,
        };

    /// <summary>What this client sends over HTTP to show who it is; null if it has no key.</summary>
    /// <exception cref="UsageException">The file cannot be read.</exception>
    public string? Key(ParseResult parsed) => parsed.GetValue(KeyFile) is { } file ? TlsFiles.Read(file).Trim() : key;

    public Patience Patience(ParseResult parsed) =>
        new(TimeSpan.FromSeconds(parsed.GetValue(ConnectTimeout)), TimeSpan.FromSeconds(parsed.GetValue(Timeout)));

    private static Option<double> Seconds(string name, string description, double value)
    {
        var option = new Option<double>(name)
        {
            Description = description,
            HelpName = "SECONDS",
            Recursive = true,
            DefaultValueFactory = _ => value,
            CustomParser = Parsers.Seconds,
        };
        return option;
    }

    private static ClusterAddress? ParseCluster(string text, ArgumentResult result)
    {
        if (ClusterAddress.TryParse(text, out var problem) is { } address)
            return address;
        result.AddError(problem!);
        return null;
    }
}
