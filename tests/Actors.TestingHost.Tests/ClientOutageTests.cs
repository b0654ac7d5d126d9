using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;
using Orleans.TestingHost;

namespace Actors.Testing.Tests;

public sealed class ClientOutageTests
{
    private static readonly Proposal Shipped = new(ProposalId.New(), new RegisterValue("shipped"u8.ToArray(), "text/plain"));

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_client_that_was_told_of_no_active_silo_can_call_before_its_next_refresh()
    {
        var answer = new AnswerOfLastSilo();
        await using var cluster = new InProcessTestClusterBuilder(1)
            .UseWriteOnceInMemory()
            .ConfigureClient(client => client.AddOutgoingGrainCallFilter(answer))
            .Build();
        await cluster.DeployAsync(Token);
        var client = cluster.Client.ServiceProvider;
        var manifests = client.GetRequiredService<IClusterManifestProvider>();

        answer.Begin();
        await manifests.Updates.FirstAsync(manifest => manifest.Silos.Keys.All(address => address.IsClient), Token);

        await Eventually.IsAsync("a register is decided", async () =>
            (await client.GetRequiredService<IRegisters>().ProposeAsync(new("order"), Shipped, Token)).Proposal?.Id == Shipped.Id
        );
        Assert.Equal(1, await cluster.Client.GetGrain<ITally>("tally").AddAsync(1));
    }

    /// <summary>The manifest that the last silo gives between the end of its membership and the end of its gateway.</summary>
    private sealed class AnswerOfLastSilo : IOutgoingGrainCallFilter
    {
        private volatile bool _hasBegun;

        public void Begin() => _hasBegun = true;

        public async Task Invoke(IOutgoingGrainCallContext context)
        {
            await context.Invoke();
            if (_hasBegun && context.MethodName == "GetClusterManifestUpdate")
                context.Result = new ClusterManifestUpdate(new MajorMinorVersion(int.MaxValue, 0), [], includesAllActiveServers: true);
        }
    }
}
