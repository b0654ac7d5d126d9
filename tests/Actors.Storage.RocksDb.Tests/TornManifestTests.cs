using Actors.Protocol.Node;
using static Actors.Storage.RocksDb.Tests.Sample;

namespace Actors.Storage.RocksDb.Tests;

/// <summary>The second page of the manifest's last record reads as zeros: after a power loss, or after damage.</summary>
public sealed class TornManifestTests : IDisposable
{
    private const int PageBytes = 4096;

    private readonly TempStore _directory = new();

    public TornManifestTests()
    {
        using var store = _directory.Open();
        store.Write(Batch(0, 10), durable: true);
        store.Reopen();
        store.Write(Batch(10, 10), durable: true);
    }

    private string ManifestPath => StoreFile.FindManifest(_directory.Database)!;

    public void Dispose() => _directory.Dispose();

    [Theory, InlineData(0, true), InlineData(30, true), InlineData(200, false)]
    public void It_is_cut_off_unless_the_zeros_may_hide_another_table(int zerosAfter, bool opens)
    {
        Tear(File.ReadAllBytes(ManifestPath), zerosAfter);
        Expect(opens);
    }

    [Theory]
    [InlineData("flush", true)]
    [InlineData("flush", false)]
    [InlineData("compaction", true)]
    [InlineData("compaction", false)]
    [InlineData("opening", false)]
    public void The_record_of_a_table_is_cut_off_only_while_its_inputs_exist(string work, bool hasInputs)
    {
        using var before = Do(work);
        foreach (var input in new DirectoryInfo(before.Database).GetFiles().Where(_ => hasInputs))
            if (Path.Combine(_directory.Database, input.Name) is var path && !File.Exists(path))
                input.CopyTo(path);
        var manifest = File.ReadAllBytes(ManifestPath);
        var inLastTable = manifest.AsSpan().LastIndexOf("FileChecksumCrc32c"u8);

        Tear(manifest[..LogRecord.WholeLength(manifest.AsSpan(0, inLastTable))], zerosAfter: 0);

        Expect(opens: hasInputs);
    }

    /// <returns>The files before the work.</returns>
    private TempStore Do(string work)
    {
        using var directory = StoreDirectory.Acquire(_directory.Path);
        using var database = RegisterDatabase.Open(directory, new());
        if (work is "flush")
        {
            // A fourth table would start a compaction, whose record would be the last.
            database.Files.Rewrite(database.Meta, KeyRange.All);
            using var batch = new WriteBatch();
            batch.Put("any"u8, "value"u8, database.Meta);
            database.Write(batch, durable: true);
        }
        var before = _directory.Copy();
        if (work is "flush")
            database.Files.Flush(database.Meta);
        if (work is "compaction")
            database.Files.Rewrite(database.Files.Registers, KeyRange.All);
        return before;
    }

    private void Tear(byte[] wholeRecords, int zerosAfter)
    {
        using var file = File.Create(ManifestPath);
        file.Write(wholeRecords);
        LogRecord.Append(file, [.. Enumerable.Repeat((byte)7, PageBytes)]);
        file.Position = PageBytes;
        file.Write(new byte[file.Length - PageBytes + zerosAfter]);
    }

    private void Expect(bool opens)
    {
        var manifest = File.ReadAllBytes(ManifestPath);
        using (var salvage = new StoreSalvage(_directory.Path))
            Assert.Equal(!opens, salvage.IsDamaged);
        if (opens)
        {
            using var store = _directory.Open();
            Assert.All(Batch(0, 20), pair => Assert.Equal(pair.Value, store.Read(pair.Key)));
            return;
        }
        Assert.Contains(StoreAdvice.Damaged, Assert.Throws<StoreException>(() => _directory.Open()).Message);
        Assert.Equal(manifest, File.ReadAllBytes(ManifestPath));
    }
}
