using System.Globalization;
using System.Text;
using Actors.Protocol.Register;
using Actors.Tool.Tests;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>Every command against real nodes. Nodes that stall for 2 s are "no quorum" with any <c>--timeout</c>, so the tests follow
/// the advice of that error.</summary>
public sealed class RealClusterTests(SharedSilo silo) : IClassFixture<SharedSilo>, IAsyncLifetime
{
    private static readonly string[] Timeouts = ["--connect-timeout", "60", "--timeout", "60"];

    /// <summary>The process is ready as soon as a majority votes.</summary>
    public async ValueTask InitializeAsync() => await silo.HealedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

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
        var run = await UntilKnownAsync(["register", "set", "some-down", "yes"], words => ClientRun.HereAsync(cluster, words));
        Expect(0, "won: some-down = yes\n", run);
    }

    [Fact]
    public async Task The_program_reads_a_value_from_its_standard_input()
    {
        byte[] value = [0, 1, 2, 0xFF];
        var set = await UntilKnownAsync(["register", "set", "bytes", "-", "--content-type", "image/png", "--json"], words =>
            ClientRun.ProcessAsync(silo.Cluster, value, words)
        );
        Expect(0, set);
        Assert.Equal(Convert.ToBase64String(value), set.Json.GetProperty("valueBase64").GetString());
    }

    /// <summary>The command actors speaks to the port of the cluster transport, which every application has.</summary>
    [Fact]
    public async Task The_tool_needs_nothing_but_the_address_of_a_node()
    {
        using var directory = new TempDirectory();
        var file = Path.Combine(directory.Path, "backup");
        var program = Path.Combine(AppContext.BaseDirectory, "Actors.Tool.dll");
        Expect(
            0,
            "won: tool = works\n",
            await UntilKnownAsync(["register", "set", "tool", "works"], words => ClientRun.BuildAsync(program, "", null, WithNode(words)))
        );
        Assert.Equal(3, (await ToolAsync("status", "--json")).Json.GetProperty("nodes").GetArrayLength());
        Expect(0, await ToolAsync("backup", file));
        Expect(0, await ToolAsync("backup", "verify", file));
        Assert.Contains("The node is in use", (await ToolAsync("restore", file)).Error, StringComparison.Ordinal);
        // A repeated change of the map would have another answer, so each attempt takes a new key.
        var (prefix, runs) = ("", Array.Empty<ClientRun>());
        await Eventually.IsAsync("each call of the map has a known outcome", async () =>
        {
            prefix = $"{Guid.NewGuid():N}/";
            runs =
            [
                await ToolAsync("kv", "set", $"{prefix}./a", "ä", "--if-absent"),
                await ToolAsync("kv", "set", $"{prefix}./a", "b", "--if-version", "999999"),
                await ToolAsync("kv", "list", prefix),
                await ToolAsync("kv", "delete", $"{prefix}./a"),
                await ToolAsync("kv", "get", $"{prefix}./a"),
            ];
            return !runs.Any(IsUnknown);
        });
        // Other tests use the map too, and each change has a version of its own.
        Assert.StartsWith("set: the key has version ", runs[0].Output);
        Expect(1, runs[1]);
        Expect(0, $"{prefix}./a = ä\n", runs[2]);
        Expect(0, "deleted: the key does not exist\n", runs[3]);
        Expect(1, runs[4]);

        // All of the program but its console.
        async Task<ClientRun> ToolAsync(params string[] arguments)
        {
            var tool = new ToolLine();
            return new ClientRun(await tool.RunAsync(WithNode([.. arguments, .. Timeouts])), tool.Output, tool.Error);
        }

        string[] WithNode(params string[] arguments) => [.. arguments, "--node", silo.Cluster.Split(',')[0].Split('=')[1]];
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
        var attempts = 0;
        var placed = await UntilKnownAsync(["order", "place", "--id", "17", "--customer", "anna", "--item", "tea:2"], words =>
        {
            attempts++;
            return ClientRun.HereAsync(silo.Cluster, words);
        });
        Expect(0, placed);
        Assert.Matches($"^({(attempts == 1 ? "placed" : "placed|repeated")}): order 17 of anna: 2 x tea; Pending\n$", placed.Output);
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
        var race = await RunAsync("race", "--keys", "200", "--racers", "8", "--concurrency", "4", "--pids", pid, "--json");
        Expect(0, race);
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
        var torture = await TortureAsync("--history", file.Path);
        var check = await RunAsync("torture", "--check", file.Path, "--json");
        Expect(0, check);
        Assert.Equal(torture.Json.GetProperty("all").GetProperty("calls").GetInt64(), check.Json.GetProperty("calls").GetInt64());
    }

    [Fact]
    public async Task Random_calls_over_http_are_linearizable()
    {
        var torture = await TortureAsync("--http", $"{silo.Url},{silo.Url},{silo.Url}");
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
            Proposal? winner = null;
            await Eventually.IsAsync($"{key} is decided", async () =>
                (winner = (await registers.ProposeAsync(new RegisterKey(key), own)).Proposal) is not null
            );
            Assert.Equal(own, winner);
        }
        foreach (var key in (string[])["..", "jobs/nightly", "jobs%2Fnightly", "a/acceptors", "%FF", "é🔑"])
            Expect(0, $"{key}\n", await RunAsync("register", "get", key));
        Assert.StartsWith("set: ", (await RunAsync("kv", "set", "jobs/nightly", "x")).Output);
        Assert.Equal("x", await http.ReadKnownAsync("/kv/jobs%2fnightly"));
    }

    /// <summary>The first run in which each route decides and no call fails. An anomaly or an unexpected error fails any run.</summary>
    private async Task<ClientRun> TortureAsync(params string[] arguments)
    {
        ClientRun run = null!;
        await Eventually.IsAsync(
            () => $"each route decides without an error: {run?.Output}",
            async () =>
            {
                run = await ClientRun.HereAsync(
                    silo.Cluster,
                    ["torture", "--duration", "3s", "--callers", "8", "--json", .. arguments, .. Timeouts]
                );
                Assert.True(run.Json.TryGetProperty("linearizable", out var verdict) && verdict.GetBoolean(), run.Output);
                var errors = run.Json.GetProperty("all").GetProperty("errors").EnumerateObject().ToList();
                Assert.All(errors, error => Assert.True(KnownOutcomes.IsUnknown(error.Name), run.Output));
                return errors is []
                    && run.Json.GetProperty("routes").EnumerateArray().All(route => route.GetProperty("decisions").GetInt64() > 0);
            }
        );
        Expect(0, run);
        return run;
    }

    private Task<ClientRun> RunAsync(params string[] arguments) =>
        UntilKnownAsync(arguments, words => ClientRun.HereAsync(silo.Cluster, words));

    /// <summary>Retries a command after "no quorum" or "unknown outcome", and a proposal under the same id.</summary>
    private static async Task<ClientRun> UntilKnownAsync(string[] arguments, Func<string[], Task<ClientRun>> start)
    {
        string[] id = arguments is ["register", "set", ..] ? ["--proposal", $"{Guid.NewGuid()}"] : [];
        ClientRun run = null!;
        await Eventually.IsAsync(
            () => $"'{string.Join(' ', arguments)}' has a known outcome: {run?.Output}{run?.Error}",
            async () => !IsUnknown(run = await start([.. arguments, .. id, .. Timeouts]))
        );
        return run;
    }

    /// <summary>A report in JSON, as of a race, names no error if it only lacks answers.</summary>
    private static bool IsUnknown(ClientRun run) =>
        run.ExitCode == ExitCode.Unknown
        && (
            run.Output.StartsWith('{')
                ? !run.Json.TryGetProperty("error", out var error) || KnownOutcomes.IsUnknown(error.GetString())
                : KnownOutcomes.IsUnknown(run.Error.Split(':')[0])
        );

    private static void Expect(int exitCode, ClientRun run) =>
        Assert.True(run.ExitCode == exitCode, $"Exit code {run.ExitCode} instead of {exitCode}: {run.Output}{run.Error}");

    private static void Expect(int exitCode, string output, ClientRun run)
    {
        Expect(exitCode, run);
        Assert.Equal(output, run.Output.ReplaceLineEndings("\n"));
    }
}
