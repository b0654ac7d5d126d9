using System.Text.Json;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Clustering;
using Actors.Server.Transport;

namespace Actors.Server.Node;

/// <summary>Keeps the <see cref="BackupRecord"/> on every node, as a local record in the store of the membership. So no backup contains it,
/// and its sync delays no register of the application. A node that has missed it gets it with the next backup or status.</summary>
internal sealed class LastBackup(MembershipSettings settings, KnownCluster cluster, MembershipStore store, MembershipPaxos paxos)
{
    private static readonly TimeSpan EveryMax = TimeSpan.FromDays(366);

    private volatile BackupRecord? _known;
    private volatile bool _hasData;

    /// <summary>The moment of the latest backup that this node knows of.</summary>
    public DateTimeOffset? TakenAt => Shared?.TakenAt;

    /// <summary>What this node tells the others; null if its store cannot be read.</summary>
    public BackupRecord? Shared => _known ?? TryRead(ReadStored);

    /// <summary>Whether this node has data of the application in files, and knows of no backup.</summary>
    public bool IsMissing =>
        Shared is { TakenAt: null }
        && (_hasData = _hasData || TryRead(() => store.Others.Any(other => other is { Directory: not null, TakesBackup: false })));

    private DateTimeOffset Now => settings.WallClock.GetUtcNow();

    /// <summary>A caller has stored a backup. That has succeeded even if no node can record it.</summary>
    /// <param name="takenAt">Its moment.</param>
    /// <param name="every">The interval of its follower; null for a single backup.</param>
    public Task NoteAsync(DateTimeOffset takenAt, TimeSpan? every) =>
        SpreadAsync(new(takenAt, every > TimeSpan.Zero && every <= EveryMax ? new(every, Now) : null));

    /// <summary>Records what a follower reports, if that has changed.</summary>
    public Task ReportAsync(FollowerReport report) =>
        report == (Shared?.Reported?.Report ?? new()) ? Task.CompletedTask : SpreadAsync(new(Reported: new(report, Now)));

    /// <summary>Sets the interval of backups, or none, and forgets the last report. Returns why that is refused, or null.</summary>
    /// <exception cref="ClusteringException">Too few nodes have stored it.</exception>
    public async Task<string?> ExpectAsync(TimeSpan? every) =>
        every <= TimeSpan.Zero || every > EveryMax ? $"The interval must be above 0 and at most {EveryMax.Days} days."
        : await SpreadAsync(new(Expected: new(every, Now), Reported: new(new(), Now))) > cluster.Nodes.Count / 2 ? null
        : throw new ClusteringException("Too few nodes have stored the interval.");

    /// <summary>If the nodes of a status differ, gives them the latest record, in the background.</summary>
    public void Repair(IEnumerable<MembershipNodeStatus> nodes)
    {
        if (paxos.NotVotingReason is null && BackupRecord.AllOf(nodes).ToHashSet() is { Count: > 1 } records)
            _ = SpreadAsync(BackupRecord.Merge(records, Now));
    }

    /// <summary>Merges a record into the stored one.</summary>
    /// <exception cref="StoreException">It is unknown whether it is stored.</exception>
    /// <exception cref="InvalidOperationException">The node does not vote, so the sender may be of another cluster.</exception>
    public Task TakeAsync(BackupRecord told) =>
        paxos.NotVotingReason is { } refusal
            ? throw new InvalidOperationException(refusal).Expected()
            : paxos.Node.DoAsync(acceptors =>
            {
                var (key, stored) = (NodeKeys.OwnBackup, ReadStored());
                var merged = BackupRecord.Merge([stored, told], Now);
                if (merged != stored)
                    acceptors.Note(key, OwnRecord.ToProposal(key, merged, WireJson.Default.BackupRecord, "application/json"));
                _known = merged;
            });

    /// <returns>How many nodes have stored it in time.</returns>
    private async Task<int> SpreadAsync(BackupRecord record)
    {
        await Detached.FromCaller();
        var body = JsonSerializer.SerializeToUtf8Bytes(record, WireJson.Default.BackupRecord);
        var told = await Task.WhenAll(
            cluster.Nodes.Select(node =>
                NodeCalls.TellAsync(node, token => SendAsync(node, token), settings.Options.MessageTimeout, settings.Time)
            )
        );
        return told.Count(isStored => isStored);

        Task SendAsync(string node, CancellationToken token) =>
            node == settings.Node ? TakeAsync(record) : cluster.Peers.PostAsync(node, Wire.LastBackup, body, token);
    }

    private BackupRecord ReadStored() =>
        OwnRecord.In(store.Opened.Read(NodeKeys.OwnBackup), WireJson.Default.BackupRecord) ?? BackupRecord.None;

    /// <summary>A node whose store has failed or is closed still answers a status and a scrape.</summary>
    private static T? TryRead<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is StoreException or InvalidOperationException)
        {
            return default;
        }
    }
}
