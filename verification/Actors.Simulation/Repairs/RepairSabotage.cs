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
        new("copy-a-vote", "without a decision") { Answer = On(Digests, (node, asked) => Change(Honest(node, asked), AsDecisions)) },
        new("no-sync", "lacks") { Answer = On(Sync, (_, _) => []) },
        new("sync-after-crash", "lacks") { Answer = On(Sync, (node, asked) => IsCurrent(node, asked) ? Honest(node, asked) : []) },
        new("forget-open-votes", "lacks") { Answer = On(Store, (node, asked) => Honest(node, asked with { Keys = [] })) },
        new("trust-any-journal", "lacks") { TrustsAnyJournal = true },
        new("cross-a-generation", "another life")
        {
            Answer = Storing((node, page) => page with { Generation = node.Acceptors.Purges.Generation }),
        },
        new("cross-an-epoch", "another epoch")
        {
            Answer = On(Store, (node, asked) => node.Acceptors.Repairs.Take(PageCodec.Decode(asked.Page)) ? Honest(node, asked) : []),
        },
        new("trim-before-version", "before its version")
        {
            Answer = Storing((_, page) => page with { Registers = [.. page.Registers.Where(row => !PurgeList.Covers(row.Key))] }),
        },
        new("ignore-the-floor", "below its floor") { Answer = AlsoStoring((node, rows) => node.Store.Write(rows, durable: false)) },
        new("raise-the-mark", "mark") { Answer = AlsoStoring((node, _) => node.Store.Write([], durable: true)) },
        new("log-each-repair", "change log")
        {
            Answer = AlsoStoring((node, rows) => node.Store.Write(node.Acceptors.OpenNotes().With(rows, false, []), durable: false)),
        },
    ];

    public Func<RepairNode, RepairRequest, byte[]> Answer { get; init; } = Honest;

    public bool TrustsAnyJournal { get; init; }

    /// <summary>The first world in which the mistake does its harm; null if there is none.</summary>
    public RepairWorld? Catch(int worldsMax) =>
        Enumerable
            .Range(1, worldsMax)
            .Select(seed => new RepairWorld(seed, this).Run())
            .FirstOrDefault(world => world.Violation?.Text.Contains(Harm, StringComparison.Ordinal) == true);

    private static byte[] Honest(RepairNode node, RepairRequest request) => request.Prepare(node.Store)(node.Acceptors);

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

    private static StorePage AsDecisions(StorePage page) =>
        page with
        {
            Registers = [.. page.Registers.Select(row => new Row(row.Key, AcceptorState.Initial with { Chosen = row.Value.Held }))],
        };
}
