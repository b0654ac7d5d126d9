using Actors.Protocol.Node;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>RocksDB goes on if it cannot delete a write-ahead log whose writes are all in tables.</summary>
public sealed class ObsoleteLogTests : IDisposable
{
    private const int Logs = 3;

    private readonly TempStore _directory = new();

    public void Dispose() => _directory.Dispose();

    [Theory, InlineData(true), InlineData(false)]
    public void An_obsolete_log_is_ignored_and_deleted(bool reopens)
    {
        var obsolete = LeaveObsoleteLog(reopens);
        using var store = _directory.Open();
        Assert.All(Batch(0, Logs + 1), pair => Assert.Equal(pair.Value, store.Read(pair.Key)));
        Assert.False(File.Exists(obsolete));
    }

    [Fact]
    public void An_obsolete_log_does_not_hide_that_the_current_log_is_missing()
    {
        LeaveObsoleteLog(reopens: true);
        File.Delete(_directory.Log);
        Assert.Contains(StoreAdvice.Missing, Assert.Throws<StoreException>(() => _directory.Open()).Message);
    }

    /// <param name="reopens">Whether openings replace the logs, or full write buffers.</param>
    private string LeaveObsoleteLog(bool reopens)
    {
        using var store = _directory.Open(options: new() { WriteBufferBytes = 1 << 20 });
        // From here on nothing is written to the other family, which would keep the logs.
        store.Reopen();
        store.Note(Key(0), Accepted(0));
        using var before = _directory.Copy();
        var obsolete = _directory.Log;
        for (var number = 1; number <= Logs; number++)
        {
            var log = _directory.Log;
            if (reopens)
                store.Reopen();
            while (File.Exists(log))
                store.Write(Batch(100, 100), durable: false);
            store.Note(Key(number), Accepted(number));
        }
        store.Dispose();
        File.Copy(before.Log, obsolete);
        return obsolete;
    }
}
