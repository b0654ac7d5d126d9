using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Census;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Servers that are upgraded while their application is stopped.</summary>
public sealed class ApplicationWaitTests
{
    private const int Earlier = FormatRange.V16,
        Later = Earlier + 1;

    private static readonly SiloId Web = new("web", "127.0.0.1:1@1");

    private static readonly SiloDeclaration Application = new(
        "0.9",
        Earlier,
        "default",
        new Dictionary<string, string> { ["cart"] = "" },
        [Feature.Of(FeatureKinds.Storage, "Default")]
    );

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_format_waits_for_an_operator_or_the_application()
    {
        await using var nodes = new NodeSet(1);
        await nodes.StartAsync(_ => Server(nodes, Earlier));
        await nodes
            .Services("n1")
            .GetRequiredService<RosterStore>()
            .ChangeAsync(roster => Task.FromResult(roster.With(Web, Application)), Token);
        await nodes.StopAsync();

        await nodes.StartAsync("n1", Server(nodes, Later));

        var (cluster, status) = (nodes.Services("n1").GetRequiredService<IClusterOperator>(), default(ClusterStatus)!);
        await Eventually.IsAsync("the node has decided", async () =>
            (status = await cluster.GetStatusAsync(Token)) is { Format: Later } or { AwaitsApplicationUntil: not null }
        );
        await nodes.Services("n1").GetRequiredService<MembershipHost>().TakesNoStepAsync();
        Assert.Equal(Earlier, status.Format);
        Assert.Contains("the stopped application. The wait", status.Next, StringComparison.Ordinal);

        await nodes.StartGuestAsync("web");
        await Eventually.IsAsync("the format waits for the guest instead", async () =>
            await cluster.GetStatusAsync(Token) is { Format: Earlier, AwaitsApplicationUntil: null, EarlierGuests: ["web"] }
        );
        await nodes.StopAsync("web");
        await cluster.BeginFormatAsync(false, Token);
        await Eventually.IsAsync("the format begins", async () =>
            await cluster.GetStatusAsync(Token) is { Format: Later, AwaitsApplicationUntil: null }
        );
    }

    [Fact]
    public async Task The_wait_is_bounded_and_begins_again_with_each_stop()
    {
        var time = new FakeTimeProvider();
        var wait = new ApplicationWait(_ => Task.FromResult<Roster?>(Roster.Empty.With(Web, Application)), time);
        Assert.True(await wait.HoldsAsync(["n1"], Later, Token));
        time.Advance(ApplicationWait.Max);
        Assert.False(await wait.HoldsAsync(["n1"], Later, Token));
        wait.Reset();
        Assert.True(await wait.HoldsAsync(["n1"], Later, Token));
    }

    [Fact]
    public void Only_an_application_on_guests_that_may_be_earlier_is_awaited()
    {
        var left = Roster.Empty.With(Web, Application).Without(_ => true);
        Assert.True(left.HadEarlierApplication(["n1"], Later));
        Assert.False(Roster.Empty.HadEarlierApplication(["n1"], Later));
        Assert.False(left.With(Web, Application with { Format = Later }).HadEarlierApplication(["n1"], Later));
        Assert.False(left.With(Web with { Name = "n1" }, Application).HadEarlierApplication(["n1"], Later));
    }

    private static IHost Server(NodeSet nodes, int format)
    {
        var host = NodeSet.Build(builder =>
            builder.UseOrleans(silo =>
                silo.UseWriteOnce(o =>
                    {
                        nodes.Fill(o, "n1");
                        o.Acceptors = 1;
                    })
                    .Services.PostConfigure<GrainTypeOptions>(o => o.Classes.RemoveWhere(type => type.Assembly == typeof(Shop).Assembly))
            )
        );
        var node = host.Services.GetRequiredService<MembershipHost>();
        (node.Formats, node.Clients.SilenceMax) = (new(Earlier, format), TimeSpan.Zero);
        return host;
    }
}
