using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

public sealed class FormatHoldTests
{
    private const int First = FormatRange.V16,
        Later = First + 1;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_hold_from_before_an_upgrade_outlasts_it_and_ends_with_its_format()
    {
        await using var nodes = await StartAsync();
        Assert.Null(await nodes["n1"].Hold.HoldAsync(Token));
        Assert.Null(await nodes["n2"].Hold.HoldAsync(Token));
        await nodes.StopAllAsync();
        nodes.Formats = new(First, Later);
        await nodes.StartAllAsync();

        await nodes["n2"].TakesNoStepAsync();
        Assert.Equal(new FormatOrder(IsHeld: true), await nodes["n3"].Hold.ReadAsync(First, Token));
        Assert.All(nodes.Names, name => Assert.Equal(First, nodes[name].Configuration.Format));
        Assert.Null(await nodes["n3"].Hold.BeginAsync(despiteClients: true, Token));

        await Eventually.IsAsync("the format begins", () => Task.FromResult(nodes["n1"].Configuration.Format == Later));
        Assert.Null(await nodes["n1"].Hold.BeginAsync(despiteClients: true, Token));
        Assert.Equal(new FormatOrder(), await nodes["n1"].Hold.ReadAsync(Later, Token));
    }

    [Fact]
    public async Task A_node_that_has_decided_before_a_hold_does_not_begin_the_format_after_it()
    {
        await using var nodes = await StartAsync();
        var (present, slow) = (nodes["n1"].Configuration, nodes["n1"].Hold);
        var order = await slow.ReadAsync(First, Token);
        Assert.Null(await nodes["n2"].Hold.HoldAsync(Token));
        Assert.False(await slow.TryLeaveAsync(present, order, Token));

        Assert.Null(await nodes["n2"].Hold.BeginAsync(despiteClients: false, Token));
        Assert.True(await slow.TryLeaveAsync(present, order, Token));
        Assert.Null(await nodes["n2"].Hold.HoldAsync(Token));

        var late = present.In(Later);
        var decided = await nodes["n2"].Paxos.Identity.ProposeAsync(NodeKeys.Configuration(late.Epoch), late.Proposal, Token);
        Assert.Equal(First, ClusterConfiguration.Decode(decided.Value).Format);
    }

    [Fact]
    public async Task A_hold_that_loses_against_the_format_is_refused()
    {
        var race = new Lazy<Task>(Task.CompletedTask);
        await using var nodes = new BareNodes { Formats = new(First, First) };
        nodes.WrapTransport = way => new Detour(way, (_, request) =>
            request.From == "n2" && request.Messages.Any(each => each.Key.Value.StartsWith(KeySpace.Format, StringComparison.Ordinal))
                ? race.Value
                : Task.CompletedTask
        );
        await nodes.StartAllAsync();
        // The nodes take no step by themselves: they have seen no later format, and wait for another configuration.
        race = new(async () =>
        {
            var present = nodes["n1"].Configuration;
            Assert.True(await nodes["n1"].Hold.TryLeaveAsync(present, new FormatOrder(), Token));
            foreach (var name in nodes.Names)
                nodes[name].Formats = new(First, Later);
            await nodes["n1"].DecideAsync(present.In(Later));
        });

        Assert.Equal($"The format can no longer be held: format {Later} has just begun.", await nodes["n2"].Hold.HoldAsync(Token));
    }

    private static async Task<BareNodes> StartAsync()
    {
        var nodes = new BareNodes { Formats = new(First, First) };
        await nodes.StartAllAsync();
        return nodes;
    }
}
