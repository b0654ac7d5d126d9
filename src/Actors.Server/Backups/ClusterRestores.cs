using System.Text.Json;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Protocol.Log;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Transport;

namespace Actors.Server.Backups;

/// <summary>Restores a backup into a new cluster. No node votes before all nodes have all of it durably. So if the restore is
/// interrupted, either no node is open, and a new attempt begins from nothing; or one is, and the others only have to open.</summary>
/// <param name="requests">Asks the nodes.</param>
/// <param name="own">This node's own part in backups.</param>
/// <param name="silo">What this node's silo is.</param>
/// <param name="time">The clock.</param>
internal sealed class ClusterRestores(NodeRequests requests, BackupNode own, Func<Applicant?> silo, TimeProvider time)
{
    private volatile RestoreAttempt? _attempt;

    /// <summary>A sentence for each reason why a restore cannot begin yet; empty if <see cref="BeginAsync"/> can answer.</summary>
    /// <param name="nodes">The names of all nodes.</param>
    /// <param name="answers">The descriptions of the nodes that answer.</param>
    public static string[] FindWaits(IEnumerable<string> nodes, IReadOnlyList<NodeDescription> answers)
    {
        string[] waits = [.. nodes.Select(WaitFor).OfType<string>()];
        return waits is [] && answers.All(node => node.IsPaused) && answers.Any(node => node.Configuration?.Format < Latest())
            ? [$"The nodes are moving to format {Latest()}."]
            : waits;

        int? Latest() => answers.Min(node => node.Formats?.Max);

        string? WaitFor(string name) =>
            answers.FirstOrDefault(node => node.Node == name) switch
            {
                null => $"{name} does not answer.",
                { IsPaused: true } or { NotVotingReason: RestoreRecord.UnderWay } => null,
                { NotVotingReason: { } reason } => $"{name}: {reason}",
                { Details.Decided: null } => $"{name} is starting.",
                _ => null,
            };
    }

    /// <summary>Prepares all nodes of this cluster, which must be new, for a backup. They answer nothing until
    /// <see cref="EndAsync"/>.</summary>
    /// <param name="backup">The id of the backup.</param>
    /// <param name="format">The format of the cluster that made the backup.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="ClusteringException">A node does not answer or is in use, or the backup has a later format.</exception>
    public async Task<RestoreAttempt> BeginAsync(Guid backup, int format, bool isDrill, CancellationToken cancellationToken)
    {
        if ((FormatRange.Present with { Max = own.Layout.Format }).RefusalOfStored(format) is { } refusal)
            throw new ClusteringException(refusal);
        // Before any node stops answering: the cluster may be in use, and the command a mistake.
        if (await FindOpenAsync(backup, cancellationToken) is { } open)
            return _attempt =
                open.IsDrill == isDrill
                    ? new RestoreAttempt(open.Attempt, null)
                    : throw new ClusteringException(
                        $"Some nodes already serve data. Finish the restore {(isDrill ? "without" : "with")} --drill."
                    );
        var record = new RestoreRecord(backup, Guid.NewGuid(), RestoreStage.Begun, isDrill);
        await requests.AskAllAsync(
            Wire.BeginRestore,
            JsonSerializer.SerializeToUtf8Bytes(record, WireJson.Default.RestoreRecord),
            cancellationToken
        );
        var logs = new RestoredLogs(
            // Each node leaves out the trimmed slots of its colocated states by itself.
            slot => own.Layout.IsColocated(slot.Key) ? 0 : TrimmedSlot.FloorOf(own.Read(slot.FloorKey)),
            Timeline.NumberAt(time.GetUtcNow()),
            new RestoreOrigin(backup, isDrill)
        );
        return _attempt = new RestoreAttempt(record.Attempt, logs);
    }

    /// <summary>Stores the next part of the backup on all nodes.</summary>
    /// <exception cref="ClusteringException">A node did not store it. Begin again.</exception>
    public async Task RestoreAsync(Guid attempt, StorePage page, CancellationToken cancellationToken)
    {
        var logs = Require(attempt).Logs ?? throw new ClusteringException("All nodes have the whole backup.");
        RequireServiceId(Require(attempt).ServiceLogs, page);
        // The floors come first in a backup. The nodes must know them before they get the slots.
        if (page.Registers.Where(register => SlotKey.IsFloor(register.Key)).ToList() is { Count: > 0 } floors)
            await StoreAsync(floors);
        var decisions = page.Registers.Where(register => !SlotKey.IsFloor(register.Key)).Select(StateRecord.Restored);
        await StoreAsync(logs.Take([.. decisions], page.Upto is null));

        Task StoreAsync(IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> registers) =>
            requests.AskAllAsync(Wire.RestorePage, RestoreNode.Encode(attempt, registers), cancellationToken);
    }

    /// <summary>Has all nodes compare their stores with a part of the backup, after they have stored all parts.</summary>
    /// <exception cref="ClusteringException">A node differs or does not answer. Begin again.</exception>
    public Task VerifyAsync(Guid attempt, StorePage page, CancellationToken cancellationToken)
    {
        var registers = page.Registers.Where(register => !RestoredLogs.Replaces(register.Key)).Select(StateRecord.Restored);
        return requests.AskAllAsync(Wire.VerifyRestored, RestoreNode.Encode(Require(attempt).Id, [.. registers]), cancellationToken);
    }

    /// <summary>Completes the restore: once all nodes have everything, they answer.</summary>
    /// <exception cref="ClusteringException">A node did not get the request. Begin again.</exception>
    public async Task EndAsync(Guid attempt, CancellationToken cancellationToken)
    {
        var id = JsonSerializer.SerializeToUtf8Bytes(attempt, WireJson.Default.Guid);
        if (Require(attempt).Logs is not null)
            await requests.AskAllAsync(Wire.EndRestore, id, cancellationToken);
        await requests.AskAllAsync(Wire.OpenRestored, id, cancellationToken);
    }

    /// <summary>The silo would be refused after the restore, or run on without the backup's reminders and events.</summary>
    private void RequireServiceId(HashSet<string> logs, StorePage page)
    {
        if (silo() is not { } applicant)
            return;
        var scopes = ServiceScope.Of(applicant.Declaration);
        foreach (var (key, _) in page.Registers)
            if (SlotKey.TryParse(key, out var slot) && scopes.Exists(scope => slot.Log.StartsWith(scope.Prefix, StringComparison.Ordinal)))
                logs.Add(slot.Log);
        if (page.Upto is null && applicant.ServiceIdRefusal(Roster.Empty, logs) is { } refusal)
            throw new ClusteringException(
                $"Node {applicant.Id.Name} does not fit the backup. {refusal} Then restart the nodes, and run the same command again."
            );
    }

    /// <summary>The attempt that has given everything to all nodes, if some of them are open and others are not.</summary>
    /// <exception cref="ClusteringException">All are open; or none is, and one of them takes no backup.</exception>
    private async Task<RestoreRecord?> FindOpenAsync(Guid backup, CancellationToken cancellationToken)
    {
        var (answers, problems) = await requests.AskAsync(
            own.Layout.Nodes,
            Wire.FindRestore,
            JsonSerializer.SerializeToUtf8Bytes(backup, WireJson.Default.Guid),
            NodeRequests.AnswerMax,
            cancellationToken
        );
        RestoreRecord?[] found = [.. answers.Values.Select(answer => JsonSerializer.Deserialize(answer, WireJson.Default.RestoreRecord))];
        if (found.Length > 0 && found.All(record => record is { Stage: RestoreStage.Open }))
            throw new ClusteringException("This backup was restored here before, and the cluster serves its data.");
        return found.FirstOrDefault(record => record is { Stage: RestoreStage.Open }) is { } open ? open
            : problems.Count == 0 ? null
            : throw new ClusteringException(string.Join(" ", problems));
    }

    private RestoreAttempt Require(Guid attempt) =>
        _attempt is { } present && present.Id == attempt
            ? present
            : throw new ClusteringException("This node was restarted, or another attempt was begun. Run the same command again.");
}

/// <summary>An attempt to restore a backup, which this node makes.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Logs">Prepares the parts; null if an earlier attempt has given all parts to all nodes, so that they only have to
/// open.</param>
internal sealed record RestoreAttempt(Guid Id, RestoredLogs? Logs)
{
    /// <summary>The logs so far whose names have a ServiceId.</summary>
    public HashSet<string> ServiceLogs { get; } = [];
}
