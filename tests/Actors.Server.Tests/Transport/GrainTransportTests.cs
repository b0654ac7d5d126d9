using Actors.Protocol.Node;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

public sealed class GrainTransportTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_failure_of_a_call_to_a_dead_node_has_no_text_of_Orleans()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => nodes.Fill(options, node)));
        var n1 = nodes.Services("n1");
        var (grains, layout) = (n1.GetRequiredService<IGrainFactory>(), n1.GetRequiredService<RegisterHost>().Node.Layout);
        var transport = new GrainTransport(grains, n1.GetRequiredService<LiveNodes>(), () => layout, TimeProvider.System);
        await nodes.KillAsync("n3");

        var failure = await Assert.ThrowsAnyAsync<OrleansException>(() =>
            transport.SendAsync(
                "n3",
                new AcceptorRequest("n1", default, []) { Epoch = layout.Epoch },
                TestContext.Current.CancellationToken
            )
        );

        // The membership may have noticed the death by now.
        Assert.DoesNotMatch(@"Exception|S127\.", failure.Message);
    }
}
