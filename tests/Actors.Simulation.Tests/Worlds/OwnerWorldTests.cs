using System.Globalization;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds in which writers own slots, with the faults and changes of their seeds, and with many changes.</summary>
public class OwnerWorldTests
{
    private static readonly int s_worlds = int.Parse(
        Environment.GetEnvironmentVariable("OWNER_WORLDS") ?? "20",
        CultureInfo.InvariantCulture
    );

    [Theory]
    [InlineData(3, 0, false, true)]
    [InlineData(3, 2, false, true)]
    // Among five nodes, three acceptors become five, and three again.
    [InlineData(3, 2, true, true)]
    [InlineData(5, 0, true, true)]
    [InlineData(1, 0, false, false)]
    public void No_guarantee_is_violated_and_backups_have_all_decisions(int acceptors, int moreNodes, bool changes, bool hasOwners)
    {
        var owners = new Owners();
        for (var seed = 1L; seed <= s_worlds; seed++)
        {
            var plan = new WorldPlan(seed) { Activations = seed % 2 == 0 ? 12 : 0 };
            plan.SetAcceptors(acceptors, moreNodes);
            plan.HaveWriters();
            if (changes)
                (plan.Replacements, plan.Moves) = ((int)(seed % 2), 8);
            var world = new World(plan, owners).Run();
            Assert.True(world.Violations.Count == 0, $"seed {seed}: {world.Violations.FirstOrDefault()}");
        }
        Assert.Equal(hasOwners, owners.HaveSent);
    }

    private sealed class Owners : Boundary
    {
        public bool HaveSent { get; private set; }

        public override RegisterMessage OnSend(string node, RegisterMessage message)
        {
            HaveSent |= message.Message is Accept accept && accept.Ballot == Ballot.Owner;
            return message;
        }
    }
}
