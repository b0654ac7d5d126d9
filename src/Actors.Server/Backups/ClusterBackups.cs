using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Transport;

namespace Actors.Server.Backups;

/// <summary>Makes backups of a cluster's registers while callers go on. All nodes pause together for some milliseconds, and freeze their
/// stores. The backup is their state at that moment: see <see cref="BackupPages"/>.</summary>
/// <param name="requests">Asks the nodes.</param>
/// <param name="own">This node's own part in backups.</param>
/// <param name="time">The clock.</param>
internal sealed class ClusterBackups(NodeRequests requests, BackupNode own, TimeProvider time)
{
    private static readonly TimeSpan TimeoutMin = TimeSpan.FromMilliseconds(50),
        TimeoutMax = TimeSpan.FromMilliseconds(800);

    private readonly KeptBackups<BackupState> _backups = new(time);

    /// <summary>Is told of each cut that can be restored from now on.</summary>
    public Func<Cut, Task> OnStored { get; init; } = _ => Task.CompletedTask;

    /// <summary>Begins a single backup.</summary>
    /// <inheritdoc cref="CutAsync" path="/exception"/>
    public async Task<BackupState> BeginAsync(CancellationToken cancellationToken)
    {
        // A new cluster draws its identity now, so that the backup has it.
        await ((Task)own.Timeline.ReadAsync(cancellationToken)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Keep(new FullBackup(await CutAsync(null, null, _ => true, cancellationToken), requests));
    }

    /// <summary>Makes nodes freeze their stores at one moment.</summary>
    /// <param name="request">That of a chain; null for a single backup.</param>
    /// <param name="nodes">The nodes to ask; null for all.</param>
    /// <param name="isGood">Whether a cut of enough nodes needs no further attempt. The last one is returned in any case.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="ClusteringException">Too few nodes vote, or they never paused at the same time.</exception>
    public async Task<Cut> CutAsync(
        CutRequest? request,
        IEnumerable<string>? nodes,
        Predicate<Cut> isGood,
        CancellationToken cancellationToken
    )
    {
        for (var timeout = TimeoutMin; ; timeout *= 2)
        {
            var id = Guid.NewGuid();
            var isKept = false;
            try
            {
                var (cut, problems) = await AttemptAsync(id, request, nodes, timeout, cancellationToken);
                if (isKept = cut.Layout.Covers(cut.Stores.Keys) && (isGood(cut) || timeout >= TimeoutMax))
                    return cut;
                if (timeout >= TimeoutMax)
                    throw BackupState.TooFew(problems);
            }
            finally
            {
                if (!isKept)
                    Abandon(id);
            }
            await Task.Delay(timeout, time, cancellationToken);
        }
    }

    /// <summary>Has the nodes release a cut that no caller will read. The node that made it fail may hang, so nothing waits.</summary>
    public void Abandon(Guid cut) => ThawAsync(cut, own.Layout.Nodes, CancellationToken.None).Ignore();

    /// <summary>Lets callers read a backup.</summary>
    public BackupState Keep(BackupState backup)
    {
        _backups.Add(backup.Id, LaneOf(backup.Cut.Request), backup);
        _backups.Supersede(backup.Id);
        return backup;
    }

    /// <summary>Reads a part of a backup, in the form of <see cref="PageCodec"/>.</summary>
    /// <param name="id">The id of the backup.</param>
    /// <param name="after">The key after which the part begins; null for the first.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>Null if this node does not make that backup, or no longer has it.</returns>
    /// <exception cref="ClusteringException">Too few nodes have their frozen states.</exception>
    public async Task<byte[]?> ReadAsync(Guid id, RegisterKey? after, CancellationToken cancellationToken) =>
        _backups.Find(id) is { } backup ? await backup.ReadAsync(after, cancellationToken) : null;

    /// <inheritdoc cref="BackupState.Position"/>
    public ChainPosition? PositionOf(Guid id) => _backups.Find(id)?.Position;

    /// <summary>The caller has stored the whole backup. Only the caller knows that: its disk may refuse the last page. The nodes release
    /// their frozen states, which keep deleted data on their disks, and their notes up to the cut. One that misses this does so
    /// later.</summary>
    /// <returns>Whether it is a backup that this node makes.</returns>
    public async Task<bool> EndAsync(Guid id, CancellationToken cancellationToken)
    {
        if (_backups.Remove(id) is not { } backup)
            return false;
        // An increment counts only once its base is whole.
        var counted = backup.Position?.IsProvisional == true ? Task.CompletedTask : OnStored(backup.Cut);
        await Task.WhenAll(counted, ThawAsync(id, backup.Cut.Layout.Nodes, cancellationToken));
        if (backup is { Cut.Request: { Parent: not null } request, Position: { } position })
            await AdvanceAsync(backup.Sources, new(request.Chain, position.Cursors, []), cancellationToken);
        return true;
    }

    /// <summary>Tells nodes how far a chain has come.</summary>
    /// <returns>Where each store stands that can be frozen, and what the other nodes have said instead.</returns>
    public async Task<(Dictionary<string, StorePlace> Stores, IReadOnlyList<string> Problems)> AdvanceAsync(
        IEnumerable<string> nodes,
        AdvanceRequest request,
        CancellationToken cancellationToken
    )
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(request, WireJson.Default.AdvanceRequest);
        var (answers, problems) = await requests.AskAsync(nodes, Wire.AdvanceChain, body, 2 * TimeoutMax, cancellationToken);
        return (answers.ToDictionary(answer => answer.Key, answer => WireJson.Read(answer.Value, WireJson.Default.StorePlace)), problems);
    }

    private async Task<(Cut Cut, string[] Problems)> AttemptAsync(
        Guid id,
        CutRequest? request,
        IEnumerable<string>? nodes,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var (layout, now) = (own.Layout, time.GetUtcNow());
        var hold = JsonSerializer.SerializeToUtf8Bytes(
            new HoldRequest(id, layout.Epoch, 2 * (int)timeout.TotalMilliseconds, request?.Chain, LaneOf(request)),
            WireJson.Default.HoldRequest
        );
        var (held, problems) = await requests.AskAsync(nodes ?? layout.Nodes, Wire.Hold, hold, timeout, cancellationToken);
        // At this moment all of them are paused. A node that is still paused when it is released has been paused all the time.
        var (sources, late) = await requests.AskAsync(held.Keys, Wire.Release, Encode(id), NodeRequests.AnswerMax, cancellationToken);
        var stores = sources.Keys.ToDictionary(node => node, node => WireJson.Read(held[node], WireJson.Default.StorePlace));
        var clocks = stores.ToDictionary(store => store.Key, store => store.Value.Clock ?? now);
        clocks.TryAdd(requests.Node, now);
        return (new(id, layout, clocks, stores, request), [.. problems, .. late]);
    }

    private async Task ThawAsync(Guid cut, IEnumerable<string> nodes, CancellationToken cancellationToken) =>
        await requests.AskAsync(nodes, Wire.EndBackup, Encode(cut), TimeoutMax, cancellationToken);

    private static string? LaneOf(CutRequest? request) =>
        request is null ? null : $"{request.Chain}/{(request.Parent is null ? "base" : "increment")}";

    private static byte[] Encode(Guid id) => JsonSerializer.SerializeToUtf8Bytes(id, WireJson.Default.Guid);
}
