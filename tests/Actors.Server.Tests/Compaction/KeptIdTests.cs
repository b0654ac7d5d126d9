using Actors.Server.Clustering;
using Actors.Server.Sweeps;

namespace Actors.Server.Tests;

/// <summary>An application finishes an erasure by itself.</summary>
public sealed class KeptIdTests(Shop shop) : IClassFixture<Shop>
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Explicit = true)]
    public async Task A_node_and_a_guest_compact_and_name_the_ids_of_fenced_and_moved_grains()
    {
        var states = shop.Get<IGrainStates>("guest");
        GrainStateId[] cleared =
        [
            new(GrainId.Parse("trolley/fenced"), "wishes"),
            new(GrainId.Parse("invoice/moved"), "state", "invoices"),
            new(GrainId.Parse("shopper/plain"), "wishes"),
        ];
        foreach (var id in cleared)
            await states.ClearAsync(id, await states.WriteAsync(id, new Wishes(), etag: null, End), End);
        await shop.Get<IGrainFactory>().GetGrain<ITrolleyGrain>("fenced").GetAsync();
        await shop.Get<IGrainFactory>().GetGrain<ITrolleyGrain>("alive").GetAsync();
        await states.WriteAsync(new(GrainId.Parse("trolley/alive"), "wishes"), new Wishes(), etag: null, End);
        foreach (var node in shop.Nodes.Nodes.Keys)
            shop.Get<Sweeper>(node).Grace = TimeSpan.FromMilliseconds(500);

        foreach (var silo in (string[])["n2", "guest"])
        {
            var summary = await shop.Get<IClusterOperator>(silo).CompactAsync(cancellationToken: End);
            Assert.Null(summary.Problem);
            Assert.Equal(["invoice/moved", "trolley/fenced"], summary.KeptIds);
        }
    }
}
