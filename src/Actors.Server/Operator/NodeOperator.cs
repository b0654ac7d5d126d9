using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Compaction;
using Actors.Server.Data;
using Actors.Server.Diagnostics;
using Actors.Server.Hosting;
using Actors.Server.Http;
using Actors.Server.Node;
using Actors.Server.Problems;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Operator;

/// <summary>Operates the cluster through the node of this silo, which need not serve yet.</summary>
/// <param name="node">The node.</param>
/// <param name="problems">Completes a status.</param>
/// <param name="services">Those of the silo.</param>
/// <param name="time">The clock.</param>
internal sealed class NodeOperator(MembershipHost node, ClusterProblems problems, IServiceProvider services, [OwnClock] TimeProvider time)
    : IClusterOperator,
        IBackupSource,
        IBackupNode
{
    /// <summary>Makes the list of problems.</summary>
    public ClusterProblems Problems => problems;

    /// <summary>Compacts the cluster; null unless the registers of the silo run.</summary>
    public ClusterCompaction? Compaction => Silo?.GetService<ClusterCompaction>();

    public Task<ClusterStatus> GetStatusAsync(CancellationToken cancellationToken = default) =>
        problems.CompleteAsync(AskNodesAsync(cancellationToken), cancellationToken);

    /// <summary>What a maintainer asks for first.</summary>
    public async Task<SupportReport> ReportAsync(CancellationToken cancellationToken) =>
        new(
            node.Name,
            time.GetUtcNow(),
            SupportReport.VersionsNow,
            SupportReport.Show(services.GetRequiredService<IOptions<WriteOnceClusteringOptions>>().Value),
            await GetStatusAsync(cancellationToken),
            Silo?.GetService<IClusterFigures>() is { } figures ? await figures.AskAsync(cancellationToken) : null,
            services.GetRequiredService<RecentLines>().All
        );

    public Task<string?> ReplaceAsync(string name, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        node.Changes.ReplaceAsync(name, othersMayBeDown, cancellationToken);

    public Task<string?> ReplaceAtAsync(
        string name,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    ) => node.Changes.ReplaceAtAsync(name, address, othersMayBeDown, cancellationToken);

    public Task<string?> AddAsync(
        string name,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    ) => node.Changes.AddAsync(name, address, othersMayBeDown, cancellationToken);

    public Task<string?> RemoveAsync(string name, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        node.Changes.RemoveAsync(name, othersMayBeDown, cancellationToken);

    public Task<string?> SetAcceptorsAsync(int acceptors, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        node.Changes.SetAcceptorsAsync(acceptors, othersMayBeDown, cancellationToken);

    public Task<string?> SetZonesAsync(IReadOnlyDictionary<string, string>? zones = null, CancellationToken cancellationToken = default) =>
        node.Changes.SetZonesAsync(zones, cancellationToken);

    public Task<string?> HoldFormatAsync(CancellationToken cancellationToken = default) => node.Hold.HoldAsync(cancellationToken);

    public Task<string?> BeginFormatAsync(bool despiteClients = false, CancellationToken cancellationToken = default) =>
        node.Hold.BeginAsync(despiteClients, cancellationToken);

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

    /// <inheritdoc cref="LastBackup.ExpectAsync"/>
    public Task<string?> ExpectBackupsAsync(TimeSpan? every) => node.LastBackup.ExpectAsync(every);

    public async Task<CompactionSummary> CompactAsync(IProgress<string>? progress = null, CancellationToken cancellationToken = default)
    {
        var compaction = Compaction ?? throw new InvalidOperationException(CompactionEndpoint.NoRegisters);
        CompactionStatus last = null!;
        await foreach (var status in compaction.RunAsync(cancellationToken))
        {
            last = status;
            progress?.Report(status.Progress());
        }
        return last.Summary();
    }

    public Task<BackupSummary> BackUpAsync(
        Stream backup,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) => new BackupJob(this, progress, time).WriteAsync(backup, cancellationToken);

    public Task<BackupSummary> BackUpToFileAsync(
        string file,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) => new BackupJob(this, progress, time).WriteFileAsync(file, cancellationToken);

    public Task<BackupSummary> RestoreAsync(
        Stream backup,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) => new BackupJob(this, progress, time).RestoreAsync(backup, cancellationToken);

    public Task BackUpContinuouslyAsync(
        string directory,
        ContinuousBackupOptions? options = null,
        IProgress<BackupEvent>? progress = null,
        CancellationToken cancellationToken = default
    ) =>
        new BackupFollower(
            directory,
            (options ?? new()).Validated(),
            token => FindBackupNodeAsync(begins: true, token),
            progress,
            time
        ).RunAsync(cancellationToken);

    public async Task<BackupSummary> RestoreFromDirectoryAsync(
        string directory,
        DateTimeOffset? at = null,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    ) =>
        await new BackupJob(this, progress, time).RestoreAsync(
            (await BackupCatalog.ReadAsync(directory, cancellationToken)).At(at),
            cancellationToken
        );

    public Task<IBackupNode> FindBackupNodeAsync(bool begins, CancellationToken cancellationToken) => Task.FromResult<IBackupNode>(this);

    public Task<BackupHeader> BeginBackupAsync(CancellationToken cancellationToken) =>
        UnlessRefused(async () => (await node.Backups.BeginAsync(cancellationToken)).Cut.Header);

    public Task<BegunCut> BeginCutAsync(CutRequest request, CancellationToken cancellationToken) =>
        UnlessRefused(() => node.Chains.BeginAsync(request, cancellationToken));

    public Task<ChainPosition?> FindPositionAsync(Guid backup, CancellationToken cancellationToken) =>
        Task.FromResult(node.Backups.PositionOf(backup));

    public Task<byte[]?> ReadBackupAsync(Guid backup, string? after, CancellationToken cancellationToken) =>
        UnlessRefused(async () =>
            await node.Backups.ReadAsync(backup, after is null ? null : new RegisterKey(after), cancellationToken) is { } page
                ? PageCodec.Encode(page)
                : null
        );

    public Task EndBackupAsync(Guid backup, CancellationToken cancellationToken) =>
        UnlessRefused(() => node.Backups.EndAsync(backup, cancellationToken));

    public Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, CancellationToken cancellationToken) =>
        UnlessRefused(async () =>
        {
            var attempt = await node.Restores.BeginAsync(backup, format, cancellationToken);
            return new BegunRestore(attempt.Id, attempt.Logs is null);
        });

    public Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken) =>
        UnlessRefused(async () =>
        {
            await node.Restores.RestoreAsync(restore, PageCodec.Decode(page.Span), cancellationToken);
            return true;
        });

    public Task EndRestoreAsync(Guid restore, CancellationToken cancellationToken) =>
        UnlessRefused(async () =>
        {
            await node.Restores.EndAsync(restore, cancellationToken);
            return true;
        });

    /// <summary>The services of the silo; null before its registers run. Before, some of them would be made too early.</summary>
    private IServiceProvider? Silo => node.HasApplicationRegisters ? services : null;

    /// <summary>The nodes and acceptors of the application's registers.</summary>
    private ClusterLayout Layout
    {
        get
        {
            var options = services.GetRequiredService<IOptions<WriteOnceOptions>>().Value;
            return node.Configuration.LayoutOf(
                StoreIds.Registers,
                options.Nodes.Count == 0 ? node.Identity.ToLayout() : new ClusterLayout(options.Nodes, options.Acceptors)
            );
        }
    }

    private async Task<ClusterStatus> AskNodesAsync(CancellationToken cancellationToken)
    {
        var (asked, views) = (node.Reporter.StatusAsync(cancellationToken), ViewsAsync(cancellationToken));
        var guests = Silo?.GetService<IClusterFigures>()?.Guests ?? [];
        var status = StatusView.Of(node.Identity.ClusterId, Layout, await views, await asked, guests);
        var order = status.Decides ? await ReadOrderAsync(status.Format, cancellationToken) : node.Hold.Known;
        return status with { FormatHeld = order.IsHeld, DespiteClients = order.DespiteClients };
    }

    /// <summary>A status answers also without a quorum, and then has the last order that this node has read.</summary>
    private async Task<FormatOrder> ReadOrderAsync(int format, CancellationToken cancellationToken)
    {
        using var late = new CancellationTokenSource(node.Settings.Options.MessageTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        try
        {
            return node.NotVotingReason is null ? await node.Hold.ReadAsync(format, either.Token) : node.Hold.Known;
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            return node.Hold.Known;
        }
    }

    /// <summary>What the acceptors of the application's registers answer, over the path of decisions.</summary>
    private async Task<IReadOnlyList<NodeView>> ViewsAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (Silo?.GetService<IClusterInspector>() is { } inspector)
                return await inspector.GetNodesAsync(cancellationToken);
        }
        catch (SiloUnavailableException)
        {
            // It stops.
        }
        return [.. Layout.Nodes.Select(name => new NodeView(name, Answers: false, $"The silo of {node.Name} does not serve.", null, null))];
    }

    private async Task<RevertSummary> RevertAsync(Func<RevertJob, Task<RevertSummary>> run, RevertOptions? options, CancellationToken token)
    {
        try
        {
            var data = Silo?.GetService<StoredData>() ?? throw new InvalidOperationException("The registers of this silo are not running.");
            var job = new RevertJob(data, await AskNodesAsync(token), options ?? new(), token);
            // The caller may be a grain.
            return await Task.Run(() => run(job), token);
        }
        catch (RefusedException exception)
        {
            throw new BackupException(exception.Message, exception);
        }
    }

    private static async Task<T> UnlessRefused<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (Exception exception) when (exception is ClusteringException or BadHttpRequestException)
        {
            throw new BackupException(exception.Message, exception);
        }
    }
}
