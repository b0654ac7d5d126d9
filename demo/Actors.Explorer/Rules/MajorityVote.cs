using System.Collections.Immutable;
using Actors.Explorer.Worlds;
using Actors.Schedules;

namespace Actors.Explorer.Rules;

/// <summary>
/// Steps 3 and 4: one round of voting. Each caller asks all voters. A voter votes once, for the first caller that asks, and tells both
/// callers. A caller counts.
/// </summary>
public sealed class MajorityVote : Algorithm
{
    private const int Callers = 2;

    private readonly int _voters;
    private readonly TieBreak _tieBreak;

    /// <param name="voters">How many vote.</param>
    /// <param name="tieBreak">The rule for a tie. With any rule but <see cref="TieBreak.None"/>, the last voter is the chair.</param>
    public MajorityVote(int voters, TieBreak tieBreak = TieBreak.None)
    {
        (_voters, _tieBreak) = (voters, tieBreak);
        Lanes =
        [
            .. CallerLanes.All,
            .. Enumerable
                .Range(1, voters)
                .Select(voter =>
                    HasChair && voter == voters
                        ? new Lane("Chair", "Chair", LaneKind.Voter)
                        : new Lane($"Voter {voter}", $"v{voter}", LaneKind.Voter, Alike: true)
                ),
        ];
    }

    /// <inheritdoc/>
    public override IReadOnlyList<Lane> Lanes { get; }

    private bool HasChair => _tieBreak != TieBreak.None;

    /// <inheritdoc/>
    public override Reaction Begin(int node) =>
        node < Callers
            ? new Reaction(
                Tally.Empty(_voters),
                "",
                [.. Enumerable.Range(Callers, _voters).Select(voter => (voter, (Payload)new Ask(Choice.Of(node))))]
            )
            : new Reaction(new Vote(null), "");

    /// <inheritdoc/>
    public override Reaction Receive(ImmutableArray<LocalState> nodes, int node, Message message) =>
        (nodes[node], message.Payload) switch
        {
            (Vote { Given: null }, Ask ask) => new(
                new Vote(ask.Wish),
                $"votes {ask.Wish}",
                [.. Enumerable.Range(0, Callers).Select(caller => (caller, (Payload)new Reply(ask.Wish)))]
            ),
            (Vote vote, Ask) => new(vote, $"has voted {vote.Given} and stays with it"),
            (Tally tally, Reply reply) => Count(tally.With(message.From - Callers, reply.Choice), reply.Choice),
            (var state, _) => new(state, "does not care"),
        };

    /// <inheritdoc/>
    public override bool IsInert(ImmutableArray<LocalState> nodes, Message message) =>
        nodes[message.To] is Vote { Given: not null } or Tally { Outcome: not null };

    /// <inheritdoc/>
    public override string? Action(ImmutableArray<LocalState> nodes, int node) =>
        _tieBreak == TieBreak.GoOnWithoutChair
        && nodes[node] is Tally { Outcome: null } tally
        && tally.Votes[^1] is null
        && tally.MajorityOf(_voters - 1) is not null
            ? "stop waiting for the chair"
            : null;

    /// <inheritdoc/>
    public override Reaction Act(ImmutableArray<LocalState> nodes, int node)
    {
        var tally = (Tally)nodes[node];
        var outcome = tally.MajorityOf(_voters - 1)!;
        return new Reaction(tally with { Outcome = outcome }, $"stops waiting for the chair, counts the others and concludes: {outcome}");
    }

    /// <summary>Where voters wait for the chair, the chair is the one to watch.</summary>
    public override bool MayCrash(ImmutableArray<LocalState> nodes, int node) =>
        HasChair ? node == Lanes.Count - 1 : base.MayCrash(nodes, node);

    /// <inheritdoc/>
    public override Verdict Hopeless(World world)
    {
        var votes = world.Nodes.OfType<Vote>().Zip(world.Down.Skip(Callers), (vote, down) => (vote.Given, Down: down)).ToArray();
        var (cancel, ship) = (votes.Count(vote => vote.Given == Choice.Cancel), votes.Count(vote => vote.Given == Choice.Ship));
        var silent = votes.Count(vote => vote.Down && vote.Given is null);
        return new Verdict(
            VerdictKind.Blocked,
            $"Blocked at {cancel} to {ship}. "
                + (silent, HasChair) switch
                {
                    (0, _) => "Every voter has voted, none votes twice, and neither side has more than half.",
                    (_, true) => "The chair's vote would settle it. But the chair is gone, and the rule says to wait for it.",
                    _ => "The missing vote never comes. To the callers it looks like one that is only late.",
                }
        );
    }

    private Reaction Count(Tally tally, string vote)
    {
        if (tally.Outcome is not null)
            return new Reaction(tally, $"counts one more for {vote}");
        var outcome = tally.MajorityOf(_voters) ?? (HasChair ? tally.HalfWithChair(_voters) : null);
        return outcome is null
            ? new Reaction(tally, $"counts {tally.For(Choice.Cancel)} for Cancel, {tally.For(Choice.Ship)} for Ship")
            : new Reaction(tally with { Outcome = outcome }, $"counts {tally.For(outcome)} for {outcome} and concludes: {outcome}");
    }

    private sealed record Vote(string? Given) : LocalState
    {
        public override string Holds => Given ?? "no vote yet";
        public override string? Value => Given;

        internal override void Write(StateWriter writer) => writer.Add(Given);
    }
}

/// <summary>The rule of a vote for a tie.</summary>
public enum TieBreak
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>The side of the chair wins. A caller waits for the chair's vote.</summary>
    WaitForChair,

    /// <summary>The side of the chair wins. If the chair is slow, a caller counts the others without it.</summary>
    GoOnWithoutChair,
}
