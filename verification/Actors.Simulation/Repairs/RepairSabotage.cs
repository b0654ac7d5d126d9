using Actors.Protocol.Node;
using Actors.Protocol.Node.Repairing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Repairing.RepairKind;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Simulation.Repairs;

/// <summary>The rules of repair as a world calls them, with at most one mistake.</summary>
/// <param name="Harm">A part of the violation that the mistake must cause.</param>
internal sealed record RepairSabotage(string Name, string Harm = "")
{
    public static IReadOnlyList<RepairSabotage> All { get; } =
    [
        new("copy-a-vote", "without a decision") { Answer = Showing(row => AcceptorState.Initial with { Chosen = row.Held }) },
        new("no-sync", "lacks") { Answer = On(Sync, (_, _) => []) },
        new("sync-after-crash", "lacks") { Answer = On(Sync, (node, asked) => IsCurrent(node, asked) ? Honest(node, asked) : []) },
        new("forget-open-votes", "lacks") { Answer = On(Store, (node, asked) => Honest(node, asked with { Keys = [] })) },
        new("forget-in-silence", "lacks") { Answer = On(Forget, (_, _) => []) },
        new("trust-any-journal", "lacks") { TrustsAnyJournal = true },
        new("cross-a-generation", "another life")
        {
            Answer = Storing((node, page) => page with { Generation = node.Acceptors.Purges.Generation }),
        },
        new("cross-an-epoch", "another epoch") { Answer = Unchecked((node, asked) => asked.Epoch != node.Acceptors.Epoch) },
        new("undo-a-cleanup", "no acceptor") { Answer = Unchecked(IsDisplaced) },
        new("cross-a-restore", "without a decision") { Answer = Unchecked((node, asked) => asked.Epoch == node.Acceptors.Epoch) },
        new("count-inherited-pairs", "without a decision") { Answer = Showing(row => row with { Accepted = AsVote(row.Accepted) }) },
        new("ignore-ballots", "without a decision")
        {
            Answer = Showing(row => row.Accepted is { } vote ? new(Ballot.Owner, vote with { Ballot = Ballot.Owner }, null) : row),
        },
        new("digest-only-keys", "lacks") { Answer = Showing(_ => AcceptorState.Initial with { Chosen = PurgeList.Empty }, Scan) },
        new("trim-before-version", "before its version")
        {
            Answer = Storing((_, page) => page with { Registers = [.. page.Registers.Where(row => !PurgeList.Covers(row.Key))] }),
        },
        new("take-any-trim", "left no version") { TakesAnyTrim = true },
        new("ignore-the-floor", "below its floor") { Answer = AlsoStoring((node, rows) => node.Store.Write(rows, durable: false)) },
        new("raise-the-mark", "mark") { Answer = AlsoStoring((node, _) => node.Store.Write([], durable: true)) },
        new("log-each-repair", "change log")
        {
            Answer = AlsoStoring((node, rows) => node.Store.Write(node.Acceptors.OpenNotes().With(rows, false, []), durable: false)),
        },
    ];

    public Func<RepairNode, RepairRequest, byte[]> Answer { get; init; } = Honest;

    /// <summary>Whether a node follows a writer's trim although it has missed the new version.</summary>
    public bool TakesAnyTrim { get; init; }

    public bool TrustsAnyJournal { get; init; }

    /// <summary>The first world in which the mistake does its harm; null if there is none.</summary>
    public RepairWorld? Catch(int worldsMax, int firstSeed = 1) =>
        Enumerable
            .Range(firstSeed, worldsMax)
            .Select(seed => new RepairWorld(seed, this).Run())
            .FirstOrDefault(world => world.Violation?.Text.Contains(Harm, StringComparison.Ordinal) == true);

    private static byte[] Honest(RepairNode node, RepairRequest request) => request.Prepare(node.Store)(node.Acceptors);

    private static bool IsDisplaced(RepairNode node, RepairRequest request) =>
        node.Succession?.Present is { } layout
        && PageCodec.Decode(request.Page).Registers.All(row => !layout.Keeps(layout.IndexOf(node.Name), row.Key));

    private static bool IsCurrent(RepairNode node, RepairRequest request) =>
        node.Acceptors.Repairs.Journal.Head?.Session == request.Head.Session;

    private static Func<RepairNode, RepairRequest, byte[]> On(RepairKind kind, Func<RepairNode, RepairRequest, byte[]> wrong) =>
        (node, asked) => asked.Kind == kind ? wrong(node, asked) : Honest(node, asked);

    private static Func<RepairNode, RepairRequest, byte[]> Storing(Func<RepairNode, StorePage, StorePage> change) =>
        On(Store, (node, asked) => Honest(node, asked with { Page = Change(asked.Page!, page => change(node, page)) }));

    private static Func<RepairNode, RepairRequest, byte[]> AlsoStoring(Action<RepairNode, Row[]> write) => On(Store, (node, asked) =>
        {
            var answer = Honest(node, asked);
            if (answer is not [])
                write(
                    node,
                    [.. PageCodec.Decode(asked.Page).Registers.Where(row => row.Value.Chosen is not null && !SlotKey.IsFloor(row.Key))]
                );
            return answer;
        });

    private static byte[] Change(byte[] page, Func<StorePage, StorePage> change) => PageCodec.Encode(change(PageCodec.Decode(page)));

    /// <summary>Stores some repairs before the check of their epoch and session.</summary>
    private static Func<RepairNode, RepairRequest, byte[]> Unchecked(Func<RepairNode, RepairRequest, bool> skips) =>
        On(Store, (node, asked) =>
            !skips(node, asked) || node.Acceptors.Repairs.Take(PageCodec.Decode(asked.Page)) ? Honest(node, asked) : []
        );

    private static Func<RepairNode, RepairRequest, byte[]> Showing(Func<AcceptorState, AcceptorState> change, RepairKind kind = Digests)
    {
        return On(kind, (node, asked) => Change(Honest(node, asked), page => page with { Registers = [.. page.Registers.Select(Show)] }));

        Row Show(Row row) => SlotKey.IsFloor(row.Key) ? row : new(row.Key, change(row.Value));
    }

    private static AcceptedPair? AsVote(AcceptedPair? pair) => pair is null ? null : pair with { Inherited = false };
}
