using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Actors.Protocol.Node.Identity;
using Actors.Tool.Tests;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>Scripts of a release get the same answers from real nodes of this build, and the same refusals.</summary>
public sealed class ReleasedNodeTests
{
    private const string ClientAnswers = "client-cluster-answers.txt",
        ToolAnswers = "tool-answers.txt";

    /// <summary>Those of <c>actors</c> and <c>client cluster</c>. In <c>DIR</c> are a file <c>text</c> and an empty folder.</summary>
    private static readonly string[] OperatorCommands =
    [
        "status",
        "replace",
        "replace n9",
        "add n4",
        "add n4=127.0.0.1",
        "acceptors 4",
        "acceptors 5",
        "acceptors many",
        "backup",
        "backup DIR/backup --rate 0",
        "backup DIR/backup",
        "backup DIR/backup",
        "backup DIR/missing/backup",
        "backup verify DIR/backup",
        "backup verify DIR/missing",
        "backup verify DIR/text",
        "backup verify DIR/folder",
        "restore DIR/backup",
        "restore DIR/missing",
        "restore DIR/text",
        "recover DIR/left",
        "recover DIR/left --from DIR/folder",
        "recover DIR/left --from DIR/folder --accept-data-loss",
        "recover DIR/left --from DIR/missing --accept-data-loss",
        "recover DIR/text --from DIR/folder --accept-data-loss",
        "remove n9",
        "remove n3",
        "certificates node n1 --directory DIR/folder",
        "certificates init --directory DIR/text",
        "certificates init --directory DIR/folder --days 0",
        "certificates init --directory DIR/folder",
        "certificates init --directory DIR/folder",
        "certificates client a/b --directory DIR/folder",
        "certificates client shop --directory DIR/folder",
        "certificates client shop --directory DIR/folder",
        "status --tls-ca DIR/missing",
        "status --tls-ca DIR/text",
        "status --timeout soon",
        "nonsense",
    ];

    /// <summary>Nothing listens at <c>DOWN</c>.</summary>
    private static readonly string[] ToolCommands =
    [
        "register set script/leader n1",
        "register set script/leader n2",
        "register set script/leader n1 --proposal 7",
        "register set script/leader",
        "register get script/leader",
        "register get script/nothing",
        "register get script/nothing --wait -1",
        "register acceptors script/leader",
        "kv set script/limit 5",
        "kv set script/limit 6 --if-absent",
        "kv set script/limit 6 --if-version 999999",
        "kv set script/limit 6 --if-absent --if-version 1",
        "kv set script/limit 6 --expires-after 0",
        "kv get script/limit",
        "kv get script/nothing",
        "kv list script/",
        "kv export script/",
        "kv import DIR/missing",
        "kv import DIR/text",
        "kv delete script/limit --if-version 999999",
        "kv delete script/limit",
        "kv delete script/limit",
        "kv watch --after soon",
        "log tail script --from -1",
        "lock show script",
        "leader show script",
        "schedule",
        "schedule run nothing",
        "schedule pause nothing",
        "schedule resume nothing",
        "schedule remove nothing",
        "stream failures",
        "stream resend nothing",
        "stream remove nothing 7",
        "support DIR/text",
        "support DIR/missing/report",
        "status --node DOWN --connect-timeout 0.1",
        "kv set script/limit 7 --node DOWN --connect-timeout 0.1",
    ];

    [Fact]
    public void Commands_of_the_tool_stay() =>
        Released.Require("tool-commands.txt", CommandLineText.Of(new ToolLine().App.Root(new ToolOptions(_ => null))));

    /// <summary>One test, because an answer depends on the calls before it.</summary>
    [Fact]
    public async Task Statuses_exit_codes_and_answers_in_json_stay()
    {
        await using var silo = await SharedSilo.StartAsync();
        await silo.HealedAsync();
        // If a node came late, the cluster has begun in an earlier format.
        await Eventually.IsAsync("the latest format is settled", async () =>
            await silo.Client.GetFromJsonAsync<JsonElement>("/cluster") is var status
            && status.GetProperty("format").GetInt32() == FormatRange.Present.Max
            && status.GetProperty("settled").GetBoolean()
        );
        var node = IPEndPoint.Parse(silo.Cluster.Split(',')[0].Split('=')[1]);
        using var transport = new HttpClient
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
            DefaultRequestHeaders = { { "actors-operator", "ada" } },
        };
        var demo = await StatusesAsync(silo.Client, silo.Url, BadRequests.ToDemo);
        var operators = await StatusesAsync(transport, $"http://{node.Address}:{node.Port + 2}/v1/operator", BadRequests.ToOperator);
        var client = await AnswersAsync(ClientAnswers, OperatorCommands, words =>
            new CommandLine().RunJsonAsync(["cluster", .. words, .. IsLocal(words) ? [] : new[] { "--http", silo.Url }])
        );
        var tool = await AnswersAsync(ToolAnswers, [.. OperatorCommands, .. ToolCommands], words =>
            new ToolLine().RunJsonAsync(words.Contains("--node") ? words : [.. words, "--node", $"{node}", "--connect-timeout", "60"])
        );
        Assert.Multiple(
            () => Released.Require("http-statuses.txt", demo),
            () => Released.Require("operator-statuses.txt", operators),
            () => Released.Require(ClientAnswers, client),
            () => Released.Require(ToolAnswers, tool)
        );
    }

    /// <summary>Whether a command needs no node. The client takes no address then.</summary>
    private static bool IsLocal(string[] words) => words is ["recover" or "certificates", ..] or ["backup", "verify", ..];

    /// <summary>Whether a command changes nothing, and shows what nodes learn in the background: the comparison of replicas, the last
    /// scrub and backup, problems, and decisions.</summary>
    private static bool ShowsMoment(string[] words) => words is ["status", ..] or ["register", "acceptors", ..];

    private static async Task<List<string>> AnswersAsync(
        string list,
        string[] commands,
        Func<string[], Task<(int ExitCode, JsonElement Json)>> run
    )
    {
        using var directory = new TempDirectory();
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "text"), "Dear reader");
        Directory.CreateDirectory(Path.Combine(directory.Path, "folder"));
        var (down, lines) = ($"127.0.0.1:{FreePorts.Consecutive(3)}", new List<string>());
        foreach (var (index, command) in commands.Index())
        {
            var name = commands[..index].Contains(command) ? $"{command}, again" : command;
            string[] words = [.. command.Split(' ').Select(word => word.Replace("DOWN", down).Replace("DIR", directory.Path))];
            List<string> answer = [],
                missing = [];
            await Eventually.IsAsync(
                () => $"one answer has\n{string.Join('\n', missing)}",
                async () =>
                {
                    var (exitCode, json) = await run(words);
                    answer = [.. AnswerText.Of(name, exitCode, json)];
                    return !ShowsMoment(words) || (missing = Released.Missing(list, answer, $"{name}: ")) is [];
                }
            );
            lines.AddRange(answer);
        }
        // Whether a member is null depends on the moment.
        return lines.FindAll(line => !line.EndsWith(": Null", StringComparison.Ordinal));
    }

    private static async Task<List<string>> StatusesAsync(HttpClient http, string url, IEnumerable<string> requests)
    {
        var lines = new List<string>();
        foreach (var request in requests)
        {
            using var message = BadRequests.Read(url, request);
            (message.Version, message.VersionPolicy) = (http.DefaultRequestVersion, http.DefaultVersionPolicy);
            using var answer = await http.SendAsync(message);
            var problem =
                answer.Content.Headers.ContentType?.MediaType == "application/problem+json"
                    ? $" {JsonSerializer.Deserialize<JsonElement>(await answer.Content.ReadAsStringAsync()).GetProperty("type")}"
                    : "";
            lines.Add($"{request}: {(int)answer.StatusCode}{problem}");
        }
        return lines;
    }
}
