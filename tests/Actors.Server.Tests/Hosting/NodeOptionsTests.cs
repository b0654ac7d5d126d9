using Actors.Server.Hosting;

namespace Actors.Server.Tests;

/// <summary>A wrong configuration is refused before a node answers any caller, and the refusal names what is wrong.</summary>
public sealed class NodeOptionsTests
{
    [Fact]
    public void A_node_three_nodes_and_a_directory_are_enough() => Assert.Null(Problem(_ => { }));

    [Fact]
    public void One_node_with_one_acceptor_is_a_cluster() => Assert.Null(Problem(options => Keep(options, acceptors: 1, "n1")));

    [Theory, InlineData("", ""), InlineData("web", ""), InlineData("web", "data")]
    public void A_silo_that_lists_only_other_nodes_is_told_how_to_be_a_guest(string node, string directory) =>
        Assert.EndsWith("sets Votes = false.", Problem(options => (options.Node, options.DataDirectory) = (node, directory)));

    [Fact]
    public void A_silo_without_nodes_is_told_how_to_run_alone() =>
        Assert.Contains("UseWriteOnceLocalhost()", Problem(options => options.Nodes.Clear()));

    public static TheoryData<string, Action<WriteOnceNodeOptions>> Wrong =>
        new()
        {
            { "Node, the name of this node, must be given.", options => options.Node = " " },
            { "DataDirectory must be given.", options => options.DataDirectory = "" },
            { "Acceptors must be 3 or 5; it is 4.", options => options.Acceptors = 4 },
            { "ConnectionsMax must be between 8 and 1000000; it is 7.", options => options.ConnectionsMax = 7 },
            { "CompactWithin must be between 10 s and 365 days", options => options.CompactWithin = TimeSpan.Zero },
            { "BlockCacheBytes must be between", options => options.BlockCacheBytes = 64 },
            { "MaxOpenFiles must be between 32 and 65536", options => options.MaxOpenFiles = -1 },
            { "ScrubWithin must be between 10 s and 365 days", options => options.ScrubWithin = TimeSpan.Zero },
            { "StartTimeout must be between zero and 1 hour", options => options.StartTimeout = TimeSpan.FromHours(2) },
            {
                "Nodes: 'nowhere' is not host:port with a port of 1 to 65533. It is the address of node 'n2'.",
                options => options.Nodes["n2"] = "nowhere"
            },
            { "Nodes: '127.0.0.1:65534' is not host:port", options => options.Nodes["n2"] = "127.0.0.1:65534" },
            {
                "Nodes: 'n1' and 'n2' share a port: a node uses its port and the 2 above it.",
                options => options.Nodes["n2"] = "127.0.0.1:7102"
            },
            { "Nodes (n1, n2, n3) does not have this node, 'n4'.", options => options.Node = "n4" },
            { "3 acceptors need as many nodes", options => options.Nodes.Remove("n3") },
            { "5 acceptors need as many nodes", options => options.Acceptors = 5 },
            { "A majority of two nodes is both", options => options.Nodes.Remove("n3") },
            { "A majority of two nodes is both", options => Keep(options, acceptors: 1, "n1", "n2") },
            { "set Acceptors = 1 for a cluster of one. A single node does not survive", options => Keep(options, acceptors: 3, "n1") },
            { "UseWriteOnceLocalhost()", options => Keep(options, acceptors: 5, "n1") },
            { "UseWriteOnceLocalhost()", options => options.Nodes.Clear() },
            { "Acceptors = 1 is for a cluster of one node; there are 3", options => options.Acceptors = 1 },
            { "Join needs the nodes of an existing cluster", options => Keep(options, acceptors: 1, "n1").Join = true },
            { "Set one of them.", options => options.Join = options.Restore = true },
            { "Zone: 'rack 1' is not a valid zone name", options => options.Zone = "rack 1" },
            { "'a b' is not a valid node name", options => options.Nodes["a b"] = "127.0.0.1:7130" },
            {
                "Node, the name of this node, must be given. Nodes, the name and host:port of every node, must be given. "
                    + "DataDirectory must be given.",
                options =>
                {
                    (options.Node, options.DataDirectory) = ("", "");
                    options.Nodes.Clear();
                }
            },
        };

    [Theory]
    [MemberData(nameof(Wrong), DisableDiscoveryEnumeration = true)]
    public void A_wrong_option_is_named(string expected, Action<WriteOnceNodeOptions> configure) =>
        Assert.Contains(expected, Problem(configure), StringComparison.Ordinal);

    public static TheoryData<string, Action<WriteOnceNodeOptions>> WrongForGuests =>
        new()
        {
            { "Nodes must name at least one node.", options => options.Nodes.Clear() },
            { "Nodes: 'nowhere' is not host:port", options => options.Nodes["n1"] = "nowhere" },
            { "DataDirectory is 'data', and a guest (Votes = false) keeps nothing.", options => options.DataDirectory = "data" },
            { "Node is 'n1', a node's name, and this silo is a guest", options => options.Node = "n1" },
            { "Restore is for nodes.", options => options.Restore = true },
            { "ListenAddress is for nodes.", options => options.ListenAddress = System.Net.IPAddress.Any },
            { "ConnectionsMax must be between", options => options.ConnectionsMax = 7 },
        };

    [Theory]
    [MemberData(nameof(WrongForGuests), DisableDiscoveryEnumeration = true)]
    public void A_guests_wrong_option_is_named(string expected, Action<WriteOnceNodeOptions> configure)
    {
        var options = new WriteOnceNodeOptions { Votes = false, Nodes = { ["n1"] = "127.0.0.1:7100" } };
        Assert.Null(WriteOnceNodeOptionsValidator.GuestProblem(options));
        configure(options);
        Assert.Contains(expected, WriteOnceNodeOptionsValidator.GuestProblem(options), StringComparison.Ordinal);
    }

    public static TheoryData<string, Action<WriteOnceClientOptions>> WrongForClients =>
        new()
        {
            { "Nodes must name at least one node.", options => options.Nodes.Clear() },
            { "Nodes: 'nowhere' is not host:port", options => options.Nodes["n1"] = "nowhere" },
            { "OperationTimeout must be more than 0", options => options.OperationTimeout = TimeSpan.Zero },
            { "OperationTimeout must be more than 0", options => options.OperationTimeout = TimeSpan.FromDays(2) },
        };

    [Theory]
    [MemberData(nameof(WrongForClients), DisableDiscoveryEnumeration = true)]
    public void A_clients_wrong_option_is_named(string expected, Action<WriteOnceClientOptions> configure)
    {
        var options = new WriteOnceClientOptions { Nodes = { ["n1"] = "127.0.0.1:7100" } };
        Assert.Null(WriteOnceClientOptionsValidator.Problem(options));
        configure(options);
        Assert.Contains(expected, WriteOnceClientOptionsValidator.Problem(options), StringComparison.Ordinal);
    }

    private static WriteOnceNodeOptions Keep(WriteOnceNodeOptions options, int acceptors, params string[] nodes)
    {
        foreach (var other in options.Nodes.Keys.Except(nodes).ToList())
            options.Nodes.Remove(other);
        options.Acceptors = acceptors;
        return options;
    }

    private static string? Problem(Action<WriteOnceNodeOptions> configure)
    {
        var options = new WriteOnceNodeOptions
        {
            Node = "n1",
            DataDirectory = "data",
            Nodes =
            {
                ["n1"] = "127.0.0.1:7100",
                ["n2"] = "127.0.0.1:7110",
                ["n3"] = "127.0.0.1:7120",
            },
        };
        configure(options);
        return WriteOnceNodeOptionsValidator.Problem(options);
    }
}
