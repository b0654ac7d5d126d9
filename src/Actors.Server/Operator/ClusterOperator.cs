using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Operator;

/// <summary>The entrance for the application's own code, which has every role.</summary>
internal sealed class ClusterOperator(
    IServiceProvider services,
    OperationPipeline pipeline,
    IOptions<WriteOnceClusteringOptions> clustering,
    IOptions<SiloOptions> silo,
    [OwnClock] TimeProvider time
) : IClusterOperator
{
    /// <summary>Carries out this silo's operations. The HTTP API uses the target for its own callers.</summary>
    public OperationTarget Target { get; } = clustering.Value.Votes ? new SiloTarget(services) : services.GetRequiredService<GuestTarget>();

    private OperationTarget Cluster => Guarded(Target);

    public Task<ClusterStatus> GetStatusAsync(CancellationToken token) => Cluster.CallAsync(NodeOperations.Status, new(), token);

    public Task<string?> ReplaceAsync(string node, bool othersMayBeDown, CancellationToken token) =>
        Cluster.ChangeAsync(NodeOperations.Replace, new(node, null, othersMayBeDown), token);

    public Task<string?> ReplaceAtAsync(string node, string address, bool othersMayBeDown, CancellationToken token) =>
        Cluster.ChangeAsync(NodeOperations.Replace, new(node, address, othersMayBeDown), token);

    public Task<string?> AddAsync(string node, string address, bool othersMayBeDown, CancellationToken token) =>
        Cluster.ChangeAsync(NodeOperations.Add, new(node, address, othersMayBeDown), token);

    public Task<string?> RemoveAsync(string node, bool othersMayBeDown, CancellationToken token) =>
        Cluster.ChangeAsync(NodeOperations.Remove, new(node, othersMayBeDown), token);

    public Task<string?> SetAcceptorsAsync(int acceptors, bool othersMayBeDown, CancellationToken token) =>
        Cluster.ChangeAsync(NodeOperations.SetAcceptors, new(acceptors, othersMayBeDown), token);

    public Task<string?> SetZonesAsync(IReadOnlyDictionary<string, string>? zones, CancellationToken token) =>
        Cluster.ChangeAsync(NodeOperations.SetZones, new(zones), token);

    public Task<string?> HoldFormatAsync(CancellationToken token) => Cluster.ChangeAsync(NodeOperations.HoldFormat, new(), token);

    public Task<string?> BeginFormatAsync(bool despiteClients, CancellationToken token) =>
        Cluster.ChangeAsync(NodeOperations.BeginFormat, new(despiteClients), token);

    public async Task<CompactionSummary> CompactAsync(IProgress<string>? progress, CancellationToken token)
    {
        try
        {
            return (await Cluster.CompactAsync(status => progress?.Report(status.Progress()), token)).Summary();
        }
        catch (Exception exception) when (exception is RefusedException or UnreachableException)
        {
            throw new ClusteringException(exception.Message, exception);
        }
    }

    public Task<RevertSummary> RevertStatesAsync(StateRevert revert, string undoFile, RevertOptions? options, CancellationToken token) =>
        RevertAsync(job => job.RevertAsync(revert, undoFile), options, token);

    public Task<RevertSummary> UndoRevertAsync(string undoFile, RevertOptions? options, CancellationToken token) =>
        RevertAsync(job => job.UndoAsync(undoFile), options, token);

    public Task<BackupSummary> BackUpAsync(Stream backup, IProgress<BackupProgress>? progress, CancellationToken token) =>
        RunAsync(job => job.WriteAsync(backup, token), progress, token);

    public Task<BackupSummary> BackUpToFileAsync(string file, IProgress<BackupProgress>? progress, CancellationToken token) =>
        RunAsync(job => job.WriteFileAsync(file, token), progress, token);

    public Task<BackupSummary> RestoreAsync(Stream backup, IProgress<BackupProgress>? progress, CancellationToken token) =>
        RunAsync(job => job.RestoreAsync(backup, token), progress, token);

    public Task<BackupSummary> RestoreFromDirectoryAsync(
        string directory,
        DateTimeOffset? at,
        IProgress<BackupProgress>? progress,
        CancellationToken token
    ) => RestoreMomentAsync(directory, new() { At = at }, progress, token);

    public Task<BackupSummary> RestoreMomentAsync(
        string backups,
        RestoreOptions options,
        IProgress<BackupProgress>? progress,
        CancellationToken token
    )
    {
        var choice = options.ToChoice();
        return RunAsync(RestoreChosenAsync, progress, token, options.Drill);

        async Task<BackupSummary> RestoreChosenAsync(BackupJob job)
        {
            var line = (await BackupCatalog.ReadAsync(backups, token)).LineOf(choice);
            return await line.UseAsync(choice, async (moment, warning) => await job.RestoreAsync(moment, token) with { Warning = warning });
        }
    }

    public Task<bool> PromoteAsync(CancellationToken token) => Cluster.CallAsync(BackupOperations.Promote, new(), token);

    public async Task<StateHistory> GetStateHistoryAsync(
        GrainId grain,
        string backups,
        DateTimeOffset? since,
        int limit,
        CancellationToken token
    )
    {
        var own = services.GetService<ClusterTimeline>() is { } timeline ? await timeline.GlanceAsync() : null;
        var reader = new HistoryReader(new() { Prefix = grain.ToString(), IsExact = true }, limit) { OwnTimeline = own?.Id };
        return await reader.ReadAsync(backups, since, token);
    }

    public Task BackUpContinuouslyAsync(
        string directory,
        ContinuousBackupOptions? options,
        IProgress<BackupEvent>? progress,
        CancellationToken token
    ) =>
        new BackupFollower(directory, (options ?? new()).Validated(), FindVoterAsync, progress, time)
        {
            OnException = exception => pipeline.Bugs.Note("the continuous backup", exception),
        }.RunAsync(token);

    private async Task<BackupSummary> RunAsync(
        Func<BackupJob, Task<BackupSummary>> run,
        IProgress<BackupProgress>? progress,
        CancellationToken token,
        bool isDrill = false
    )
    {
        try
        {
            return await run(new(await FindNodeAsync(token), progress, time) { IsDrill = isDrill });
        }
        catch (Exception exception) when (exception is ClusteringException or UnreachableException)
        {
            throw new BackupException(exception.Message, exception);
        }
    }

    private async Task<RevertSummary> RevertAsync(Func<RevertJob, Task<RevertSummary>> run, RevertOptions? options, CancellationToken token)
    {
        if (Target is SiloTarget)
            services.GetRequiredService<NodeReports>().RequireRegisters();
        try
        {
            var job = new RevertJob(await FindNodeAsync(token), await GetStatusAsync(token), options ?? new(), token);
            // The caller may be a grain.
            return await Task.Run(() => run(job), token);
        }
        catch (RefusedException exception)
        {
            throw new BackupException(exception.Message, exception);
        }
        catch (UnreachableException exception)
        {
            throw new ClusteringException(exception.Message, exception);
        }
    }

    /// <summary>One node for all calls of a job.</summary>
    private async Task<OperationTarget> FindNodeAsync(CancellationToken token) =>
        Guarded(Target is GuestTarget guest ? (await guest.FindAsync(token)).Node : Target);

    private async Task<IBackupNode> FindVoterAsync(CancellationToken token) =>
        Guarded(Target is GuestTarget guest ? await guest.FindVoterAsync(token) : Target);

    private OperationTarget Guarded(OperationTarget target) =>
        pipeline.For(OperationCaller.InCode(silo.Value.SiloName, nameof(IClusterOperator)), target);
}
