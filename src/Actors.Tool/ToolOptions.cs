using System.CommandLine;
using System.CommandLine.Parsing;
using Actors.ClusterClient.Direct;

namespace Actors.Tool;

/// <summary>The options of every command.</summary>
/// <param name="environment">Reads a variable of the environment; null if it is not set.</param>
internal sealed class ToolOptions(Func<string, string?> environment)
{
    /// <summary>Holds the addresses of nodes.</summary>
    public const string NodeVariable = "ACTORS_NODE";

    /// <summary>The nodes of a cluster on this machine, as the README numbers them.</summary>
    private static readonly NodeAddress[] s_here = [new("127.0.0.1", 7100), new("127.0.0.1", 7110), new("127.0.0.1", 7120)];

    public Option<NodeAddress[]> Node { get; } =
        new("--node")
        {
            Description =
                "Nodes and their base ports, separated by commas. One of them must be up; the other nodes are discovered from it. "
                + $"Also from {NodeVariable}.",
            HelpName = "HOST:PORT",
            Recursive = true,
            Arity = ArgumentArity.OneOrMore,
            DefaultValueFactory = result =>
                environment(NodeVariable) is { Length: > 0 } nodes
                    ? Read(result, nodes.Split(',', StringSplitOptions.TrimEntries))
                    : s_here,
            CustomParser = result =>
                Read(result, result.Tokens.SelectMany(token => token.Value.Split(',', StringSplitOptions.TrimEntries))),
        };

    public Option<double> Timeout { get; } = Seconds("--timeout", "Timeout of a register call, in seconds.", 15);

    public Option<double> ConnectTimeout { get; } = Seconds("--connect-timeout", "Timeout of a node's answer, in seconds.", 3);

    public Option<bool> Json { get; } = new("--json") { Description = "Print the result or error as JSON.", Recursive = true };

    public TlsFiles Tls { get; } = new("The client certificate, with the role operator.", environment);

    private static NodeAddress[] Read(ArgumentResult result, IEnumerable<string> texts)
    {
        var nodes = new List<NodeAddress>();
        foreach (var text in texts)
            if (NodeAddress.TryParse(text, out var node))
                nodes.Add(node);
            else
                result.AddError($"'{text}' is not an address of a node: write HOST:PORT, as in 10.0.0.1:7100.");
        return [.. nodes];
    }

    private static Option<double> Seconds(string name, string description, double value) =>
        new(name)
        {
            Description = description,
            HelpName = "SECONDS",
            Recursive = true,
            DefaultValueFactory = _ => value,
            CustomParser = Parsers.Seconds,
        };
}
