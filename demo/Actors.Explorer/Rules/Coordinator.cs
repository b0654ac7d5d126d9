using System.Collections.Immutable;
using Actors.Explorer.Worlds;
using Actors.Schedules;

namespace Actors.Explorer.Rules;

/// <summary>Step 2: the bully rule picks the node with the greatest name. That node keeps the variable in its memory, and every caller asks
/// it.</summary>
public sealed class Coordinator : Algorithm
{
    private static readonly string[] Names = ["n1", "n2", "n3"];
    private readonly int _coordinator = Array.IndexOf(Names, Names.Max(StringComparer.Ordinal));

    /// <inheritdoc/>
    public override IReadOnlyList<Lane> Lanes { get; } =
    [
        new("Customer at n1", "n1", LaneKind.Caller),
        new("Warehouse at n2", "n2", LaneKind.Caller),
        new("Coordinator n3", "n3", LaneKind.Voter),
    ];

    /// <inheritdoc/>
    public override Reaction Begin(int node) =>
        node == _coordinator
            ? new Reaction(new Memory(null, null), "")
            : new Reaction(new Knowledge(null), "", [(_coordinator, new Ask(Choice.Of(node)))]);

    /// <inheritdoc/>
    public override Reaction Receive(ImmutableArray<LocalState> nodes, int node, Message message) =>
        (nodes[node], message.Payload) switch
        {
            (Memory { Content: null } memory, Ask ask) => new(
                memory with
                {
                    Content = ask.Wish,
                },
                $"writes {ask.Wish} and says so",
                [(message.From, new Reply(ask.Wish))]
            ),
            (Memory { Content: { } content } memory, Ask) => new(
                memory,
                $"says that it is {content}",
                [(message.From, new Reply(content))]
            ),
            (Knowledge, Reply reply) => new(new Knowledge(reply.Choice), $"now knows: {reply.Choice}"),
            (var state, _) => new(state, "does not care"),
        };

    /// <summary>The variable was in memory.</summary>
    public override LocalState AfterCrash(LocalState state, int node) => new Memory(null, ((Memory)state).Content);

    /// <summary>Whether the coordinator's decision is lost: no other node has heard of it.</summary>
    public bool HasLostDecision(World world) =>
        world.Nodes[_coordinator] is Memory { Forgotten: not null }
        && world.Told.All(told => told is null)
        && world.Messages.All(message => message.Payload is Ask);

    /// <inheritdoc/>
    public override Verdict Hopeless(World world)
    {
        var (isGone, decided) = (world.Down[_coordinator], ((Memory)world.Nodes[_coordinator]).Forgotten);
        if (HasLostDecision(world))
            return new Verdict(
                VerdictKind.KnowledgeLost,
                $"The answer is lost. The coordinator had decided for {decided}, and only it knew. To the other nodes this "
                    + "looks the same as the opposite decision, or none at all."
            );
        if (isGone && decided is null)
            return new Verdict(
                VerdictKind.KnowledgeLost,
                "The coordinator is gone, and had not decided yet. To its callers this looks the same as a decision whose answers "
                    + "are late, so they wait in vain."
            );
        var waiting = MayLearn(0) ? 1 : 0;
        return new Verdict(
            VerdictKind.Blocked,
            $"{Lanes[waiting].Name} waits in vain: "
                + (
                    isGone
                        ? $"the coordinator is gone. Only {Lanes[1 - waiting].Name} gets the answer, {decided}."
                        : "the coordinator runs, but a message between the two was lost, and the rule does not ask twice."
                )
        );

        bool MayLearn(int caller) =>
            world.Told[caller] is not null || world.Messages.Any(message => message.To == caller || (message.From == caller && !isGone));
    }

    private sealed record Memory(string? Content, string? Forgotten) : LocalState
    {
        public override string Holds => Content ?? (Forgotten is null ? "empty" : "forgotten");
        public override string? Value => Content;

        internal override void Write(StateWriter writer)
        {
            writer.Add(Content);
            writer.Add(Forgotten);
        }
    }

    private sealed record Knowledge(string? Outcome) : LocalState
    {
        public override string Holds => Outcome is null ? "asked" : $"knows: {Outcome}";
        public override string? Decided => Outcome;

        internal override void Write(StateWriter writer) => writer.Add(Outcome);
    }
}
