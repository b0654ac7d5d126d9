using Actors.Storage.RocksDb.Pacing;

namespace Actors.Operations;

/// <summary>Verifies the chains of a follower again and again, one at a time and at a low rate.</summary>
internal sealed class ChainScrubber(TimeProvider time)
{
    /// <summary>The average rate for the chain that is being extended. Each other chain gets a tenth of it.</summary>
    private const double BytesPerSecond = 200_000;

    /// <summary>What opening a file counts as.</summary>
    private const int FileBytes = 16_000;

    private readonly Dictionary<ChainFolder, (long At, long Bytes)> _verified = [];
    private (BackupChain Chain, int Moments, Task<BackupChain> Read)? _pass;

    /// <summary>Ends with the present pass.</summary>
    public Task Pass => _pass?.Read ?? Task.CompletedTask;

    /// <summary>Notes a chain that has just been written and read back.</summary>
    public void Trust(BackupChain chain) => (chain.IsIntact, _verified[chain.Folder]) = (true, StampOf(chain));

    /// <summary>Makes a chain due at once.</summary>
    public void Suspect(BackupChain chain) => _verified.Remove(chain.Folder);

    /// <summary>Begins a pass over the chain that is most overdue, unless a pass is under way.</summary>
    public void Start(IEnumerable<BackupChain> chains, BackupChain? current, CancellationToken cancellationToken)
    {
        var whole = chains.Where(chain => !chain.IsUnfinished).Reverse();
        if (_pass is null && whole.MaxBy(chain => (Overdue(chain), chain == current)) is { } next && Overdue(next) >= 1)
            _pass = (next, next.Moments.Count, Task.Run(() => VerifyAsync(next.Folder, cancellationToken), cancellationToken));

        double Overdue(BackupChain chain) =>
            _verified.TryGetValue(chain.Folder, out var last)
                ? time.GetElapsedTime(last.At).TotalSeconds * BytesPerSecond / (chain == current ? 1 : 10) / last.Bytes
                : double.MaxValue;
    }

    /// <summary>Takes the result of a pass that has ended.</summary>
    /// <returns>The chain as it was known, and as its files are; null unless the two differ.</returns>
    public async Task<(BackupChain Known, BackupChain Found)?> TakeAsync()
    {
        if (_pass is not (var known, var moments, { IsCompleted: true } read))
            return null;
        (_pass, _verified[known.Folder]) = (null, StampOf(known));
        var found = await read;
        known.IsIntact = found.IsIntact;
        return found.Problem != known.Problem || found.Moments.Count < moments ? (known, found) : null;
    }

    /// <summary>The pause follows from the present size. Otherwise a chain that grows fast would never be due.</summary>
    private (long, long) StampOf(BackupChain chain) => (time.GetTimestamp(), FileBytes + chain.Files.Sum(file => FileBytes + file.Bytes));

    private async Task<BackupChain> VerifyAsync(ChainFolder folder, CancellationToken cancellationToken)
    {
        using var job = new WorkBudget(time).Begin("scrub of a backup", JobPriority.Unthrottled);
        job.RateLimit = BackupJob.GentleRate;
        return await BackupChain.ReadAsync(folder, ReadPagesAsync, cancellationToken);

        async Task ReadPagesAsync(string path)
        {
            using var file = await BackupFile.OpenAsync(path, cancellationToken);
            for (var (isWhole, paid) = (false, 0L); !isWhole; paid = file.Bytes)
            {
                isWhole = (await file.ReadAsync(cancellationToken)).Upto is null;
                await job.RestAsync(file.Bytes - paid, cancellationToken);
            }
            await file.ReadEndAsync(cancellationToken);
        }
    }
}
