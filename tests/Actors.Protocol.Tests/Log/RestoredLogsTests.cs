using Actors.Protocol.Register;

namespace Actors.Protocol.Log.Tests;

/// <summary>What was appended after a backup is lost, and callers may know of it.</summary>
public sealed class RestoredLogsTests
{
    private const long Least = 1000;

    [Fact]
    public void A_log_goes_on_behind_a_mark()
    {
        var slots = Restore(0, ("a", 0), ("a", 1));
        Assert.Equal([0, 1, 2], slots.Keys.Select(slot => slot.Slot));
        Assert.Equal(Least, MarkOf(slots[new SlotKey("a", 2)]));
    }

    /// <summary>Slots 1 and 2 were under way. Whatever is appended after the restore must come after the mark.</summary>
    [Fact]
    public void The_gaps_of_a_log_are_filled()
    {
        var slots = Restore(0, ("a", 0), ("a", 3));
        Assert.Equal([0, 1, 2, 3, 4], slots.Keys.Select(slot => slot.Slot).Order());
        Assert.Empty(SlotBatch.Decode(slots[new SlotKey("a", 1)].Value).Entries);
        Assert.Equal(Least, MarkOf(slots[new SlotKey("a", 4)]));
    }

    [Fact]
    public void Slots_below_the_floor_are_left_out() => Assert.Equal([5, 6], Restore(5, ("a", 3), ("a", 5)).Keys.Select(slot => slot.Slot));

    /// <summary>No caller may append beyond a gap of so many slots: without a bound, one forged slot would fill the disk.</summary>
    [Fact]
    public void A_far_slot_does_not_hide_the_end_of_the_log() =>
        Assert.Equal([0, 1, SlotKey.SlotMax], Restore(0, ("a", 0), ("a", SlotKey.SlotMax)).Keys.Select(slot => slot.Slot).Order());

    [Fact]
    public void A_log_may_have_the_name_of_a_slot()
    {
        var inner = new SlotKey("a", 0).Key.Value["log/".Length..];
        var slots = Restore(0, ("a", 0), (inner, 0), ("a", 1));
        Assert.Equal([("a", 0), (inner, 0), (inner, 1), ("a", 1), ("a", 2)], slots.Keys.Select(slot => (slot.Log, slot.Slot)));
    }

    /// <summary>The state of a grain, a snapshot: no machine reads them, and a mark would be a version more.</summary>
    [Fact]
    public void Slots_without_entries_stay_as_they_are()
    {
        var register = KeyValuePair.Create(
            new SlotKey("a", 3).Key,
            AcceptorState.Initial with
            {
                Chosen = Proposal(new RegisterValue(new byte[1], "application/vnd.actors.grain-state")),
            }
        );
        Assert.Equal(register, new RestoredLogs(_ => 0, Least).Take([register], isLast: true)[0]);
    }

    /// <summary>Logs that are empty after the restore begin with this register. That of an earlier restore has a smaller number.</summary>
    [Fact]
    public void Each_restore_writes_its_mark_into_a_register()
    {
        var first = new RestoredLogs(_ => 0, Least - 1).Take([], isLast: true);
        var second = new RestoredLogs(_ => 0, Least).Take(first, isLast: true).Where(IsNoRoster).ToList();
        Assert.Equal([RestoreMark.Key, RestoreHistory.Key], second.Select(register => register.Key));
        Assert.Equal(Least, MarkOf(second[0].Value.Chosen!));
        Assert.Equal([Least - 1, Least], RestoreHistory.Decode(second[1].Value.Chosen));
        Assert.Equal(KeyKind.System, KeySpace.KindOfAny(RestoreMark.Key));
        Assert.False(SlotKey.TryParse(RestoreMark.Key, out _));
    }

    /// <summary>Clusters keep these registers permanently.</summary>
    [Fact]
    public void The_end_of_a_queue_is_noted_in_a_register_that_is_no_slot()
    {
        var slot = RestoredLogs.Of(new SlotKey("streams/s/p/0", 200).Key, SlotBatch.Empty);
        var registers = new RestoredLogs(_ => 200, Least).Take([slot], isLast: true).Where(each => !SlotKey.TryParse(each.Key, out _));
        Assert.Equal(
            [("log/streams/s/p/0@1000", "C901"), ("log/restores", "E807")],
            from each in registers
            where each.Key != RestoreMark.Key
            select (each.Key.Value, Convert.ToHexString(each.Value.Chosen!.Value.Bytes.Span))
        );
        Assert.False(SlotKey.TryParse(RestoreHistory.EndKey(new string('a', SlotKey.LogBytesMax), SlotKey.SlotMax), out _));
    }

    [Theory]
    [InlineData(new[] { RosterLogs.Drawn }, "0")]
    [InlineData(new[] { RosterLogs.Drawn, RosterLogs.Restored }, "1")]
    [InlineData(new string[0], "restore-1000")]
    public void The_roster_that_counted_in_the_backup_takes_over_or_else_an_empty_one(string[] logs, string expected)
    {
        var names = logs.Select(
            (log, i) =>
                KeyValuePair.Create(new SlotKey(log, 0).Key, AcceptorState.Initial with { Chosen = Proposal(RosterLogs.NameOf($"{i}")) })
        );
        var (key, state) = Assert.Single(new RestoredLogs(_ => 0, Least).Take([.. names], isLast: true), each => !IsNoRoster(each));
        Assert.Equal((new SlotKey(RosterLogs.Restored, 0).Key, RosterLogs.NameOf(expected)), (key, state.Chosen!.Value));
    }

    private static bool IsNoRoster(KeyValuePair<RegisterKey, AcceptorState> register) => !RosterLogs.Have(register.Key);

    private static Dictionary<SlotKey, Proposal> Restore(long floor, params (string Log, long Slot)[] slots)
    {
        var logs = new RestoredLogs(_ => floor, Least);
        var batch = AcceptorState.Initial with { Chosen = Proposal(SlotBatch.Empty.Encode()) };
        // A page each: a log goes on in the next.
        return slots
            .Select(slot => new SlotKey(slot.Log, slot.Slot).Key)
            .SelectMany(key => logs.Take([new(key, batch)], isLast: false))
            .ToList()
            .Concat(logs.Take([], isLast: true))
            .Where(register => register.Key != RestoreMark.Key && register.Key != RestoreHistory.Key && IsNoRoster(register))
            .ToDictionary(
                register => SlotKey.TryParse(register.Key, out var slot) ? slot : throw new InvalidOperationException(),
                register => register.Value.Chosen!
            );
    }

    private static Proposal Proposal(RegisterValue value) => new(ProposalId.New(), value);

    private static long? MarkOf(Proposal slot) => RestoreMark.Find(Assert.Single(SlotBatch.Decode(slot.Value).Entries).Payload.Span);
}
