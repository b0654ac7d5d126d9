using System.Globalization;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Tests.Worlds;

/// <summary>Worlds in which a read gets a slot from one acceptor, and digests from the others.</summary>
public class DigestWorldTests
{
    private static readonly int s_worlds = int.Parse(
        Environment.GetEnvironmentVariable("DIGEST_WORLDS") ?? "25",
        CultureInfo.InvariantCulture
    );

    [Theory]
    [InlineData(3, 0, false)]
    [InlineData(3, 2, true)]
    [InlineData(5, 0, false)]
    [InlineData(5, 0, true)]
    public void No_guarantee_is_violated(int acceptors, int moreNodes, bool changes)
    {
        var digests = new Digests();
        for (var seed = 1L; seed <= s_worlds; seed++)
        {
            var plan = new WorldPlan(seed);
            plan.SetAcceptors(acceptors, moreNodes);
            plan.HaveDigests();
            if (changes)
                (plan.Replacements, plan.Moves) = ((int)(seed % 2), 8);
            var world = new World(plan, digests).Run();
            Assert.True(world.Violations.Count == 0, $"seed {seed}: {world.Violations.FirstOrDefault()}");
        }
        Assert.True(digests.OfVotes > s_worlds && digests.OfDecisions > 0, $"{digests.OfVotes}, {digests.OfDecisions}");
    }

    private sealed class Digests : Boundary
    {
        public int OfVotes { get; private set; }

        public int OfDecisions { get; private set; }

        public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply)
        {
            OfVotes += reply is Report { Accepted: { } pair } && ValueDigest.Is(pair.Proposal) ? 1 : 0;
            OfDecisions += reply is Chosen chosen && ValueDigest.Is(chosen.Proposal) ? 1 : 0;
            return reply;
        }
    }
}
