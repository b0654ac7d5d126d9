using System.Text.Json;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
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
    private static readonly TimeSpan PatienceMin = TimeSpan.FromMilliseconds(50),
        PatienceMax = TimeSpan.FromMilliseconds(800);

    private volatile BackupState? _backup;

    /// <summary>Makes the nodes freeze their stores at one moment.</summary>
    /// <exception cref="ClusteringException">Too few nodes vote, or they never paused at the same time.</exception>
    public async Task<BackupState> BeginAsync(CancellationToken cancellationToken)
    {
        for (var patience = PatienceMin; ; patience *= 2)
        {
            var (backup, layout) = (Guid.NewGuid(), own.Layout);
            var hold = JsonSerializer.SerializeToUtf8Bytes(
                new HoldRequest(backup, layout.Epoch, 2 * (int)patience.TotalMilliseconds),
                WireJson.Default.HoldRequest
            );
            var (held, problems) = await requests.AskAsync(layout.Nodes, Wire.Hold, hold, patience, cancellationToken);
            // At this moment all of them are paused. A node that is still paused when it is released has been paused all the time.
            var (sources, late) = await requests.AskAsync(
                held.Keys,
                Wire.Release,
                Encode(backup),
                NodeRequests.AnswerMax,
                cancellationToken
            );
            if (layout.Covers(sources.Keys))
                return _backup = new BackupState(backup, layout) { Sources = [.. sources.Keys] };
            if (patience >= PatienceMax)
                throw TooFew([.. problems, .. late]);
            await Task.Delay(patience, time, cancellationToken);
        }
    }

    /// <summary>Reads a part of a backup: see <see cref="BackupPages.Merge"/> and <see cref="FloorFilter"/>.</summary>
    /// <param name="id">The id of the backup.</param>
    /// <param name="after">The key after which the part begins; null for the first.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>Null if this node does not make that backup, or no longer has it.</returns>
    /// <exception cref="ClusteringException">Too few nodes have their frozen states.</exception>
    public async Task<StorePage?> ReadAsync(Guid id, RegisterKey? after, CancellationToken cancellationToken)
    {
        if (_backup is not { } backup || backup.Id != id)
            return null;
        var filter = new FloorFilter(after, await MergeAsync(backup, after, cancellationToken));
        if (backup.Floors is { } last)
            filter.Take(last.After, last.Page);
        while (filter.After is { } from)
        {
            var floors = await MergeAsync(backup, from, cancellationToken);
            filter.Take(from, floors);
            backup.Floors = new(from, floors);
        }
        return filter.Page;
    }

    /// <summary>The caller has stored the whole backup. Only the caller knows that: its disk may refuse the last page. The nodes release
    /// their frozen states, which keep deleted data on their disks. One that misses this does so after
    /// <see cref="BackupNode.KeptFor"/>.</summary>
    /// <returns>Whether it is the backup that this node makes.</returns>
    public async Task<bool> EndAsync(Guid id, CancellationToken cancellationToken)
    {
        if (_backup is not { } backup || backup.Id != id || Interlocked.CompareExchange(ref _backup, null, backup) != backup)
            return false;
        own.Metrics?.OnBackup();
        await requests.AskAsync(backup.Layout.Nodes, Wire.EndBackup, Encode(id), PatienceMax, cancellationToken);
        return true;
    }

    private async Task<StorePage> MergeAsync(BackupState backup, RegisterKey? after, CancellationToken cancellationToken)
    {
        var request = JsonSerializer.SerializeToUtf8Bytes(
            new FrozenPageRequest(backup.Id, after?.Value),
            WireJson.Default.FrozenPageRequest
        );
        var (answers, problems) = await requests.AskAsync(
            backup.Sources,
            Wire.FrozenPage,
            request,
            NodeRequests.AnswerMax,
            cancellationToken
        );
        if (!backup.Layout.Covers(answers.Keys))
            throw TooFew(problems);
        // A caller that goes back may get lower floors now.
        if (answers.Count < backup.Sources.Count)
            (backup.Sources, backup.Floors) = ([.. answers.Keys], null);
        var pages = answers.ToDictionary(answer => answer.Key, answer => PageCodec.Decode(answer.Value));
        backup.Generation ??= StoreGeneration.LatestOf(pages.Values);
        return BackupPages.Merge(backup.Layout, backup.Generation.Advance(pages));
    }

    private static byte[] Encode(Guid id) => JsonSerializer.SerializeToUtf8Bytes(id, WireJson.Default.Guid);

    private static ClusteringException TooFew(IReadOnlyList<string> problems) =>
        new($"Too few nodes have a part in the backup. {string.Join(" ", problems)}");
}

/// <summary>A backup that this node makes from the frozen states of the nodes.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Layout">The layout of the frozen nodes.</param>
internal sealed record BackupState(Guid Id, ClusterLayout Layout)
{
    /// <summary>The nodes whose states it contains. A node that was missing once stays out.</summary>
    public required IReadOnlyCollection<string> Sources { get; set; }

    /// <summary>That of all its pages, even if the only node that is in it drops out; null before the first page.</summary>
    public StoreGeneration? Generation { get; set; }

    /// <summary>The floors that were last read for a <see cref="FloorFilter"/>. They mostly serve the next page too.</summary>
    public FloorPage? Floors { get; set; }

    internal sealed record FloorPage(RegisterKey After, StorePage Page);
}
