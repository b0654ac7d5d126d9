using System.Text;
using Actors.Pages.Tracing;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Pages.Tests.Tracing;

/// <summary>The messages of real silos, seen from any of them.</summary>
public sealed class RoundWatchTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    [Fact]
    public async Task One_node_shows_what_all_of_them_send_and_hold()
    {
        // A node that is suspected would be told nothing.
        await using var cluster = await SiloCluster.StartAsync(
            configure: options => options.Proposer.SuspectAfter = options.MessageTimeout = TimeSpan.FromSeconds(10),
            silo: silo => silo.AddRounds()
        );
        var proposal = Proposal("ship");
        // A proposer leaves out the fast round while a node is slow, or has not answered since it refused during its start.
        RoundStory story = null!;
        await Eventually.IsAsync("n2 tries the fast round", async () => IsFast(story = await WatchProposalAsync(cluster, proposal)));
        Assert.Equal("n2", Assert.Single(story.Moments, moment => moment.Event.Step == RoundStep.Asked).Event.Node);
        Assert.Equal(OutcomeKind.Decided, Assert.Single(story.Moments, moment => moment.Event.Step == RoundStep.Told).Event.Outcome);
        foreach (var kind in new[] { RoundMessageKind.FastAccept, RoundMessageKind.Learn })
        {
            var arrows = story.Moments.Where(moment => moment.Event.Step == RoundStep.Sent && moment.Event.Message!.Kind == kind).ToList();
            Assert.Equal(["n1", "n2", "n3"], arrows.Select(arrow => arrow.Event.Message!.Acceptor).Distinct().Order());
            Assert.All(arrows, arrow => Assert.Equal("n2", arrow.Event.Message!.Proposer));
            Assert.Contains(arrows, arrow => arrow.ReceivedAt > story.Moments.ToList().IndexOf(arrow));
        }
        var accept = story.Moments.First(moment => moment.Event.Message?.Kind == RoundMessageKind.FastAccept).Event.Message!;
        Assert.Equal(new RoundValue(proposal.Id.Value, "ship"), accept.Value);
        Assert.True(accept.IsFast);
    }

    [Fact]
    public async Task A_node_that_stops_is_said_to_be_silent_and_tells_again_when_it_is_back()
    {
        await using var cluster = await SiloCluster.StartAsync(silo: silo => silo.AddRounds());
        using var limit = new CancellationTokenSource(Limit);
        var (story, stopped, started) = (new RoundStory(), false, false);
        await foreach (var batch in cluster.Services("n1").GetRequiredService<IRoundWatch>().WatchAsync(Key, limit.Token))
        {
            story.Add(batch);
            if (!stopped && story.Holds.Count == 3)
            {
                stopped = true;
                await cluster.StopAsync("n3");
            }
            if (stopped && !started && story.Silent.ContainsKey("n3"))
            {
                started = true;
                Assert.DoesNotContain("n3", story.Holds.Keys);
                await cluster.StartAsync("n3");
            }
            if (started && story.Holds.Count == 3)
                break;
        }
        Assert.Empty(story.Silent);
    }

    [Fact]
    public void Large_or_binary_values_are_shown_by_their_hash()
    {
        Assert.Equal("ship", RoundValue.Of(Proposal("ship")).Text);
        Assert.Equal("100 bytes 28165978", RoundValue.Of(Proposal(new string('a', 100))).Text);
        Assert.StartsWith(
            "1 bytes ",
            RoundValue.Of(new Proposal(ProposalId.New(), new RegisterValue(new byte[] { 0xff }, ""))).Text,
            StringComparison.Ordinal
        );
    }

    /// <summary>What n1 shows of a proposal through n2 for a new register: all of it, if it begins with the fast round.</summary>
    private static async Task<RoundStory> WatchProposalAsync(SiloCluster cluster, Proposal proposal)
    {
        using var limit = new CancellationTokenSource(Limit);
        var (key, story, answered, asked) = (new RegisterKey($"rounds/{Guid.NewGuid()}"), new RoundStory(), new HashSet<string>(), false);
        await foreach (var batch in cluster.Services("n1").GetRequiredService<IRoundWatch>().WatchAsync(key, limit.Token))
        {
            if (batch.Problem is not null)
                continue;
            story.Add(batch);
            answered.Add(batch.Node);
            if (answered.Count == 3 && !asked)
            {
                asked = true;
                Assert.All(story.Holds.Values, state => Assert.Equal(AcceptorState.Initial, state));
                Assert.Equal(proposal, (await cluster.Registers("n2").ProposeAsync(key, proposal)).Proposal);
            }
            if (story.Moments.Any(moment => moment.Event.Step == RoundStep.Told) && (!IsFast(story) || HaveAllLearned()))
                break;
        }
        return story;

        bool HaveAllLearned() =>
            story.Moments.Count(moment => moment.Event is { Step: RoundStep.Received, Message.Kind: RoundMessageKind.Learned }) >= 3
            && story.Holds.Values.All(state => state.Chosen == proposal);
    }

    private static bool IsFast(RoundStory story) => story.Moments.Any(moment => moment.Event.Message?.Kind == RoundMessageKind.FastAccept);

    private static RegisterKey Key => new("rounds/1");

    private static Proposal Proposal(string text) => new(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(text), "text/plain"));
}
