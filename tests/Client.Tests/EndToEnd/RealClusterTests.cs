using System.Globalization;
using System.Text;
using Actors.Protocol.Register;
using Actors.Tool.Tests;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>Every command against real nodes.</summary>
public sealed class RealClusterTests(SharedSilo silo) : IClassFixture<SharedSilo>
{
    [Fact]
    public async Task A_register_takes_one_value()
    {
        Expect(0, "won: leader = n1\n", await RunAsync("register", "set", "leader", "n1"));
        Expect(1, "lost: leader = n1\n", await RunAsync("register", "set", "leader", "n2"));
        Expect(0, "n1\n", await RunAsync("register", "get", "leader", "--wait"));
        var acceptors = (await RunAsync("register", "acceptors", "leader", "--json")).Json.GetProperty("acceptors");
        Assert.Equal(["n1", "n2", "n3"], acceptors.EnumerateArray().Select(acceptor => acceptor.GetProperty("node").GetString()).Order());
    }

    /// <summary>An Orleans client begins with any of the nodes, and would wait for 5 s after each that is down.</summary>
    [Fact]
    public async Task Nodes_that_are_down_do_not_keep_it_from_the_others()
    {
        var cluster = $"{FreePorts.Cluster(60)},up={silo.Cluster.Split(',')[0].Split('=')[1]}";
        var run = await ClientRun.HereAsync(cluster, "register", "set", "some-down", "yes", "--connect-timeout", "60");
        Expect(0, "won: some-down = yes\n", run);
    }

    [Fact]
    public async Task The_program_reads_a_value_from_its_standard_input()
    {
        byte[] value = [0, 1, 2, 0xFF];
        var set = await ClientRun.ProcessAsync(
            silo.Cluster,
            value,
            "register",
            "set",
            "bytes",
            "-",
            "--content-type",
            "image/png",
            "--json",
            "--connect-timeout",
            "60"
        );
        Assert.Equal(0, set.ExitCode);
        Assert.Equal(Convert.ToBase64String(value), set.Json.GetProperty("valueBase64").GetString());
    }

    /// <summary>The command actors speaks to the port of the cluster transport, which every application has.</summary>
    [Fact]
    public async Task The_tool_needs_nothing_but_the_address_of_a_node()
    {
        using var directory = new TempDirectory();
        var file = Path.Combine(directory.Path, "backup");
        var program = Path.Combine(AppContext.BaseDirectory, "Actors.Tool.dll");
        Expect(0, "won: tool = works\n", await ClientRun.BuildAsync(program, "", null, WithNode("register", "set", "tool", "works")));
        Assert.Equal(3, (await ToolAsync("status", "--json")).Json.GetProperty("nodes").GetArrayLength());
        Assert.Equal(0, (await ToolAsync("backup", file)).ExitCode);
        Assert.Equal(0, (await ToolAsync("backup", "verify", file)).ExitCode);
        Assert.Contains("The node is in use", (await ToolAsync("restore", file)).Error, StringComparison.Ordinal);
        // Other tests use the map too, and each change has a version of its own.
        Assert.StartsWith("set: the key has version ", (await ToolAsync("kv", "set", "tool/./a", "ä", "--if-absent")).Output);
        Assert.Equal(1, (await ToolAsync("kv", "set", "tool/./a", "b", "--if-version", "7")).ExitCode);
        Expect(0, "tool/./a = ä\n", await ToolAsync("kv", "list", "tool/"));
        Expect(0, "deleted: the key does not exist\n", await ToolAsync("kv", "delete", "tool/./a"));
        Assert.Equal(1, (await ToolAsync("kv", "get", "tool/./a")).ExitCode);

        // All of the program but its console.
        async Task<ClientRun> ToolAsync(params string[] arguments)
        {
            var tool = new ToolLine();
            return new ClientRun(await tool.RunAsync(WithNode(arguments)), tool.Output, tool.Error);
        }

        string[] WithNode(params string[] arguments) =>
            [.. arguments, "--node", silo.Cluster.Split(',')[0].Split('=')[1], "--connect-timeout", "60"];
    }

    [Fact]
    public async Task An_undecided_register_is_said_to_be()
    {
        var read = await RunAsync("register", "get", "nothing", "--wait", "0.2");
        Expect(1, "", read);
        Assert.Equal("undecided: Register 'nothing' has no value yet.\n", read.Error);
    }

    [Fact]
    public async Task A_wait_ends_with_a_decision_from_elsewhere()
    {
        var waiting = RunAsync("register", "get", "later", "--wait");
        Expect(0, "won: later = now\n", await RunAsync("register", "set", "later", "now"));
        Expect(0, "now\n", await waiting);
    }

    [Fact]
    public async Task An_order_is_shipped_or_cancelled()
    {
        Expect(
            0,
            "placed: order 17 of anna: 2 x tea; Pending\n",
            await RunAsync("order", "place", "--id", "17", "--customer", "anna", "--item", "tea:2")
        );
        var both = await Task.WhenAll(RunAsync("order", "ship", "17"), RunAsync("order", "cancel", "17"));
        Assert.Equal([0, 1], both.Select(run => run.ExitCode).Order());
        var state = (await RunAsync("order", "show", "17", "--json")).Json.GetProperty("state").GetString();
        Assert.Equal(both[0].ExitCode == 0 ? "Shipped" : "Cancelled", state);
    }

    [Fact]
    public async Task A_day_has_one_user()
    {
        Expect(0, "anna\n", await RunAsync("user-of-the-day", "--date", "2026-01-01", "--users", "anna"));
        Expect(0, "anna\n", await RunAsync("user-of-the-day", "--date", "2026-01-01", "--users", "bert"));
    }

    [Fact]
    public Task The_cluster_answers() =>
        Eventually.IsAsync("all answer in time", async () =>
            await RunAsync("cluster", "--json") is { ExitCode: 0 } cluster
            && cluster.Json.GetProperty("nodes").EnumerateArray().Count(node => node.GetProperty("answers").GetBoolean()) == 3
        );

    [Fact]
    public async Task An_operator_sees_the_epoch_and_replaces_no_node_that_votes()
    {
        await Eventually.IsAsync("all say in time that they vote", async () =>
        {
            var status = await RunAsync("cluster", "status", "--http", silo.Url, "--json");
            // One more if the third node came late.
            Assert.InRange(status.Json.GetProperty("epoch").GetInt64(), 1, 2);
            return status.ExitCode == 0
                && (status.Json.GetProperty("format").GetInt32(), status.Json.GetProperty("canGoBack").GetBoolean())
                    == (Protocol.Node.Identity.FormatRange.Present.Max, true)
                && status.Json.GetProperty("nodes").EnumerateArray().All(node => node.GetProperty("state").GetString() == "Voting");
        });
        var replaced = await RunAsync("cluster", "replace", "n3", "--http", silo.Url);
        Expect(1, "", replaced);
        Assert.Equal("refused: n3 votes: its stores are not lost.\n", replaced.Error);
    }

    [Fact]
    public async Task Racers_through_three_nodes_agree()
    {
        var pid = silo.Process.Id.ToString(CultureInfo.InvariantCulture);
        var race = await RunAsync("race", "--keys", "200", "--racers", "8", "--pids", pid, "--json");
        Assert.Equal(0, race.ExitCode);
        Assert.Equal(3, race.Json.GetProperty("nodes").GetInt32());
        Assert.Equal(200, race.Json.GetProperty("decided").GetInt32());
        Assert.Equal(200, race.Json.GetProperty("confirmed").GetInt32());
        Assert.Equal(0, race.Json.GetProperty("disagreements").GetInt32());
        Assert.Equal("client and silos", race.Json.GetProperty("cpuOf").GetString());
    }

    [Fact]
    public async Task Random_calls_are_linearizable()
    {
        using var file = new TempFile();
        var torture = await RunAsync("torture", "--duration", "3s", "--callers", "8", "--history", file.Path, "--json");
        Assert.Equal(0, torture.ExitCode);
        Assert.Empty(torture.Json.GetProperty("all").GetProperty("errors").EnumerateObject());
        Assert.All(torture.Json.GetProperty("routes").EnumerateArray(), route =>
            Assert.True(route.GetProperty("decisions").GetInt64() > 0)
        );
        var check = await RunAsync("torture", "--check", file.Path, "--json");
        Assert.Equal(0, check.ExitCode);
        Assert.Equal(torture.Json.GetProperty("all").GetProperty("calls").GetInt64(), check.Json.GetProperty("calls").GetInt64());
    }

    [Fact]
    public async Task Random_calls_over_http_are_linearizable()
    {
        var torture = await RunAsync(
            "torture",
            "--duration",
            "3s",
            "--callers",
            "8",
            "--http",
            $"{silo.Url},{silo.Url},{silo.Url}",
            "--json"
        );
        Assert.Equal(0, torture.ExitCode);
        Assert.Empty(torture.Json.GetProperty("all").GetProperty("errors").EnumerateObject());
        Assert.False(torture.Json.GetProperty("all").TryGetProperty("fastShare", out _));
    }

    [Fact]
    public async Task A_key_is_one_key_by_command_and_over_http()
    {
        using var http = new HttpClient { BaseAddress = new Uri(silo.Url) };
        var registers = new HttpRegisters(http, TimeSpan.FromMinutes(1), TimeProvider.System);
        foreach (
            var key in (string[])
                [
                    "..",
                    ".",
                    "../kv/x",
                    "jobs/nightly",
                    "jobs%2Fnightly",
                    "a/acceptors",
                    "a?b#c+d e",
                    "%FF",
                    "%25FF",
                    "\\",
                    "é🔑",
                    "/",
                    "HISTORY",
                ]
        )
        {
            var own = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(key), "text/plain"));
            Assert.Equal(own, (await registers.ProposeAsync(new RegisterKey(key), own)).Proposal);
        }
        foreach (var key in (string[])["..", "jobs/nightly", "jobs%2Fnightly", "a/acceptors", "%FF", "é🔑"])
            Expect(0, $"{key}\n", await RunAsync("register", "get", key));
        Assert.StartsWith("set: ", (await RunAsync("kv", "set", "jobs/nightly", "x")).Output);
        Assert.Equal("x", await http.GetStringAsync("/kv/jobs%2fnightly"));
    }

    // However busy the machine is.
    private Task<ClientRun> RunAsync(params string[] arguments) =>
        ClientRun.HereAsync(silo.Cluster, [.. arguments, "--connect-timeout", "60", "--timeout", "60"]);

    private static void Expect(int exitCode, string output, ClientRun run) =>
        Assert.Equal((exitCode, output), (run.ExitCode, run.Output.ReplaceLineEndings("\n")));
}
