using System.Collections.Immutable;
using Actors.Explorer.Worlds;
using Actors.Schedules;

namespace Actors.Explorer.Rules;

/// <summary>Step 8, the wrong way: two replicas of a number that starts at 1 apply commands as they arrive.</summary>
public sealed class ArrivalOrder : Algorithm
{
    private const int Writers = 2,
        Replicas = 2;

    /// <inheritdoc/>
    public override IReadOnlyList<Lane> Lanes { get; } =
    [
        new("Writer A", "A", LaneKind.Voter),
        new("Writer B", "B", LaneKind.Voter),
        new("Replica 1", "r1", LaneKind.Caller),
        new("Replica 2", "r2", LaneKind.Caller),
    ];

    /// <inheritdoc/>
    public override Reaction Begin(int node) =>
        node < Writers
            ? new Reaction(
                new Sender(Arithmetic.Commands[node]),
                "",
                [.. Enumerable.Range(Writers, Replicas).Select(replica => (replica, (Payload)new Order(Arithmetic.Commands[node])))]
            )
            : new Reaction(new Arithmetic.Replica([]), "");

    /// <inheritdoc/>
    public override bool MayCrash(ImmutableArray<LocalState> nodes, int node) => false;

    /// <inheritdoc/>
    public override Reaction Receive(ImmutableArray<LocalState> nodes, int node, Message message)
    {
        var replica = ((Arithmetic.Replica)nodes[node]).With(((Order)message.Payload).Command);
        return new Reaction(replica, $"applies it and has {replica.Holds}");
    }

    private sealed record Sender(string Command) : LocalState
    {
        public override string Holds => Command;

        internal override void Write(StateWriter writer) => writer.Add(Command);
    }
}

/// <summary>A command on its way to a replica.</summary>
/// <param name="Command">What to apply.</param>
internal sealed record Order(string Command) : Payload
{
    public override string Label => Command;

    internal override void Write(StateWriter writer) => writer.Add(Command);
}
