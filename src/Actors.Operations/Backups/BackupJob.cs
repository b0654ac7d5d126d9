using Actors.GrainState.Purges;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Operations;

/// <summary>Backs a cluster up, and restores a backup into a new one.</summary>
/// <param name="node">A node of the cluster.</param>
/// <param name="progress">Told how far it is; null if it does not matter.</param>
/// <param name="time">The clock.</param>
internal sealed class BackupJob(IBackupNode node, IProgress<BackupProgress>? progress, TimeProvider time)
{
    /// <summary>The bytes in a second that callers hardly notice.</summary>
    public const long GentleRate = 8_000_000;

    private static readonly TimeSpan RetryFor = TimeSpan.FromSeconds(30),
        Pause = TimeSpan.FromSeconds(1);

    /// <summary>How much to read in a second at most; null for no limit.</summary>
    public long? BytesPerSecond { get; init; } = GentleRate;

    /// <summary>Whether restored states keep their age. By default they get their full <c>ExpireAfter</c> again: they may have been in use
    /// until the loss, however old the backup is.</summary>
    public bool KeepsAges { get; init; }

    /// <summary>Whether a restore gives a drill.</summary>
    public bool IsDrill { get; init; }

    /// <summary>Gets the <see cref="RestoredWork"/>, before the restored cluster opens.</summary>
    public Action<IReadOnlyList<string>>? OnOpening { get; init; }

    /// <summary>If set, each node compares its store with the backup before the cluster opens, and this is told how far that is. The
    /// backup must not be a pipe.</summary>
    public IProgress<BackupProgress>? Verification { get; init; }

    /// <summary>Backs the cluster up.</summary>
    /// <param name="backup">Gets the backup.</param>
    /// <param name="cancellationToken">Interrupts it. Then there is no backup.</param>
    /// <exception cref="BackupException">There is no whole backup.</exception>
    /// <exception cref="UnreachableException">The node does not answer.</exception>
    public async Task<BackupSummary> WriteAsync(Stream backup, CancellationToken cancellationToken) =>
        await EndAsync(await CopyAsync(await BeginAsync(backup, cancellationToken), cancellationToken), cancellationToken);

    /// <summary>Backs the cluster up into a file, which has its name only once it is whole. Goes on with what an interrupted run has
    /// left, if the cluster still keeps that backup.</summary>
    /// <param name="path">The file. It must not exist.</param>
    /// <param name="cancellationToken">Interrupts it.</param>
    /// <inheritdoc cref="WriteAsync" path="/exception"/>
    public async Task<BackupSummary> WriteFileAsync(string path, CancellationToken cancellationToken)
    {
        var written = await new WholeFile(path) { Resumes = true }.WriteAsync(async file =>
            await CopyAsync(await GoOnAsync(file, cancellationToken) ?? await BeginAsync(file, cancellationToken), cancellationToken)
        );
        return await EndAsync(written, cancellationToken);
    }

    /// <summary>Restores a backup into the cluster, which must be new. If it can be read twice, nothing begins before the backup is
    /// known to be whole.</summary>
    /// <param name="backup">The backup.</param>
    /// <param name="cancellationToken">Interrupts it. Then the cluster waits for the same backup to be restored again.</param>
    /// <exception cref="BackupException">The backup is not whole, or the cluster refuses.</exception>
    /// <exception cref="UnreachableException">The node does not answer.</exception>
    public async Task<BackupSummary> RestoreAsync(IBackup backup, CancellationToken cancellationToken)
    {
        long? total = backup.Size is null ? null : await backup.VerifyAsync(progress, cancellationToken);
        using var pages = await backup.OpenAsync(cancellationToken);
        var attempt = await node.BeginRestoreAsync(pages.Header.Id, pages.Header.Format, IsDrill, cancellationToken);
        var (expiring, work) = (0L, new RestoredWork());
        var registers = await SendAsync(pages, total, progress, RestorePageAsync, cancellationToken);
        if (Verification is not null && !attempt.IsWhole)
        {
            using var again = await backup.OpenAsync(cancellationToken);
            await SendAsync(again, total, Verification, VerifyPageAsync, cancellationToken);
        }
        OnOpening?.Invoke(work.Names);
        await node.EndRestoreAsync(attempt.Id, cancellationToken);
        return BackupSummary.Of(pages, registers) with { ExpiringStates = expiring };

        Task RestorePageAsync(StorePage page)
        {
            work.Take(page);
            expiring += page.Registers.Count(register => NoteIn(register) is not null);
            return attempt.IsWhole ? Task.CompletedTask : node.RestoreAsync(attempt.Id, Encode(page), cancellationToken);
        }

        Task VerifyPageAsync(StorePage page) => node.VerifyRestoredAsync(attempt.Id, Encode(page), cancellationToken);
    }

    /// <inheritdoc cref="RestoreAsync(IBackup, CancellationToken)"/>
    public Task<BackupSummary> RestoreAsync(Stream backup, CancellationToken cancellationToken) =>
        RestoreAsync(new StreamedBackup(backup), cancellationToken);

    /// <returns>The number of registers.</returns>
    private static async Task<long> SendAsync(
        IBackupPages pages,
        long? total,
        IProgress<BackupProgress>? progress,
        Func<StorePage, Task> send,
        CancellationToken cancellationToken
    )
    {
        var (registers, sending) = (0L, Task.CompletedTask);
        for (var isWhole = false; !isWhole; )
        {
            // The next page is read while the nodes work on this one.
            var page = await pages.ReadAsync(cancellationToken);
            await sending;
            sending = send(page);
            (registers, isWhole) = (registers + page.Registers.Count, page.Upto is null);
            progress?.Report(
                new()
                {
                    Registers = registers,
                    Total = total,
                    Bytes = pages.Bytes,
                }
            );
        }
        await sending;
        return registers;
    }

    private byte[] Encode(StorePage page) =>
        PageCodec.Encode(KeepsAges ? page : page with { Registers = [.. page.Registers.Select(WithoutAge)] });

    private static KeyValuePair<RegisterKey, AcceptorState> WithoutAge(KeyValuePair<RegisterKey, AcceptorState> register) =>
        NoteIn(register) is { } note ? new(register.Key, register.Value with { Chosen = note }) : register;

    private static Proposal? NoteIn(KeyValuePair<RegisterKey, AcceptorState> register) =>
        PurgeList.Covers(register.Key) ? ExpiryNote.Voided(register.Value.Chosen) : null;

    private async Task<Written> BeginAsync(Stream backup, CancellationToken cancellationToken) =>
        new(await BackupFile.CreateAsync(backup, await node.BeginBackupAsync(cancellationToken), cancellationToken));

    /// <summary>Cuts an unfinished file off after its last whole page; or empties it, if the cluster does not keep that backup.</summary>
    public async Task<Written?> GoOnAsync(FileStream file, CancellationToken cancellationToken)
    {
        Written? found = null;
        try
        {
            for (found = new(await BackupFile.OpenAsync(file, cancellationToken)); !found.IsWhole; )
                found = found.And(await found.File.ReadAsync(cancellationToken));
        }
        catch (BackupException)
        {
            // The rest is missing, or not whole.
        }
        if (found is not null && await node.ReadBackupAsync(found.File.Header.Id, found.After, cancellationToken) is null)
            found = null;
        file.SetLength(found?.File.Bytes ?? 0);
        file.Position = file.Length;
        return found;
    }

    /// <summary>Copies the remaining pages from the node.</summary>
    public async Task<Written> CopyAsync(Written written, CancellationToken cancellationToken)
    {
        // This process cannot see the nodes' callers. A busy cluster answers slowly, so it is asked less.
        using var job = new WorkBudget(time).Begin("backup", BytesPerSecond <= GentleRate ? JobPriority.Copy : JobPriority.Unthrottled);
        job.RateLimit = BytesPerSecond;
        Task<byte[]>? ahead = null;
        while (!written.IsWhole)
        {
            var part = await (ahead ?? ReadAsync(written, job, cancellationToken));
            var page = PageCodec.Decode(part);
            written = written.And(page);
            ahead = written.IsWhole || BytesPerSecond <= GentleRate ? null : ReadAsync(written, job, cancellationToken);
            await written.File.WriteAsync(part, cancellationToken);
            Tell(written, page.Total);
            await job.RestAsync(part.Length, cancellationToken);
        }
        return written;
    }

    private async Task<BackupSummary> EndAsync(Written written, CancellationToken cancellationToken)
    {
        await EndAsync(written.File.Header.Id, cancellationToken);
        return written.Summary;
    }

    /// <summary>Tells the node that a backup is stored.</summary>
    public async Task EndAsync(Guid backup, CancellationToken cancellationToken)
    {
        try
        {
            await node.EndBackupAsync(backup, cancellationToken);
        }
        catch (Exception exception) when (exception is BackupException or UnreachableException or OperationCanceledException)
        {
            // The backup is good all the same. At worst, an alert says that it is missing.
        }
    }

    /// <summary>Reads the next page, and asks again while nodes are gone for a moment.</summary>
    private async Task<byte[]> ReadAsync(Written written, BackgroundJob job, CancellationToken cancellationToken)
    {
        byte[]? part = null;
        await job.RetryAsync(AskAsync, ShouldRetry, Pause, cancellationToken);
        return part ?? throw new BackupException("The cluster does not keep this backup any more. Start a new backup.");

        async Task AskAsync() => part = await node.ReadBackupAsync(written.File.Header.Id, written.After, cancellationToken);

        bool ShouldRetry(Exception exception, TimeSpan waited)
        {
            var retries = exception is BackupException or UnreachableException && waited < RetryFor;
            if (retries)
                Tell(written, null, exception.Message);
            return retries;
        }
    }

    private void Tell(Written written, long? total, string? waitsFor = null) => progress?.Report(written.Progress(total, waitsFor));
}
