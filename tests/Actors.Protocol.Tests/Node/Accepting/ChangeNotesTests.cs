using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using CsCheck;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A reader learns of every change since its cursor, or that it has lost its place.</summary>
public sealed class ChangeNotesTests
{
    private const string Reader = "reader",
        State = "grains/d/s/a";

    private readonly List<string> _written = [];
    private MemoryStore _store = new();
    private AcceptorEngine _engine;

    public ChangeNotesTests() => _engine = new(_store, new StoreMark(1, 0));

    private ChangeNotes Notes => _engine.OpenNotes();

    private int StoredNotes =>
        _store
            .ReadPage(null, int.MaxValue)
            .Registers.Count(row => row.Key.Value.StartsWith($"{NodeKeys.OwnChanges}-", StringComparison.Ordinal));

    [Fact]
    public void A_store_without_readers_has_no_further_row_or_write()
    {
        Write(3);
        Assert.True(Notes.Erase(Notes.LastPurge));
        Assert.Equal((3, 3), (_store.Writes, _store.ReadPage(null, 100).Registers.Count));
        Assert.False(Notes.Advance(Reader, default));
    }

    [Fact]
    public void A_note_is_in_the_write_of_its_change_and_no_heir_or_backup_takes_it()
    {
        var cursor = Bookmark();
        Write(3);
        Assert.Equal((4, 4L), (_store.Writes, _store.Sequence));
        Assert.Equal(_written, Since(cursor));
        Assert.True(NodeKeys.IsOwn(ChangeNote.KeyOf(1)));
        Assert.Equal(KeyKind.Identity, KeySpace.KindOfAny(ChangeNote.KeyOf(1)));
    }

    [Fact]
    public void Trims_and_the_versions_of_a_state_are_noted_as_floors_and_durable_with_the_next_bookmark()
    {
        var cursor = Bookmark();
        _engine.Process([new(new SlotKey(State, 3).Key, new Learn(Proposal())), new(new SlotKey("l", 5).Key, new Trim())], default);
        Assert.Equal(cursor, Notes.Durable);
        Bookmark();
        Assert.Equal([KeySpace.LogFloor + State, KeySpace.LogFloor + "l"], Since(cursor));
    }

    [Fact]
    public void A_large_batch_of_the_longest_keys_has_several_notes()
    {
        var cursor = Bookmark();
        string[] keys = [.. Enumerable.Range(0, (2 * ChangeNote.KeysMax) + 1).Select(i => $"{i}".PadRight(RegisterKey.MaxBytes, 'k'))];
        _engine.Process([.. keys.Select(key => FastAccept() with { Key = new(key) })], default);
        Assert.Equal(keys, Since(cursor));
        Assert.Equal(ChangeNote.KeysMax, ChangeNote.ReadPage(_store.Read, cursor, Notes.Durable.Number, bytesMax: 1)!.Changed.Count);
    }

    [Fact]
    public void Restarts_and_failed_writes_keep_the_reader_and_leave_no_hole()
    {
        var cursor = Bookmark();
        Write(5);
        Restart();
        _store.Fails = true;
        Assert.Throws<StoreException>(() => Write(1));
        _store.Fails = false;
        Write(5);
        Assert.True(Notes.Advance(Reader, cursor));
        Assert.Equal(_written, Since(cursor));
    }

    [Fact]
    public void An_overflow_drops_only_the_reader_that_lags()
    {
        var cursor = Bookmark();
        Bookmark("quick");
        Notes.BytesMax = 1000;
        for (var i = 0; i < 20; i++)
        {
            Write(1);
            Assert.True(Notes.Advance("quick", Notes.Durable));
        }
        Restart();
        Assert.Equal(["quick"], Notes.Readers.Keys);
        Bookmark();
        Assert.False(Notes.Advance(Reader, cursor));
    }

    [Fact]
    public void A_reader_that_is_dropped_before_its_bookmark_does_not_read_across_the_gap()
    {
        Bookmark();
        Write(300);
        var cursor = Bookmark();
        Assert.True(Notes.Advance(Reader, cursor));
        Notes.Drop(Reader);
        Write(1);
        Bookmark();
        Assert.Null(Since(cursor));
    }

    [Fact]
    public void An_erasure_deletes_the_notes_up_to_a_purge_and_drops_the_readers_before_it()
    {
        var cursor = Bookmark();
        Write(200);
        _engine.Purges.Apply(1, new(ProposalId.New(), PurgeList.Encode([State])!));
        Assert.Contains(KeySpace.LogFloor + State, Since(cursor)!);
        Bookmark("later");
        Write(1);
        Assert.Contains(Enumerable.Range(0, 10), _ => Notes.Erase(Notes.LastPurge));
        Assert.Equal(["later"], Notes.Readers.Keys);
        Assert.Equal(1, StoredNotes);
    }

    [Fact]
    public void An_older_copy_refuses_a_later_cursor_also_when_it_has_come_as_far()
    {
        Bookmark();
        var copy = _store.Copy();
        Write(1);
        NoteCursor[] cursors = [Notes.Durable, Bookmark()];
        _store = copy;
        Restart();
        Assert.DoesNotContain(cursors, cursor => Notes.Advance(Reader, cursor));
        Write(1);
        Assert.Equal(cursors[1].Number, Bookmark().Number);
        Assert.DoesNotContain(cursors, cursor => Notes.Advance(Reader, cursor));
    }

    [Fact]
    public void One_reader_too_many_takes_the_place_of_the_one_that_lags_most()
    {
        string[] readers = [.. Enumerable.Range(0, ChangeNotes.ReadersMax).Select(i => $"{i}".PadRight(200, 'r'))];
        foreach (var reader in readers)
            Bookmark(reader);
        Notes.Advance(readers[0], Notes.Durable);
        Bookmark();
        Restart();
        Assert.Equal([readers[1]], readers.Append(Reader).Except(Notes.Readers.Keys));
    }

    [Fact]
    public void Deletions_keep_up_with_a_reader_and_leave_nothing_after_the_last()
    {
        Bookmark();
        for (var cut = 0; cut < 5; cut++)
        {
            Write(500);
            Assert.InRange(StoredNotes, 500, 600);
            Notes.Advance(Reader, Bookmark());
        }
        Notes.Drop(Reader);
        Write(10);
        Assert.Equal(0, StoredNotes);
    }

    [Fact]
    public void No_order_of_calls_hides_a_change() =>
        Gen.Select(Gen.Int[0, 7], Gen.Int[0, 150]).Array[1, 30].Sample(steps => new ChangeNotesTests().Run(steps), iter: 30);

    private void Run((int Kind, int Number)[] steps)
    {
        List<(NoteCursor Cursor, int Written)> cuts = [(Bookmark(), 0)];
        foreach (var (kind, number) in steps)
        {
            var reader = number % 4 == 0 ? "other" : Reader;
            var cursor = cuts[number % cuts.Count].Cursor;
            Action step = kind switch
            {
                0 => () => cuts.Add((Bookmark(reader), _written.Count)),
                1 => () => Assert.True(!Notes.Advance(reader, cursor) || Since(cursor) is not null),
                2 => () => Notes.Drop(reader),
                3 => () => Notes.Erase(cursor.Number),
                4 => () => Notes.BytesMax = 200 * number,
                5 => Restart,
                _ => () => Write(number),
            };
            step();
        }
        Bookmark();
        foreach (var (cursor, written) in cuts)
            if (Since(cursor) is { } changed)
                Assert.Equal(_written[written..], changed);
    }

    private NoteCursor Bookmark(string reader = Reader) => Notes.Bookmark(reader, Guid.NewGuid());

    private void Restart() => _engine = new(_store, new StoreMark(2, _store.Sequence));

    private void Write(int batches)
    {
        for (var i = 0; i < batches; i++)
        {
            _engine.Process([FastAccept(_written.Count)], default);
            _written.Add(Key(_written.Count).Value);
        }
    }

    private IReadOnlyList<string>? Since(NoteCursor cursor) =>
        ChangeNote.ReadPage(_store.Read, cursor, Notes.Durable.Number, int.MaxValue)?.Changed;
}
