using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>Two activations of one grain on two silos.</summary>
public sealed class FencedGrainTests
{
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(null)]
    [InlineData("old")]
    public async Task The_older_activation_cannot_write_and_has_the_smaller_token(string? movesFrom)
    {
        await using var cluster = await TestClusters.DeployAsync(silo =>
            silo.AddMemoryGrainStorage("old").AddWriteOnceGrainStorage("registers", o => o.MoveFrom = movesFrom)
        );
        var (older, newer) = (GrainOn("n1"), GrainOn("n2"));
        var (sum, token) = await older.AddAsync(1);
        Assert.Equal((1, true), (sum, await older.IsCurrentAsync()));
        Assert.True(await newer.IsCurrentAsync());
        Assert.False(await older.IsCurrentAsync());
        await Assert.ThrowsAsync<InconsistentStateException>(() => older.AddAsync(1));
        var next = await newer.AddAsync(2);
        Assert.Equal(3, next.Sum);
        Assert.True(next.Token > token, $"{next.Token} came after {token}.");

        IFencedGrain GrainOn(string node) => cluster.Grains(node).GetGrain<IFencedGrain>("one");
    }
}
