using System.Collections.Concurrent;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Tool.Tests;

/// <summary>A node whose clock moves by a step with each cut. A base has the registers a and b, on a page each; an increment adds
/// one.</summary>
internal sealed class FakeChains(TimeSpan step) : IBackupNode
{
    private static readonly ChainPosition Whole = new(1, 0, new Dictionary<string, NoteCursor>(), [], IsProvisional: false);

    private readonly ConcurrentDictionary<Guid, Dictionary<string, NoteCursor>> _places = new();
    private long _cuts;
    private DateTimeOffset _now = new(2026, 1, 31, 14, 0, 0, 300, TimeSpan.Zero);

    public ConcurrentDictionary<Guid, CutRequest> Kept { get; } = new();

    public Timeline Timeline { get; set; } = new("production", []);

    /// <summary>Whether only the cursors tell the order, as in 0.6.</summary>
    public bool IsEarlier { get; set; }

    /// <summary>Thrown by each read while it returns an exception.</summary>
    public Func<Exception?> Failure { get; set; } = () => null;

    /// <summary>The second page of a base waits for it.</summary>
    public Task Slow { get; set; } = Task.CompletedTask;

    /// <summary>Follows until a number of events of a kind, and returns all events.</summary>
    public async Task<BackupEvent[]> FollowAsync(string directory, BackupEventKind until, int count, TimeSpan? keep = null)
    {
        using var end = new CancellationTokenSource(Hang.OfWait);
        var events = new Events(seen =>
        {
            if (seen.Count(each => each.Kind == until) == count)
                end.Cancel();
        });
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => NewFollower(directory, events, keep).RunAsync(end.Token));
        Assert.True(events.Count(each => each.Kind == until) >= count, string.Join('\n', events.TakeLast(10)));
        return [.. events];
    }

    public BackupFollower NewFollower(string directory, IProgress<BackupEvent>? events = null, TimeSpan? keep = null)
    {
        var options = new ContinuousBackupOptions
        {
            Every = TimeSpan.FromMilliseconds(10),
            Keep = keep,
            BytesPerSecond = null,
        };
        return new(directory, options, _ => Task.FromResult<IBackupNode>(this), events, TimeProvider.System);
    }

    /// <summary>Writes a chain without a follower, so that its times are known.</summary>
    public async Task<ChainFolder> WriteAsync(string directory, int increments)
    {
        var (writer, id) = (new ChainWriter(new() { Every = step }, null, TimeProvider.System), Guid.NewGuid());
        var chain = await writer.BeginAsync(directory, id, await BeginCutAsync(new(id, step, []), default), "", default);
        var (file, position) = await writer.FinishAsync(this, chain.Folder.PathOf(0), default);
        chain.Complete(file, position);
        while (chain.Files.Count <= increments)
            await writer.AppendAsync(this, chain, (await BeginCutAsync(new(id, step, [], Parent: position), default)).Header!, default);
        return chain.Folder;
    }

    /// <summary>Begins a timeline that was restored now.</summary>
    public void Restore(Timeline parent, bool isDrill = false) =>
        Timeline = new(parent.Cluster, [.. parent.Restores, Timeline.NumberAt(_now)], IsDrill: isDrill);

    public void Pass(TimeSpan time) => _now += time;

    public Task<BegunCut> BeginCutAsync(CutRequest request, CancellationToken cancellationToken)
    {
        var header = new BackupHeader(Guid.NewGuid(), _now, ["n1"], 1, 1, 13);
        _places[header.Id] = new() { ["n1"] = default(NoteCursor) with { Number = ++_cuts } };
        if (!IsEarlier)
            header = header with
            {
                Timeline = Timeline,
                Sequences = new Dictionary<string, long> { ["n1"] = _cuts },
            };
        (Kept[header.Id], _now) = (request, _now + step);
        return Task.FromResult(new BegunCut(Guid.Empty, header, Whole with { IsProvisional = true, Cursors = _places[header.Id] }));
    }

    public async Task<byte[]?> ReadBackupAsync(Guid backup, string? after, CancellationToken cancellationToken)
    {
        if (Failure() is { } failure)
            throw failure;
        if (!Kept.TryGetValue(backup, out var request))
            return null;
        var key = new RegisterKey(
            request.Parent is not null ? $"c{backup}"
            : after is null ? "a"
            : "b"
        );
        if (after is not null)
            await Slow.WaitAsync(cancellationToken);
        var decided = AcceptorState.Initial with { Chosen = new(ProposalId.New(), new RegisterValue(new byte[2000], "")) };
        return PageCodec.Encode(new([new(key, decided)], key.Value is "a" ? key : null));
    }

    public Task<ChainPosition?> FindPositionAsync(Guid backup, CancellationToken token) =>
        Task.FromResult<ChainPosition?>((Kept[backup].Parent ?? Whole) with { Cursors = _places[backup] });

    public Task EndBackupAsync(Guid backup, CancellationToken token) => Task.CompletedTask;

    public Task<BackupHeader> BeginBackupAsync(CancellationToken token) => throw new NotSupportedException();

    public Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, bool isDrill, CancellationToken token) =>
        throw new NotSupportedException();

    public Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken token) => throw new NotSupportedException();

    public Task VerifyRestoredAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken token) => throw new NotSupportedException();

    public Task EndRestoreAsync(Guid restore, CancellationToken token) => throw new NotSupportedException();

    private sealed class Events(Action<Events> onAdded) : ConcurrentQueue<BackupEvent>, IProgress<BackupEvent>
    {
        public void Report(BackupEvent value)
        {
            Enqueue(value);
            onAdded(this);
        }
    }
}
