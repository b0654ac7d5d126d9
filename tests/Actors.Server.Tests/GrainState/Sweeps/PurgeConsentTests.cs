using Actors.GrainState.Versions;
using Actors.Server.Census;
using Actors.Server.Sweeps;

namespace Actors.Server.Tests;

[Collection<OnSweptCluster>]
public sealed class PurgeConsentTests(SweptCluster cluster)
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    /// <summary>Otherwise a silo that brings <c>MoveFrom</c> back would be admitted, and move cleared states in again.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_purge_in_a_storage_that_has_once_moved_is_noted_on_the_roster()
    {
        var store = cluster.Get<RosterStore>();
        await store.ChangeAsync(roster => Task.FromResult(roster with { Moves = [new("moved", "old", [])] }), End);
        var log = GrainLogNames.Of(new GrainStateId(GrainId.Create("visit", "ada"), "state", "moved"));

        var (allowed, _) = await cluster.Get<PurgeConsent>().AskAsync(cluster.Get<GrainLogs>(), [log], End);

        Assert.Equal([log], allowed);
        Assert.NotEmpty(Assert.Single((await store.ChangeAsync(Task.FromResult, End)).Moves).Purged);
    }
}
