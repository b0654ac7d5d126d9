using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A store that takes a backup answers nothing before all stores have all of it.</summary>
public sealed class RestoreTests
{
    private static readonly Guid Backup = Guid.Parse("6d9e6c1c-4f6e-4a58-8d3a-0a8f4f0f5c11"),
        First = Guid.Parse("00000000-0000-0000-0000-000000000001"),
        Second = Guid.Parse("00000000-0000-0000-0000-000000000002");

    private static readonly Proposal Old = Proposal("old");
    private static readonly KeyValuePair<RegisterKey, AcceptorState>[] Page = [new(Key(1), AcceptorState.Initial with { Chosen = Old })];
    private readonly MemoryStore _store = new();

    [Fact]
    public void It_answers_nothing_before_all_stores_have_all()
    {
        var acceptors = Start();
        acceptors.Restore.Begin(Backup, First);
        AssertSilent(acceptors);
        acceptors.Restore.Take(First, Page);

        acceptors = Start();
        AssertSilent(acceptors);
        acceptors.Restore.Begin(Backup, Second);
        acceptors.Restore.Take(Second, Page);
        acceptors.Restore.End(Second);
        AssertSilent(acceptors);

        acceptors = Start();
        AssertSilent(acceptors);
        acceptors.Restore.Open(Second);
        acceptors.Restore.Open(Second);
        Assert.Null(acceptors.NotVotingReason);
        Assert.Null(Start().NotVotingReason);
        acceptors.RequireEpoch(Request());
        Assert.Equal(new Chosen(Old), acceptors.Process(Request().Messages, default).Replies[0]);
    }

    [Fact]
    public void A_floor_of_the_backup_counts_although_the_acceptors_have_looked_at_its_log_before()
    {
        var acceptors = Start();
        RegisterMessage[] read = [new(new SlotKey("history", 3).Key, new Read())];
        Assert.IsType<Report>(acceptors.Process(read, default).Replies[0]);
        var below = new SlotKey("history", 4);
        acceptors.Restore.Begin(Backup, First);
        acceptors.Restore.Take(First, [new(below.FloorKey, TrimmedSlot.FloorState(below))]);
        acceptors.Restore.End(First);
        acceptors.Restore.Open(First);
        Assert.Equal(new Chosen(TrimmedSlot.Proposal), acceptors.Process(read, default).Replies[0]);
    }

    [Fact]
    public void A_verification_finds_what_is_missing_or_different_but_no_trimmed_slot()
    {
        var (acceptors, below) = (Start(), new SlotKey("history", 4));
        acceptors.Restore.Begin(Backup, First);
        acceptors.Restore.Take(First, [Floor(below), .. Page]);

        acceptors.Restore.Verify(First, [Floor(below), new(new SlotKey("history", 3).Key, Page[0].Value), .. Page]);
        KeyValuePair<RegisterKey, AcceptorState>[] wrong =
        [
            new(Key(2), Page[0].Value),
            new(Key(1), AcceptorState.Initial with { Chosen = Proposal("other") }),
            new(below.Key, Page[0].Value),
            Floor(new("history", 3)),
        ];
        Assert.All(wrong, register => Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Verify(First, [register])));
        AssertSilent(acceptors);

        static KeyValuePair<RegisterKey, AcceptorState> Floor(SlotKey slot) => new(slot.FloorKey, TrimmedSlot.FloorState(slot));
    }

    /// <summary>The parts are not synced before the end, so the store may have lost some.</summary>
    [Fact]
    public void A_restart_ends_an_attempt()
    {
        var acceptors = Start();
        acceptors.Restore.Begin(Backup, First);
        acceptors.Restore.Take(First, Page);
        acceptors = Start();
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Take(First, Page));
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.End(First));
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Open(First));
        AssertSilent(acceptors);
    }

    /// <summary>Any other write may fail, and take with it the parts that are not synced.</summary>
    [Fact]
    public void A_failed_write_ends_an_attempt()
    {
        var acceptors = Start();
        acceptors.Restore.Begin(Backup, First);
        acceptors.Restore.Take(First, Page);
        _store.Fails = true;
        Assert.Throws<StoreException>(() => acceptors.Note(Key(2), Old));
        _store.Fails = false;
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.End(First));
        AssertSilent(acceptors);
    }

    /// <summary>What the command had sent before it was killed arrives late.</summary>
    [Fact]
    public void An_attempt_ends_the_one_before()
    {
        var acceptors = Start();
        acceptors.Restore.Begin(Backup, First);
        acceptors.Restore.Begin(Backup, Second);
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Take(First, Page));
        acceptors.Restore.End(Second);
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Open(First));
        AssertSilent(acceptors);
    }

    [Fact]
    public void A_store_that_was_used_takes_no_backup()
    {
        var acceptors = Start();
        acceptors.Process(Request().Messages, default);
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Begin(Backup, First));
        acceptors.RequireEpoch(Request());
    }

    [Fact]
    public void A_store_takes_one_backup()
    {
        var acceptors = Start();
        acceptors.Restore.Begin(Backup, First);
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Begin(Guid.NewGuid(), Second));
        acceptors.Restore.End(First);
        acceptors.Restore.Open(First);
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Begin(Backup, Second));
        Assert.Throws<InvalidOperationException>(() => acceptors.Restore.Take(First, []));
    }

    private static void AssertSilent(AcceptorEngine acceptors)
    {
        Assert.NotNull(acceptors.NotVotingReason);
        Assert.Throws<StoreException>(() => acceptors.RequireEpoch(Request()));
    }

    private static AcceptorRequest Request() => new("n1", default, [new RegisterMessage(Key(1), new Accept(Ballot.Fast, Proposal("new")))]);

    private AcceptorEngine Start() => new(_store, new StoreMark(1, 0));
}
