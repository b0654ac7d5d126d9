using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>A disk fails one read, and then works again.</summary>
public sealed class ReadErrorTests
{
    private const int States = 12;

    [Fact]
    public async Task A_scan_is_complete_or_reports_the_error_whichever_move_fails()
    {
        using var directory = new TempStore();
        using (var store = directory.Open(options: FileDamage.Options))
        {
            store.ConvertAll();
            for (var state = 0; state < States; state++)
                store.Write(Slot(state, 1).Key, Accepted(state, new string('v', 900)));
        }
        using var held = StoreDirectory.Acquire(directory.Path);
        using var database = RegisterDatabase.Open(held, FileDamage.Options);
        var errors = 0;
        for (var (move, hasFailed) = (1, true); hasFailed; move++)
        {
            using var records = database.Files.Iterate(database.Files.Registers);
            var (failing, found) = (new FailingMove(records, directory.Largest(), move), 0);
            var registers = new RegisterIterator(failing, RegisterDatabase.Utf8(Slot(0, 0)), null, _ => 0, (_, damage) => throw damage);
            while (registers.MoveNext())
                found++;
            if (records.FindError() is null)
                Assert.Equal(States, found);
            else
                errors++;
            hasFailed = failing.Moves >= move;
        }
        Assert.NotEqual(0, errors);
    }

    private static SlotKey Slot(int state, long slot) => new($"grains/d/s/cart{state:D2}", slot);

    /// <summary>The table has only zeros during the move with the given number.</summary>
    private sealed class FailingMove(RecordIterator records, string table, int failing) : IRecordIterator
    {
        public int Moves { get; private set; }

        public bool IsValid => records.IsValid;

        public ReadOnlySpan<byte> Key => records.Key;

        public ReadOnlySpan<byte> Value => records.Value;

        public void Seek(ReadOnlySpan<byte> key)
        {
            var copy = key.ToArray();
            Move(() => records.Seek(copy));
        }

        public void Next() => Move(records.Next);

        private void Move(Action move)
        {
            using var file = File.OpenHandle(table, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
            var intact = new byte[++Moves == failing ? RandomAccess.GetLength(file) : 0];
            RandomAccess.Read(file, intact, 0);
            RandomAccess.Write(file, new byte[intact.Length], 0);
            move();
            RandomAccess.Write(file, intact, 0);
        }
    }
}
