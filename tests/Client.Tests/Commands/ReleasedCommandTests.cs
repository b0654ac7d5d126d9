using Actors.Client.Cluster;

namespace Actors.Client.Tests;

/// <summary>Scripts of a release go on with this build.</summary>
public sealed class ReleasedCommandTests
{
    private static readonly string[] Commands =
    [
        "register set leader n1",
        "register set leader n2",
        "register get leader",
        "register get nothing",
        "order place --id 17 --customer anna --item tea:2",
        "order show 17",
        "order show 18",
        "order ship 17",
        "order cancel 17",
        "order history",
        "kv set limits 5",
        "kv get limits",
        "kv get nothing",
        "kv set limits 6 --if-version 7",
        "kv delete limits",
        "lock acquire job --owner anna --lease 600",
        "lock acquire job --owner bert --lease 600",
        "lock show job",
        "lock renew job --token 1",
        "lock release job --token 1",
        "lock show job",
        "user add Zoe",
        "user list",
        "user remove Zoe",
        "user-of-the-day",
        "nonsense",
        "register set leader",
        "register set orders/17 a",
        "register set leader n1 --proposal 7",
        "register get leader --wait -1",
        "register get leader --timeout soon",
        "register get leader --cluster nowhere",
        "register get leader --tls-ca missing",
        "order place --id 17 --customer bert --item tea:1",
        "order place --id 19 --customer anna --item tea:0",
        "order place --id 19",
        "order ship 18",
        "order history --from -1",
        "kv set limits 6 --if-absent --if-version 7",
        "kv set limits 6 --expires-after 0",
        "kv delete limits --if-version 7",
        "kv import missing",
        "kv list",
        "lock acquire job --owner anna --lease 0",
        "lock renew job --token 7",
        "lock release job --token 7",
        "user remove Nina",
        "user-of-the-day --date soon",
        "user-of-the-day --date 9999-01-01",
        "race --keys 0",
        "torture --seconds 0",
    ];

    [Fact]
    public void Commands_stay()
    {
        var app = new App(new CommandLine().Connector, Terminal.System, TimeProvider.System);
        Released.Require("client-commands.txt", CommandLineText.Of(app.Root(new GlobalOptions(ClusterAddress.Default, key: null))));
    }

    [Fact]
    public async Task Exit_codes_and_answers_in_json_stay()
    {
        var (client, lines) = (new CommandLine(), new List<string>());
        foreach (var command in Commands)
        {
            var (exitCode, json) = await client.RunJsonAsync(command.Split(' '));
            lines.AddRange(AnswerText.Of(command, exitCode, json));
        }
        Released.Require("client-answers.txt", lines);
    }
}
