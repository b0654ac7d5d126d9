using Actors.Simulation.Sabotages;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests;

public class SabotageTests
{
    /// <summary>The mistakes that few worlds catch, with one that does. After a change of the rules it may be another: then all worlds are
    /// searched.</summary>
    private static readonly Dictionary<(string Name, int Acceptors), long> Rare = new()
    {
        [("accept-any-store", 3)] = 189,
        [("accept-any-store", 5)] = 127,
        [("any-digest-fits", 3)] = 76,
        [("any-digest-fits", 5)] = 152,
        [("back-up-against-owner", 3)] = 397,
        [("back-up-against-owner", 5)] = 397,
        [("ballot-below-owner", 3)] = 55,
        [("ballot-below-owner", 5)] = 55,
        [("cap-follows-zones", 3)] = 37,
        [("cap-follows-zones", 5)] = 32,
        [("clean-up-unsettled", 5)] = 45,
        [("closed-needs-no-seal", 3)] = 953,
        [("closed-needs-no-seal", 5)] = 1122,
        [("count-inherited-pairs", 5)] = 67,
        [("count-old-votes", 3)] = 1911,
        [("count-old-votes", 5)] = 6609,
        [("cut-before-purge", 3)] = 92,
        [("cut-before-purge", 5)] = 92,
        [("delete-before-floor", 3)] = 124,
        [("delete-before-floor", 5)] = 230,
        [("forget-floor", 3)] = 55,
        [("forget-floor", 5)] = 101,
        [("forget-open-registers", 3)] = 32,
        [("forget-open-registers", 5)] = 12,
        [("forget-stop", 3)] = 1021,
        [("forget-stop", 5)] = 361,
        [("forget-votes", 3)] = 236,
        [("forget-votes", 5)] = 459,
        [("forgotten-is-lost", 3)] = 204,
        [("forgotten-is-lost", 5)] = 53,
        [("ignore-closed", 5)] = 27,
        [("ignore-lost-notes", 3)] = 122,
        [("ignore-lost-notes", 5)] = 20,
        [("inherit-against-owner", 3)] = 520,
        [("inherit-against-owner", 5)] = 520,
        [("inherit-from-empty-store", 3)] = 13,
        [("inherit-from-empty-store", 5)] = 5,
        [("inherit-from-minority", 5)] = 90,
        [("inherit-no-floors", 3)] = 101,
        [("inherit-past-gap", 3)] = 421,
        [("inherit-past-gap", 5)] = 235,
        [("inherit-state-without-floor", 5)] = 134,
        [("inherit-two-lives", 3)] = 27,
        [("inherit-two-lives", 5)] = 201,
        [("join-sent-reads", 3)] = 470,
        [("join-sent-reads", 5)] = 76,
        [("keep-boot", 3)] = 1092,
        [("keep-boot", 5)] = 1199,
        [("keep-displaced-vote", 3)] = 30,
        [("keep-displaced-vote", 5)] = 31,
        [("keep-own-marks", 3)] = 197,
        [("keep-own-marks", 5)] = 333,
        [("keep-stale-registers", 3)] = 56,
        [("label-without-heirs", 5)] = 7,
        [("last-slot-without-floor", 5)] = 380,
        [("leave-at-once", 3)] = 67,
        [("leave-at-once", 5)] = 61,
        [("match-replies-by-round", 3)] = 65,
        [("match-replies-by-round", 5)] = 278,
        [("note-after-batch", 3)] = 15,
        [("note-after-batch", 5)] = 173,
        [("outrun-the-base", 3)] = 9,
        [("outrun-the-base", 5)] = 29,
        [("owner-among-five", 3)] = 142,
        [("owner-among-five", 5)] = 142,
        [("owner-over-fast", 3)] = 230,
        [("owner-over-fast", 5)] = 230,
        [("purge-without-note", 5)] = 10,
        [("queue-is-no-quorum", 3)] = 211,
        [("queue-is-no-quorum", 5)] = 211,
        [("raise-round-before-accept", 3)] = 76,
        [("read-where-noted", 3)] = 11,
        [("read-where-noted", 5)] = 15,
        [("recover-against-owner", 3)] = 100,
        [("recover-against-owner", 5)] = 100,
        [("recover-past-hole", 3)] = 918,
        [("revote-after-promise", 3)] = 412,
        [("revote-after-promise", 5)] = 152,
        [("source-without-cursor", 3)] = 19,
        [("source-without-cursor", 5)] = 15,
        [("start-as-if-alone", 3)] = 203,
        [("start-as-if-alone", 5)] = 632,
        [("take-lowest-ballot", 3)] = 53,
        [("trim-without-note", 3)] = 50,
        [("trim-without-note", 5)] = 70,
        [("unbounded-batches", 3)] = 149,
        [("unbounded-batches", 5)] = 60,
        [("vote-before-bound", 3)] = 1999,
        [("vote-before-bound", 5)] = 1296,
    };

    public static MatrixTheoryData<string, int> All => new(Sabotage.All.Select(sabotage => sabotage.Name), [3, 5]);

    /// <summary>What <c>sabotage all</c> demands, without its search.</summary>
    [Theory]
    [MemberData(nameof(All))]
    public void It_is_caught(string name, int acceptors)
    {
        var sabotage = Sabotage.Find(name)!;
        if (Rare.TryGetValue((name, acceptors), out var known) && SabotageTrial.Run(sabotage, known, acceptors) is not null)
            return;
        var caught = SabotageTrial.Run(sabotage, acceptors, worldsMax: 10_000);
        Assert.True(caught is not null, $"{name} was not caught with {acceptors} acceptors.");
        if (caught.Value.Seed > 50)
            TestContext.Current.AddWarning(
                $"World {caught.Value.Seed} is the first that catches {name} with {acceptors} acceptors. Note it here, to be tried first."
            );
    }

    [Fact]
    public void A_failing_world_is_made_smaller()
    {
        var changes = PlanChanges.None with { Acceptors = 3 };
        var sabotage = Sabotage.Find("raise-round-before-accept")!;
        var seed = SabotageTrial.Run(sabotage, 3, 5000)!.Value.Seed;
        var whole = SabotageTrial.MakeWorld(sabotage, seed, 3, harm: false, traced: true).Run();
        var (shortest, shrunk) = new Shrinker(seed, sabotage.Make, worldsMax: 300).Shrink(changes);
        Assert.True(shortest.Trace!.Count < whole.Trace!.Count, $"{whole.Trace.Count} lines became {shortest.Trace.Count}");
        Assert.Equal(shortest.Trace.ToString(), new World(shrunk.Apply(seed), sabotage.Make(), traced: true).Run().Trace!.ToString());
    }

    [Fact]
    public void An_honest_boundary_is_not_caught()
    {
        var honest = new Sabotage("none", "no mistake", () => new Boundary());
        Assert.Null(SabotageTrial.Run(honest, 3, 200));
        Assert.Null(SabotageTrial.Run(honest, 5, 200));
    }
}
