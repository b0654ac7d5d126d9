using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Client.Tests;

/// <summary>Backups of a node in memory: what a killed command has left, and streams.</summary>
public sealed class BackupJobTests : IDisposable
{
    private readonly TempDirectory _directory = new();
    private readonly FakeBackupNode _node = new("a", "b", "c");

    private string File => Path.Combine(_directory.Path, "backup");

    /// <summary>The command was killed after the last page, before the file got its name.</summary>
    [Fact]
    public async Task A_whole_file_without_its_name_gets_it_and_nothing_more()
    {
        var first = await BackUpAsync();
        System.IO.File.Move(File, $"{File}.part");
        Assert.Equal(first, await BackUpAsync());
        Assert.Equal(1, _node.Begun);
        Assert.Equal(first.Bytes, new FileInfo(File).Length);
    }

    [Fact]
    public async Task What_is_left_of_a_page_is_read_again()
    {
        var first = await BackUpAsync();
        var whole = await System.IO.File.ReadAllBytesAsync(File);
        foreach (var length in new[] { whole.Length - 1, whole.Length / 2, 3, 0 })
        {
            System.IO.File.Delete(File);
            await System.IO.File.WriteAllBytesAsync($"{File}.part", whole[..length]);
            Assert.Equal(first.Bytes, (await BackUpAsync()).Bytes);
            Assert.Equal(whole.Length, new FileInfo(File).Length);
        }
    }

    /// <summary>A stream that can be read once, such as that of a request or a pipe.</summary>
    [Fact]
    public async Task A_stream_is_restored_as_it_was_written()
    {
        using var stream = new MemoryStream();
        var job = new BackupJob(_node, null, TimeProvider.System);
        await job.WriteAsync(stream, TestContext.Current.CancellationToken);
        await using var once = new ReadOnce(stream.ToArray());
        await job.RestoreAsync(once, TestContext.Current.CancellationToken);
        Assert.Equal(["a", "b", "c"], _node.Restored);
        Assert.True(_node.IsOpen);
    }

    /// <summary>The end is missing: the cluster stays closed, and a whole copy can follow.</summary>
    [Fact]
    public async Task A_cluster_does_not_open_with_a_part_of_a_stream()
    {
        using var stream = new MemoryStream();
        var job = new BackupJob(_node, null, TimeProvider.System);
        await job.WriteAsync(stream, TestContext.Current.CancellationToken);
        await using var once = new ReadOnce(stream.ToArray()[..^1]);
        await Assert.ThrowsAsync<BackupException>(() => job.RestoreAsync(once, TestContext.Current.CancellationToken));
        Assert.False(_node.IsOpen);
    }

    public void Dispose() => _directory.Dispose();

    private Task<BackupSummary> BackUpAsync() =>
        new BackupJob(_node, null, TimeProvider.System).WriteFileAsync(File, TestContext.Current.CancellationToken);

    private sealed class ReadOnce(byte[] content) : MemoryStream(content)
    {
        public override bool CanSeek => false;
    }

    /// <summary>Has one register a page.</summary>
    private sealed class FakeBackupNode(params string[] keys) : IBackupNode
    {
        private Guid _backup;

        public int Begun { get; private set; }

        public List<string> Restored { get; } = [];

        public bool IsOpen { get; private set; }

        public Task<BackupHeader> BeginBackupAsync(CancellationToken cancellationToken)
        {
            (_backup, Begun) = (Guid.NewGuid(), Begun + 1);
            return Task.FromResult(new BackupHeader(_backup, DateTimeOffset.UnixEpoch, ["n1", "n2", "n3"], 3, 0, 1));
        }

        public Task<byte[]?> ReadBackupAsync(Guid backup, string? after, CancellationToken cancellationToken)
        {
            if (backup != _backup)
                return Task.FromResult<byte[]?>(null);
            var key = new RegisterKey(keys.First(key => string.CompareOrdinal(key, after) > 0));
            var page = new StorePage([new(key, AcceptorState.Initial)], key.Value == keys[^1] ? null : key, keys.Length);
            return Task.FromResult<byte[]?>(PageCodec.Encode(page));
        }

        public Task<BegunCut> BeginCutAsync(CutRequest request, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<ChainPosition?> FindPositionAsync(Guid backup, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task EndBackupAsync(Guid backup, CancellationToken cancellationToken) => Task.CompletedTask;

        public Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, bool isDrill, CancellationToken cancellationToken) =>
            Task.FromResult(new BegunRestore(Guid.NewGuid(), IsWhole: false));

        public Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken)
        {
            Restored.AddRange(PageCodec.Decode(page.Span).Registers.Select(register => register.Key.Value));
            return Task.CompletedTask;
        }

        public Task VerifyRestoredAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task EndRestoreAsync(Guid restore, CancellationToken cancellationToken)
        {
            IsOpen = true;
            return Task.CompletedTask;
        }
    }
}
