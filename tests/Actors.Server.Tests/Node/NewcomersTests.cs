using Actors.Server.Node;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class NewcomersTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_nodes_report_a_waiting_node_until_it_is_added()
    {
        await using var nodes = await BareNodes.StartAsync(3);
        var (n1, name) = (nodes["n1"], nodes.Extend());
        var joining = nodes.StartAsync(name, options => options.Join = true);
        await Eventually.IsAsync("n1 names the command", async () =>
            await n1.Newcomers.FindProblemsAsync(Token) is [{ Kind: "node-joining", Subject: "n4" } found]
            && found.Remedy.Contains($"actors add n4={nodes.AddressOf(name)}", StringComparison.Ordinal)
        );

        await Eventually.IsAsync(() => nodes[name].WaitsBecause is not null);
        var offered = await Pasted.ArgumentsAsync(nodes[name].WaitsBecause!, "actors add");
        Assert.Equal(["add", $"n4={nodes.AddressOf(name)}", "--node", $"{nodes.AddressOf("n1")}"], offered);

        await ChangeSteps.UntilAcceptedAsync(() => n1.Changes.AddAsync(name, $"{nodes.AddressOf(name)}"));
        await joining;
        Assert.Empty(await n1.Newcomers.FindProblemsAsync(Token));
    }

    [Theory, InlineData("db-3:7100"), InlineData("[::1]:7100")]
    public async Task The_command_that_adds_a_node_can_be_pasted(string address)
    {
        var newcomers = new Newcomers(_ => false, new FakeTimeProvider());
        newcomers.Note("N_4.a-b", address);
        var remedy = Assert.Single(await newcomers.FindProblemsAsync(Token)).Remedy;
        Assert.Equal(["add", $"N_4.a-b={address}"], await Pasted.ArgumentsAsync(remedy, "actors "));
    }

    [Fact]
    public async Task A_long_wait_is_a_problem_until_the_node_stops_asking()
    {
        var time = new FakeTimeProvider();
        var newcomers = new Newcomers(_ => false, time);
        newcomers.Note("no name", "db-4:7100");
        newcomers.Note("n5", "no address");
        for (var began = time.GetUtcNow(); time.GetUtcNow() - began < Newcomers.LateAfter; time.Advance(TimeSpan.FromSeconds(10)))
        {
            newcomers.Note("n4", "db-3:7100");
            Assert.Equal("node-joining", Assert.Single(await newcomers.FindProblemsAsync(Token)).Kind);
        }
        Assert.Equal("node-not-added", Assert.Single(await newcomers.FindProblemsAsync(Token)).Kind);

        time.Advance(Newcomers.GoneAfter);
        Assert.Empty(await newcomers.FindProblemsAsync(Token));
    }
}
