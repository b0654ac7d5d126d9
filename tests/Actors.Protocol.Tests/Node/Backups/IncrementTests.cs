using Actors.Protocol.Register;
using CsCheck;
using static Actors.Protocol.Node.Tests.FollowedNodes;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A base and its increments fold into the full backup of the last cut.</summary>
public sealed class IncrementTests
{
    private const string State = "grains/d/s/a",
        One = "/0000000000000001";

    /// <summary>The slots of most of them lie between or beside those of another. Some can be purged.</summary>
    private static readonly string[] Logs =
    [
        .. from log in new[] { "l", State, "grain-names/a" }
        from end in new[] { "", "!", "/", One, One + One, "/0000000000000000", "/5", "/9999999999999999", "\uFFFF", "\U0001F600" }
        select log + end,
        State.PadRight(SlotKey.LogBytesMax, 'a'),
        KeySpace.MembershipLog("c"),
    ];

    private static readonly string[] Keys =
    [
        "\0",
        "log",
        "log.",
        "log/",
        "log0",
        "system/x",
        $"log/{State}{One}\0",
        $"log/{State}/1",
        "\uFFFF",
        "\U0010FFFF",
        new('z', RegisterKey.MaxBytes),
    ];

    private static readonly long[] Slots = [0, 1, 2, 3, SlotKey.SlotMax];
    private static readonly string[] Quorums = ["12", "13", "23", All];

    private readonly FollowedNodes _nodes = new();

    [Fact]
    public void Any_keys_pages_and_sources_fold_into_the_full_backup() =>
        Gen.Int.Sample(
            seed =>
            {
                var random = new Random(seed);
                var nodes = new FollowedNodes(pageBytes: 1 << random.Next(12));
                string[] logs = [.. Logs.Skip(10 * random.Next(3)).Take(random.Next(1, 13))];
                for (var cut = 0; cut < 8; cut++)
                {
                    for (var changes = random.Next(20); changes > 0; changes--)
                        Change(nodes, random, new(Pick(random, logs), Pick(random, Slots)));
                    var folded = nodes.Cut(cut == 0 ? All : Pick(random, Quorums));
                    Assert.Equal(nodes.Full, folded);
                }
            },
            iter: 40
        );

    [Fact]
    public void An_increment_without_changes_is_one_empty_page()
    {
        _nodes.Send(All, Key(), new Learn(Proposal()));
        Assert.Equal(_nodes.Cut(), _nodes.Cut("12"));
        Assert.Empty(Assert.Single(_nodes.Files[1]).Registers);
    }

    [Fact]
    public void Many_changes_are_asked_for_in_several_pages()
    {
        _nodes.Cut();
        for (var i = 0; i < 600; i++)
            _nodes.Send(All, new SlotKey($"l{i}", 0).Key, new Learn(Proposal()));
        Assert.Equal(600, _nodes.Cut().Count);
        Assert.Equal([512, 88, 512, 88], _nodes.Files[1].Select(page => page.Registers.Count));
    }

    [Fact]
    public void Overwritten_versions_cost_nothing_and_a_new_life_replaces_the_old()
    {
        _nodes.Cut();
        for (var version = 0; version < 10; version++)
            _nodes.Send(All, new SlotKey(State, version).Key, new Learn(Proposal()));
        _nodes.Send(All, new SlotKey(State, 9).Key, new Trim());
        _nodes.Cut();
        Assert.Equal(3, _nodes.Files[1].Sum(page => page.Registers.Count));
        _nodes.Purge(State);
        _nodes.Send(All, new SlotKey(State, 0).Key, new Learn(Proposal()));
        Assert.Equal(new SlotKey(State, 0).Key, Assert.Single(_nodes.Cut()).Key);
    }

    [Fact]
    public void The_floor_of_a_missing_node_stays()
    {
        _nodes.Send(All, new SlotKey("l", 0).Key, new Learn(Proposal()));
        _nodes.Send("3", new SlotKey("l", 2).Key, new Trim());
        var first = _nodes.Cut();
        _nodes.Send("12", new SlotKey("l", 1).Key, new Learn(Proposal()));
        _nodes.Send("12", new SlotKey("l", 1).Key, new Trim());
        Assert.Equal(first, _nodes.Cut("12"));
    }

    [Fact]
    public void A_value_that_is_chosen_without_a_note_of_any_source_is_in_the_chain()
    {
        var accept = new Accept(Round(1), Proposal());
        _nodes.Send("3", Key(), accept);
        Assert.Single(_nodes.Cut());
        Assert.Empty(_nodes.Cut("12"));
        _nodes.Send("1", Key(), accept);
        Assert.Single(_nodes.Cut("23"));
        _nodes.Cut("13");
        Assert.Empty(_nodes.Position.Open!);
    }

    [Fact]
    public void One_value_at_several_ballots_is_open()
    {
        var (first, second) = (Proposal(), Proposal());
        foreach (var (node, round) in new[] { ("1", 1), ("2", 3), ("3", 4) })
            _nodes.Send(node, Key(), new Accept(Round(round), first));
        _nodes.Cut();
        _nodes.Send("1", Key(), new Accept(Round(2), second));
        _nodes.Send("2", Key(), new Accept(Round(5), second));
        Assert.Equal(second, _nodes.Cut("12")[0].Value.Chosen);
        Assert.Equal(first, _nodes.Cut("13")[0].Value.Chosen);
    }

    [Fact]
    public void Too_many_open_registers_tie_the_chain_to_its_sources()
    {
        _nodes.Cut();
        for (var i = 0; i < 2000; i++)
            _nodes.Send("1", new($"{i}".PadRight(RegisterKey.MaxBytes, 'k')), FastAccept().Message);
        _nodes.Cut("12");
        _nodes.Cut("12");
        Assert.Null(_nodes.Position.Open);
        Assert.Equal(["n1", "n2"], _nodes.Position.Cursors.Keys);
    }

    private static void Change(FollowedNodes nodes, Random random, SlotKey slot)
    {
        var key = random.Next(5) == 0 ? new(Pick(random, Keys)) : slot.Key;
        switch (random.Next(8))
        {
            case 0:
                nodes.Purge(slot.Log);
                break;
            case 1:
                nodes.Send(All, slot.Key, new Trim());
                break;
            default:
                nodes.Send(Pick(random, ["1", "2", "3", .. Quorums]), key, FastAccept().Message);
                break;
        }
    }

    private static T Pick<T>(Random random, T[] items) => items[random.Next(items.Length)];

    private static Ballot Round(int round) => new(round, new ProposerId("n1", 1, 1));
}
