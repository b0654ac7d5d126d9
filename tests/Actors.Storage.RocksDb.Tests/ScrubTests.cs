using System.Diagnostics;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>Damage arises while the store is open.</summary>
public sealed class ScrubTests : IDisposable
{
    private const int Registers = 2000;

    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(50);

    private readonly TempStore _directory = new();
    private readonly RocksDbRegisterStore _store;

    public ScrubTests()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows does not let a test write to the files of an open store.");
        _store = _directory.Open(options: FileDamage.Options);
        _store.Write(Batch(0, Registers));
        _store.Reopen();
        _store.Write(Batch(Registers, 1));
    }

    public static TheoryData<string> Harms =>
        [
            "data",
            "filter",
            "index",
            "footer",
            "truncated table",
            "missing table",
            "meta table",
            "log",
            "length in log",
            "missing log",
            "manifest",
            "current",
        ];

    public void Dispose()
    {
        _store.Dispose();
        _directory.Dispose();
    }

    [Theory, MemberData(nameof(Harms))]
    public async Task A_scrub_finds_damage_although_all_registers_are_cached(string harm)
    {
        Assert.All(Batch(0, Registers), row => Assert.Equal(row.Value, _store.Read(row.Key)));
        _directory.Suffer(harm);
        await Assert.ThrowsAsync<StoreException>(ScrubAsync);
        Assert.Null(_store.Verification.VerifiedAt);
        RequireOut();
    }

    [Fact]
    public async Task Writes_and_compactions_during_a_scrub_are_no_damage_and_its_time_is_stored()
    {
        var step = 0;
        await _store.Verification.ScrubAsync(Now, (_, _) =>
        {
            _store.Write(new SlotKey("log", step).Key, Accepted(1));
            _store.Trim(new SlotKey("log", ++step));
            return step is 3 or 4 ? _store.Compaction.RunAsync(Now) : Task.CompletedTask;
        });
        _store.Write(Batch(0, 60, new string('v', 50_000)));
        await ScrubAsync();
        _store.Reopen();
        Assert.Equal(Now, _store.Verification.VerifiedAt);
        await ScrubAsync();
    }

    [Fact]
    public async Task A_scrub_closes_no_store_without_a_permit_and_does_not_delay_the_closing()
    {
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _directory.Suffer("data");
        var scrub = _store.Verification.ScrubAsync(Now, (closes, _) =>
            closes && asked.TrySetResult() ? new TaskCompletionSource().Task : Task.CompletedTask
        );
        await Task.WhenAny(asked.Task, scrub);
        Assert.Null(_store.Failure);
        _store.Dispose();
        Assert.Contains("closed during a scrub", (await Assert.ThrowsAsync<StoreException>(() => scrub)).Message);
    }

    [Fact]
    public async Task A_permit_that_reads_the_store_does_not_block_its_reopening()
    {
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var scrub = _store.Verification.ScrubAsync(Now, (_, closing) =>
        {
            asked.SetResult();
            closing.WaitHandle.WaitOne();
            _store.Read(Key(0));
            return Task.CompletedTask;
        });
        await asked.Task;
        _store.Reopen();
        Assert.Contains("has closed during a scrub", (await Assert.ThrowsAsync<StoreException>(() => scrub)).Message);
    }

    [Fact]
    public async Task A_damaged_store_is_reopened_with_pauses_until_its_file_is_put_back()
    {
        var (table, intact) = (_directory.Largest(), File.ReadAllBytes(_directory.Largest()));
        _directory.Suffer("data");
        await Assert.ThrowsAsync<StoreException>(ScrubAsync);
        var (manifests, watch) = (new HashSet<string?>(), Stopwatch.StartNew());
        for (var request = 0; request < 30; request++)
        {
            Assert.Contains(StoreAdvice.Damaged, Assert.Throws<StoreException>(_store.Reopen).Message);
            // Each opening writes a new manifest.
            manifests.Add(StoreFile.FindManifest(_directory.Database));
        }
        Assert.InRange(manifests.Count, 3, 3 + watch.Elapsed.TotalSeconds);
        File.WriteAllBytes(table, intact);
        await Eventually.IsAsync("the store opens", () => Task.FromResult(Record.Exception(_store.Reopen) is null));
    }

    [Fact]
    public async Task A_requested_compaction_that_meets_damage_closes_the_store()
    {
        _directory.Suffer("data");
        await Assert.ThrowsAsync<StoreException>(() => _store.Compaction.RunAsync(Now));
        RequireOut();
    }

    [Fact]
    public async Task An_automatic_compaction_that_meets_damage_closes_the_store_without_a_write()
    {
        _directory.Suffer("data");
        // RocksDB merges four overlapping tables.
        for (var tables = 1; tables < 4; tables++)
        {
            _store.Write(Batch(0, 1));
            _store.Reopen();
        }
        await Eventually.IsAsync("the store has closed", () => Task.FromResult(_store.Failure is not null));
        RequireOut();
    }

    [Fact]
    public void A_backup_that_meets_damage_closes_the_store()
    {
        using var view = _store.Freeze();
        _directory.Suffer("data");
        Assert.Throws<StoreException>(() => view.ReadPage(null, int.MaxValue));
        RequireOut();
    }

    [Fact]
    public void Damage_deep_in_a_large_page_keeps_the_store_closed()
    {
        Files.FlipBit(_directory.Largest(), ^10_000);
        Assert.Throws<StoreException>(() => _store.ReadPage(null, int.MaxValue));
        RequireOut();
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_trim_or_purge_that_meets_damage_closes_the_store(bool purges)
    {
        _store.Write([
            .. Enumerable.Range(0, 2 * Registers).Select(slot => KeyValuePair.Create(new SlotKey("a", slot).Key, Accepted(slot))),
        ]);
        _store.Reopen();
        _directory.Suffer("data");
        if (purges)
            Assert.Throws<StoreException>(() => ((IRegisterStore)_store).Purge(["a"], []));
        else
            _store.Trim(new SlotKey("a", 2 * Registers));
        await _store.Sweeping;
        RequireOut();
    }

    private Task ScrubAsync() => _store.Verification.ScrubAsync(Now, (_, _) => Task.CompletedTask);

    private void RequireOut()
    {
        const string Command = ": actors replace node-1";
        Assert.Contains(Command, _store.Failure?.Message);
        Assert.Contains(Command, Assert.Throws<StoreException>(_store.Reopen).Message);
        _store.Dispose();
        Assert.Contains(Command, Assert.Throws<StoreException>(() => _directory.Open()).Message);
    }
}
