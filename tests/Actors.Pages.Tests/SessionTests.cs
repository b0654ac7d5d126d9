using Actors.Explorer.Steps;
using Actors.Explorer.Worlds;
using Actors.Pages.Explore;

namespace Actors.Pages.Tests;

/// <summary>What "Play" and "Shuffle" make of a world.</summary>
public sealed class SessionTests
{
    public static TheoryData<int, string> Holding =>
        [
            .. from step in Ladder.Steps
            from scenario in step.Scenarios
            where scenario.Report.Breaking is null
            select (step.Number, scenario.Key),
        ];

    [Theory]
    [MemberData(nameof(Holding))]
    public void A_world_that_holds_is_played_to_a_decision(int step, string key)
    {
        var scenario = Ladder.Find(step)!.Find(key);
        var session = new Session(scenario, []);
        for (var seed = 1; seed <= 50; seed++)
        {
            session.Shuffle(seed);
            while (session.CanStep)
                session.Step();
            Assert.True(scenario.Judge(session.Run.Now).Kind == VerdictKind.Fine, $"Seed {seed} ends undecided: {session.Link}");
        }
    }
}
