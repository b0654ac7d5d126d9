using Actors.Operations;

namespace Actors.Server.Clustering;

/// <summary>Operates a cluster: shows how it is, changes its nodes, compacts them, and makes and restores backups. A service of every silo
/// with <c>UseWriteOnce</c> or <c>UseWriteOnceClustering</c>. A guest has a node do it.</summary>
/// <remarks><see cref="BackupFiles"/> checks a backup, and saves what is left of a cluster that has lost a majority of its
/// disks.</remarks>
public interface IClusterOperator
{
    /// <summary>Asks all nodes how they are, and all silos for their <see cref="ClusterStatus.Problems"/>. Answers also while there is no
    /// quorum, and before the silo serves.</summary>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>The cluster as this silo sees it. A node that does not answer within a second or two is silent.</returns>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    /// <exception cref="ClusteringException">This silo is a guest, and no node answers.</exception>
    Task<ClusterStatus> GetStatusAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Writes a backup: all that was decided before the call, and nothing whose cause is missing. Callers go on meanwhile, and a majority
    /// of the nodes must vote. It reads at most 8 MB a second, and waits up to half a minute for nodes that are gone for a moment.
    /// </summary>
    /// <param name="backup">Gets the backup. If the call throws, what it has got is no backup.</param>
    /// <param name="progress">Told how far it is; null if that does not matter.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>What the backup has.</returns>
    /// <exception cref="BackupException">The cluster refuses, or too few nodes are left to go on. The message says why.</exception>
    Task<BackupSummary> BackUpAsync(
        Stream backup,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Writes a backup into a file, which has its name only once the backup is whole and on the disk. On Unix, only its owner can
    /// read it. Goes on with what an interrupted call has left (<c>.part</c>), if that was less than 10 minutes ago.</summary>
    /// <param name="file">The path of the file, on the machine of this silo. There must be no such file yet, and its directory must
    /// exist.</param>
    /// <param name="progress">Told how far it is; null if that does not matter.</param>
    /// <param name="cancellationToken">Interrupts the call.</param>
    /// <returns>What the backup has.</returns>
    /// <exception cref="BackupException">The cluster refuses, too few nodes are left to go on, or the file cannot be written. The message
    /// says why.</exception>
    Task<BackupSummary> BackUpToFileAsync(
        string file,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Restores a backup into this cluster, which must be new: all its nodes run, and nothing was decided. Start them with
    /// <see cref="Server.Hosting.WriteOnceNodeOptions.Restore"/>, so that the application waits. Until the call ends, no register
    /// answers. If it is interrupted, call it again with the same backup.
    /// </summary>
    /// <param name="backup">The backup, from its begin. If the stream can seek, the whole backup is checked first.</param>
    /// <param name="progress">Told how far it is; null if that does not matter.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>What the backup has.</returns>
    /// <exception cref="BackupException">The backup is not whole, or the cluster refuses: a node does not answer, or the cluster is in use.
    /// The message says which.</exception>
    Task<BackupSummary> RestoreAsync(
        Stream backup,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Backs the cluster up until the call is cancelled, as <c>actors backup --follow</c> does: a full backup, then increments.
    /// A later call continues where this one ends. It reports failures, and tries again.</summary>
    /// <param name="directory">A directory on the machine of this silo, for this cluster alone. It is created if it is missing.</param>
    /// <param name="options">The defaults if null.</param>
    /// <param name="progress">Told of each file and each failure, from any thread; null if that does not matter.</param>
    /// <param name="cancellationToken">Ends the call, with an <see cref="OperationCanceledException"/>.</param>
    /// <exception cref="BackupException">The directory cannot be written, or another follower writes to it.</exception>
    /// <exception cref="ArgumentOutOfRangeException">An option is out of its range.</exception>
    Task BackUpContinuouslyAsync(
        string directory,
        ContinuousBackupOptions? options = null,
        IProgress<BackupEvent>? progress = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Does the same as <see cref="RestoreAsync"/> with a chosen moment and timeline, or as a drill.</summary>
    /// <param name="backups">A directory of backups, or one backup, on the machine of this silo.</param>
    /// <returns>What was restored. Check its <see cref="BackupSummary.Warning"/>.</returns>
    /// <exception cref="BackupException">The moment is missing, ambiguous or damaged, or the cluster refuses.</exception>
    /// <exception cref="ArgumentException">The options name both a time and a moment.</exception>
    Task<BackupSummary> RestoreMomentAsync(
        string backups,
        RestoreOptions options,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Ends a restore drill permanently. The application's background work starts within seconds.</summary>
    /// <returns>Whether the cluster was a drill.</returns>
    /// <exception cref="ClusteringException">No quorum answers, and the outcome is unknown. Call it again.</exception>
    Task<bool> PromoteAsync(CancellationToken cancellationToken = default);

    /// <summary>Does the same as <see cref="RestoreAsync"/> with one moment of a directory of backups.</summary>
    /// <param name="directory">The directory, on the machine of this silo.</param>
    /// <param name="at">The last moment at or before this time is restored; null for the latest. A time without a fraction includes its
    /// second.</param>
    /// <param name="progress">Told how far it is; null if that does not matter.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>What was restored, and its moment.</returns>
    /// <exception cref="BackupException">There is no such moment, one of its files is bad, or the cluster refuses.</exception>
    Task<BackupSummary> RestoreFromDirectoryAsync(
        string directory,
        DateTimeOffset? at = null,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Replaces the stores that a node has lost by its present, new ones. The new stores inherit what the other nodes hold, and then vote.
    /// A repeated call changes nothing.
    /// </summary>
    /// <param name="node">The name of the node. It must run with its new stores.</param>
    /// <param name="othersMayBeDown">Whether to go on although another node does not vote. If the disk of that node is lost too,
    /// decisions that only the lost stores held are lost permanently, even if the old disks are found. Nodes in the zone of the replaced
    /// one may be down without this.</param>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the node is not replaced, with what to do; null if it is being replaced.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    Task<string?> ReplaceAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default);

    /// <summary>Does the same as <see cref="ReplaceAsync"/> for a node that runs with its new stores at another address.</summary>
    /// <param name="node">The name of the node.</param>
    /// <param name="address">Its <c>host:port</c> from now on, as in its own configuration. The other nodes find it there, whatever they
    /// are configured with.</param>
    /// <param name="othersMayBeDown">See <see cref="ReplaceAsync"/>.</param>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the node is not replaced, with what to do; null if it is being replaced.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    Task<string?> ReplaceAtAsync(string node, string address, bool othersMayBeDown = false, CancellationToken cancellationToken = default);

    /// <summary>
    /// Adds a node. It must run with an empty data directory and <see cref="Hosting.WriteOnceClusteringOptions.Join"/>. It inherits its
    /// share of what the other nodes hold, and then votes. A repeated call changes nothing.
    /// </summary>
    /// <param name="node">The name of the node.</param>
    /// <param name="address">Its <c>host:port</c>, as in the configuration of the nodes.</param>
    /// <param name="othersMayBeDown">See <see cref="ReplaceAsync"/>.</param>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the node is not added, with what to do; null if it is being added, or was before.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    Task<string?> AddAsync(string node, string address, bool othersMayBeDown = false, CancellationToken cancellationToken = default);

    /// <summary>
    /// Removes a node, which may be down. The other nodes inherit what it has kept. If it runs, let it run until they have: then it can be
    /// stopped. A repeated call changes nothing.
    /// </summary>
    /// <param name="node">The name of the node.</param>
    /// <param name="othersMayBeDown">See <see cref="ReplaceAsync"/>.</param>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the node is not removed, with what to do; null if it is being removed, or was by the latest change.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    Task<string?> RemoveAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default);

    /// <summary>
    /// Has another number of nodes keep each register, those of the clustering included. New acceptors inherit what the others hold. Before
    /// acceptors leave, the others inherit; then the cluster takes a second step by itself, as soon as all nodes vote. A repeated call
    /// changes nothing.
    /// </summary>
    /// <param name="acceptors">3 or 5, and no more than there are nodes.</param>
    /// <param name="othersMayBeDown">See <see cref="ReplaceAsync"/>.</param>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the number does not change, with what to do; null if it is being changed, or was before.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    Task<string?> SetAcceptorsAsync(int acceptors, bool othersMayBeDown = false, CancellationToken cancellationToken = default);

    /// <summary>
    /// Moves the nodes to zones, so that no zone holds a majority of a register's acceptors. Callers go on meanwhile. The cluster moves one
    /// node after the other by itself, each as soon as all nodes vote; it is done when <see cref="ClusterStatus.Settled"/> is true. A
    /// repeated call changes nothing.
    /// </summary>
    /// <param name="zones">The zone of each node that changes, by the node's name; null or empty for the zones in the nodes' settings.
    /// Afterwards every node must have one.</param>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the zones do not change, with what to do; null if they are being changed, or were before.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    Task<string?> SetZonesAsync(IReadOnlyDictionary<string, string>? zones = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Keeps the cluster in its present format until <see cref="BeginFormatAsync"/>, so that the way back to the earlier release stays
    /// open after an upgrade. The hold is durable, and <see cref="ClusterStatus.FormatHeld"/> shows it. It may be set before an upgrade or
    /// in the middle of one. A repeated call changes nothing.
    /// </summary>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the format is not held; null if it is.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    /// <exception cref="InvalidOperationException">This silo's node is not running.</exception>
    Task<string?> HoldFormatAsync(CancellationToken cancellationToken = default);

    /// <summary>
    /// Lifts the hold of <see cref="HoldFormatAsync"/>, and ends the wait for a stopped application. The next format then begins once all
    /// nodes, guests and connected Orleans clients read it: <see cref="ClusterStatus.Next"/> names those that it waits for.
    /// </summary>
    /// <param name="despiteClients">Whether the format begins although <see cref="ClusterStatus.EarlierClients"/> are connected. These
    /// can then only call grains. It is ignored while the node reads no later format.</param>
    /// <param name="cancellationToken">Ends the call; what it has proposed may be decided all the same.</param>
    /// <returns>Why the cluster refuses; null if it does not.</returns>
    /// <inheritdoc cref="HoldFormatAsync" path="/exception"/>
    Task<string?> BeginFormatAsync(bool despiteClients = false, CancellationToken cancellationToken = default);

    /// <summary>Erases cleared and overwritten state from the files of all nodes now, while they serve, as <c>actors compact</c> does.
    /// It also erases the delivered events of streams that are past their retention. Older backups keep that data.</summary>
    /// <param name="progress">Told how far it is, in words for people; null if that does not matter.</param>
    /// <param name="cancellationToken">Ends the call. A node that has begun to compact goes on.</param>
    /// <returns>Whether all is erased, and the ids that stay. If a node is down, it is not: call again when that is back.</returns>
    /// <exception cref="ClusteringException">This silo is a guest, and no node answers or compacts.</exception>
    /// <exception cref="InvalidOperationException">The registers of this silo's node are not running.</exception>
    Task<CompactionSummary> CompactAsync(IProgress<string>? progress = null, CancellationToken cancellationToken = default);

    /// <summary>Takes states back to a moment while the cluster runs, as <c>actors state revert</c> does. It makes a plan, syncs it to a
    /// file, and writes each value as a new version if the state has not been written since the plan. If it is interrupted, call it again
    /// with the same arguments: it finishes that plan.</summary>
    /// <param name="revert">Which states, and which moment.</param>
    /// <param name="undoFile">The path of a new file on the machine of this silo, which gets the replaced values. On Unix, only its owner
    /// can read it.</param>
    /// <param name="options">How it runs; null for the defaults.</param>
    /// <param name="cancellationToken">Interrupts the call.</param>
    /// <returns>What was done. Without an <see cref="RevertSummary.UndoFile"/> it is only the plan.</returns>
    /// <exception cref="ArgumentException">No grain type or prefix is named.</exception>
    /// <exception cref="BackupException">A file cannot be used, the plan is refused, or the run with this file has ended.</exception>
    /// <exception cref="RegisterException">No quorum answers. Some states may be changed: call it again.</exception>
    /// <exception cref="ClusteringException">This silo is a guest, and its node does not answer. Call it again.</exception>
    /// <exception cref="InvalidOperationException">The registers of this silo's node are not running.</exception>
    Task<RevertSummary> RevertStatesAsync(
        StateRevert revert,
        string undoFile,
        RevertOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Takes back a revert, also an unfinished one, in each state that still has what the revert wrote. If it is interrupted, call
    /// it again.</summary>
    /// <param name="undoFile">The file of that revert. The undo leaves one of its own, with <c>.redo</c> after this path.</param>
    /// <param name="options">How it runs; null for the defaults.</param>
    /// <param name="cancellationToken">Interrupts the call.</param>
    /// <inheritdoc cref="RevertStatesAsync" path="/returns|/exception"/>
    Task<RevertSummary> UndoRevertAsync(string undoFile, RevertOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>Reads the versions of a grain's states from backups, as <c>actors state history</c> does. It asks no node.</summary>
    /// <param name="grain">As in <c>GrainId.Parse("cart/ada")</c>.</param>
    /// <param name="backups">The path of a directory of backups, on the machine of this silo.</param>
    /// <param name="since">It begins with the last backup at or before this time; null to read all files.</param>
    /// <param name="limit">The most versions, at least 1.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <returns>The latest versions, and what changed with each.</returns>
    /// <exception cref="BackupException">There is no backup at that path.</exception>
    Task<StateHistory> GetStateHistoryAsync(
        GrainId grain,
        string backups,
        DateTimeOffset? since = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    ) => new HistoryReader(new() { Prefix = grain.ToString(), IsExact = true }, limit).ReadAsync(backups, since, cancellationToken);
}
