using Actors.Operations;
using Actors.Protocol.Feeds;
using Actors.Server.Feeds;

namespace Actors.Server.Tests;

public sealed class TargetClaimTests
{
    private const long Version = 1_000_000,
        Later = 2 * Version;

    private static readonly TargetClaim Stranger = new(new("other", []), null, FeedRecord.Empty, HasWritten: false, AdoptsTarget: false),
        Production =
            Stranger with
            {
                Timeline = new Timeline("shop", []),
                Record = new(FeedPlace.Of(new(null, null, ""), 1), [], Reserved: Version + FeedRun.VersionsReserved, Delivered: Version),
            },
        Restored = Production with { Timeline = new("shop", [1]) };

    [Fact]
    public void A_target_without_an_owner_belongs_to_the_feed_whose_version_it_has()
    {
        Assert.False(Production.Decide(new(Version + 7, null)).IsTakeover);
        Assert.True(Restored.Decide(new(1, null)).IsTakeover);
        Refuses(Stranger with { Kind = DisposableCluster.Memory }, new(Version, null));
        Assert.All([1, Later], version => Refuses(Production, new(version, null)));
    }

    [Fact]
    public void A_restore_takes_over_once_and_a_stranger_never()
    {
        Refuses(Stranger, MarkOf(Production));
        Refuses(Restored, MarkOf(Stranger));
        Refuses(Production, MarkOf(Restored));
        Assert.True(Restored.Decide(new(Version, MarkOf(Production).Owner)).IsTakeover);
        var settled = Restored with { Record = Restored.Record with { Timeline = Restored.Timeline.Id } };
        Refuses(settled, MarkOf(Production));
        Assert.True(settled.Decide(new(1, MarkOf(Production).Owner)).IsTakeover);
    }

    [Fact]
    public void A_target_that_is_ahead_of_the_backup_waits_for_an_operator()
    {
        var (second, beforeTheFeed) = (Restored with { Timeline = new("shop", [2]) }, Restored with { Record = FeedRecord.Empty });
        (TargetClaim, TargetMark)[] cases =
        [
            (Restored, MarkOf(Production)),
            (Restored, new(Version + 1, MarkOf(Production).Owner)),
            (Restored, new(Version + 1, null)),
            (Restored, new(Later, null)),
            (second, MarkOf(Restored)),
            (beforeTheFeed, MarkOf(Production)),
        ];
        foreach (var (claim, mark) in cases)
        {
            Assert.Contains("ahead of the backup", Assert.Throws<ForeignTargetException>(() => claim.Decide(mark)).Message);
            Assert.True((claim with { Record = claim.Record with { Adopts = true } }).Decide(mark).IsTakeover);
        }
        Assert.False(Restored.Decide(MarkOf(Restored)).IsTakeover);
    }

    [Fact]
    public void A_local_silo_takes_only_what_disposable_clusters_have_written()
    {
        var (before, reset) = (Production with { Kind = "local:a" }, Stranger with { Kind = "local:a" });
        Assert.True(reset.Decide(MarkOf(before)).IsTakeover);
        Refuses(reset with { HasWritten = true }, MarkOf(before));
        Refuses(reset with { Kind = "local:b" }, MarkOf(before));
        Refuses(reset, MarkOf(Production));
        Refuses(before, new(Later, (reset with { AdoptsTarget = true }).Decide(MarkOf(Production)).Owner));
    }

    private static TargetMark MarkOf(TargetClaim writer) => new(Later, writer.Decide(new(0, null)).Owner);

    private static void Refuses(TargetClaim claim, TargetMark mark) => Assert.Throws<ForeignTargetException>(() => claim.Decide(mark));
}
