using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Http;
using Actors.Server.Membership;
using Actors.Server.Problems;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Operator;

/// <summary>Operates the cluster from a guest: asks the first node that answers.</summary>
/// <param name="guest">Knows the nodes.</param>
/// <param name="lists">For the problems, if the first node runs an earlier release.</param>
/// <param name="options">Those of the clustering.</param>
/// <param name="time">The clock.</param>
/// <param name="certificates">Those of this process; null without TLS.</param>
internal sealed class GuestOperator(
    MembershipGuest guest,
    NodeLists lists,
    IOptions<WriteOnceClusteringOptions> options,
    [OwnClock] TimeProvider time,
    ClusterCertificates? certificates = null
) : IClusterOperator, IBackupSource, IDisposable
{
    private readonly HttpMessageHandler _way = NodeClient.NewHandler(options.Value.ConnectTimeout, certificates, byName: false);

    /// <summary>The node that has begun the latest backup or restore for a caller of the HTTP API. It alone can go on with it.</summary>
    private volatile OperatorClient? _keeper;

    public async Task<ClusterStatus> GetStatusAsync(CancellationToken cancellationToken = default)
    {
        var (node, status) = await FindAsync(cancellationToken);
        node.Dispose();
        var voters = status.Nodes.Where(voter => voter.Votes).Select(voter => voter.Name);
        return status.HasProblemsElsewhere ? status.With(await lists.FindAsync(voters, cancellationToken)) : status;
    }

    public Task<string?> ReplaceAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        AskAsync(found => found.ReplaceAsync(node, null, othersMayBeDown, cancellationToken), cancellationToken);

    public Task<string?> ReplaceAtAsync(
        string node,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    ) => AskAsync(found => found.ReplaceAsync(node, address, othersMayBeDown, cancellationToken), cancellationToken);

    public Task<string?> AddAsync(
        string node,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    ) => AskAsync(found => found.AddAsync(node, address, othersMayBeDown, cancellationToken), cancellationToken);

    public Task<string?> RemoveAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        AskAsync(found => found.RemoveAsync(node, othersMayBeDown, cancellationToken), cancellationToken);

    public Task<string?> SetZonesAsync(IReadOnlyDictionary<string, string>? zones = null, CancellationToken cancellationToken = default) =>
        AskAsync(found => found.SetZonesAsync(zones, cancellationToken), cancellationToken);

    public Task<string?> SetAcceptorsAsync(int acceptors, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        AskAsync(found => found.SetAcceptorsAsync(acceptors, othersMayBeDown, cancellationToken), cancellationToken);

    public Task<string?> HoldFormatAsync(CancellationToken cancellationToken = default) =>
        AskAsync(found => found.HoldFormatAsync(cancellationToken), cancellationToken);

    public Task<string?> BeginFormatAsync(bool despiteClients = false, CancellationToken cancellationToken = default) =>
        AskAsync(found => found.BeginFormatAsync(despiteClients, cancellationToken), cancellationToken);

    public Task<RevertSummary> RevertStatesAsync(
        StateRevert revert,
        string undoFile,
        RevertOptions? options = null,
        CancellationToken cancellationToken = default
    ) => RevertAsync(job => job.RevertAsync(revert, undoFile), options, cancellationToken);

    public Task<RevertSummary> UndoRevertAsync(
        string undoFile,
        RevertOptions? options = null,
        CancellationToken cancellationToken = default
    ) => RevertAsync(job => job.UndoAsync(undoFile), options, cancellationToken);

    public async Task<CompactionSummary> CompactAsync(IProgress<string>? progress = null, CancellationToken cancellationToken = default)
    {
        try
        {
            var status = await AskAsync(
                node => node.CompactAsync(now => progress?.Report(now.Progress()), cancellationToken),
                cancellationToken
            );
            return status.Summary();
        }
        catch (RefusedException exception)
        {
            throw new ClusteringException(exception.Message, exception);
        }
    }

    public Task<BackupSummary> BackUpAsync(
        Stream backup,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) => RunAsync(node => new BackupJob(node, progress, time).WriteAsync(backup, cancellationToken), cancellationToken);

    public Task<BackupSummary> BackUpToFileAsync(
        string file,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) => RunAsync(node => new BackupJob(node, progress, time).WriteFileAsync(file, cancellationToken), cancellationToken);

    public Task<BackupSummary> RestoreAsync(
        Stream backup,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) => RunAsync(node => new BackupJob(node, progress, time).RestoreAsync(backup, cancellationToken), cancellationToken);

    public Task BackUpContinuouslyAsync(
        string directory,
        ContinuousBackupOptions? options = null,
        IProgress<BackupEvent>? progress = null,
        CancellationToken cancellationToken = default
    ) => new BackupFollower(directory, (options ?? new()).Validated(), FindVoterAsync, progress, time).RunAsync(cancellationToken);

    public Task<BackupSummary> RestoreFromDirectoryAsync(
        string directory,
        DateTimeOffset? at = null,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) =>
        RunAsync(
            async node =>
                await new BackupJob(node, progress, time).RestoreAsync(
                    (await BackupCatalog.ReadAsync(directory, cancellationToken)).At(at),
                    cancellationToken
                ),
            cancellationToken
        );

    public async Task<IBackupNode> FindBackupNodeAsync(bool begins, CancellationToken cancellationToken) =>
        // It has no connection of its own, so the one before needs no disposal.
        _keeper = begins || _keeper is null ? (await FindAsync(cancellationToken)).Node : _keeper;

    public void Dispose() => _way.Dispose();

    private async Task<RevertSummary> RevertAsync(Func<RevertJob, Task<RevertSummary>> run, RevertOptions? options, CancellationToken token)
    {
        try
        {
            return await AskAsync(async node => await run(new(node, await node.GetStatusAsync(token), options ?? new(), token)), token);
        }
        catch (RefusedException exception)
        {
            throw new BackupException(exception.Message, exception);
        }
    }

    private async Task<T> AskAsync<T>(Func<OperatorClient, Task<T>> call, CancellationToken cancellationToken)
    {
        using var node = (await FindAsync(cancellationToken)).Node;
        try
        {
            return await call(node);
        }
        catch (UnreachableException exception)
        {
            throw new ClusteringException(exception.Message, exception);
        }
    }

    private async Task<BackupSummary> RunAsync(Func<OperatorClient, Task<BackupSummary>> job, CancellationToken cancellationToken)
    {
        try
        {
            return await AskAsync(job, cancellationToken);
        }
        catch (ClusteringException exception)
        {
            throw new BackupException(exception.Message, exception);
        }
    }

    /// <summary>The first node that answers may have lost its disk, and then makes no backup until it is replaced.</summary>
    private async Task<IBackupNode> FindVoterAsync(CancellationToken cancellationToken)
    {
        var (first, status) = await FindAsync(cancellationToken);
        return status.Nodes.FirstOrDefault(node => node.Votes) is { } voter && guest.Addresses.TryGetValue(voter.Name, out var address)
            ? OperatorClient.At(address.ToString(), _way, certificates is not null, guest.Name)
            : first;
    }

    /// <summary>Finds a node before anything is asked of it: half a backup must not go on at another one. In the middle of an upgrade,
    /// it prefers an upgraded node.</summary>
    private async Task<(OperatorClient Node, ClusterStatus Status)> FindAsync(CancellationToken cancellationToken)
    {
        var problems = new List<string>();
        (OperatorClient, ClusterStatus)? earlier = null;
        foreach (var address in guest.Addresses.Values)
        {
            var node = OperatorClient.At(address.ToString(), _way, certificates is not null, guest.Name);
            try
            {
                var status = await node.GetStatusAsync(cancellationToken);
                if (!status.IsFromEarlierNode)
                    return (node, status);
                // It has no connection of its own, so it needs no disposal.
                earlier ??= (node, status);
            }
            catch (Exception exception) when (exception is UnreachableException or RefusedException)
            {
                node.Dispose();
                problems.Add(exception.Message);
            }
        }
        return earlier ?? throw new ClusteringException($"No node answers guest '{guest.Name}'. {string.Join(" ", problems)}");
    }
}
