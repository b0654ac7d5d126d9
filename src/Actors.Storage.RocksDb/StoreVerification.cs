using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Storage.RocksDb;

/// <summary>Waits until a scrub may take its next step.</summary>
/// <param name="closesStore">Whether that step closes the store, so that an earlier permission is not enough.</param>
/// <param name="cancellationToken">Ends the wait.</param>
internal delegate Task ScrubPermit(bool closesStore, CancellationToken cancellationToken);

/// <summary>
/// Finds damage in an open store before a caller needs the data, and closes the store. A scrub verifies the files, then the registers.
/// Votes do not wait for it: every read of a register verifies its checksum too, so no answer rests on a damaged record.
/// </summary>
internal sealed class StoreVerification : IDisposable
{
    public const int PageBytes = 64 * 1024;

    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(250);

    private readonly StoreDirectory _directory;
    private readonly RegisterDatabase _database;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _lock = new();
    private readonly Timer _watch;
    private DateTimeOffset? _verifiedAt;

    public StoreVerification(StoreDirectory directory, RegisterDatabase database)
    {
        (_directory, _database, _verifiedAt) = (directory, database, TimeMark.Verified.Read(database));
        _watch = new(_ => WatchCompactions(), null, WatchInterval, WatchInterval);
        AppDomain.CurrentDomain.ProcessExit += OnExit;
    }

    /// <summary>Completes when the scrubs so far have ended, with any result.</summary>
    public Task Running { get; private set; } = Task.CompletedTask;

    /// <summary>When the last complete scrub began; null if none is recorded.</summary>
    public DateTimeOffset? VerifiedAt
    {
        get
        {
            lock (_lock)
                return _verifiedAt;
        }
    }

    /// <summary>Verifies all checksums of the store.</summary>
    /// <param name="now">The next <see cref="VerifiedAt"/>; null to record nothing.</param>
    /// <param name="permit">Asked before each step.</param>
    /// <exception cref="StoreException">The store is damaged, has closed, or is not accessible.</exception>
    public Task ScrubAsync(DateTimeOffset? now, ScrubPermit permit)
    {
        lock (_lock)
        {
            var scrub = ScrubAfterAsync(Running, now, permit);
            Running = EndOfAsync(scrub);
            return scrub;
        }

        static async Task EndOfAsync(Task scrub) => await scrub.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>The scrub of <see cref="RocksDbStoreOptions.VerifyOnOpen"/>. Damage closes the store, which reports it.</summary>
    public async Task ScrubOnOpenAsync(WorkBudget budget)
    {
        using var job = budget.Begin("scrubbing", JobPriority.Low);
        await ScrubAsync(now: null, (_, closing) => job.RestAsync(0, closing)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Stops between two steps. The database is not used afterwards.</summary>
    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= OnExit;
        _stopping.Cancel();
        _watch.Dispose();
        Task running;
        lock (_lock)
            running = Running;
        running.Wait();
    }

    /// <summary>Timers still fire while an exiting process destroys RocksDB's static tables, and a call would then crash.</summary>
    private void OnExit(object? sender, EventArgs arguments) => Dispose();

    private void WatchCompactions()
    {
        try
        {
            lock (_lock)
                if (!_stopping.IsCancellationRequested)
                    _database.CheckBackgroundWork();
        }
        catch (OutOfMemoryException)
        {
            // The next tick checks again. An exception in a timer would end the process.
        }
    }

    private async Task ScrubAfterAsync(Task earlier, DateTimeOffset? now, ScrubPermit permit)
    {
        await earlier.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await AwaitAsync(permit, closesStore: false).ConfigureAwait(false);
            await VerifyFilesAsync(permit).ConfigureAwait(false);
            RegisterKey? after = null;
            await RunStepsAsync(() => !TryVerify(ref after) || after is not null, permit).ConfigureAwait(false);
            if (now is null)
                return;
            TimeMark.Verified.Write(_database, now);
            lock (_lock)
                _verifiedAt = now;
        }
        catch (OperationCanceledException exception) when (_stopping.IsCancellationRequested)
        {
            throw new StoreException($"The store at '{_directory.Path}' has closed during a scrub.", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StoreException($"The store at '{_directory.Path}' cannot be scrubbed: {exception.Message}", exception);
        }
    }

    private async Task VerifyFilesAsync(ScrubPermit permit)
    {
        foreach (var log in WriteAheadLog.Logs(_directory.Database))
            await VerifyAsync(Path.GetFileName(log), () => _database.WrittenPartOf(log), () => File.Exists(log), permit)
                .ConfigureAwait(false);
        if (FindMissingLog() is not null)
        {
            await AwaitAsync(permit, closesStore: true).ConfigureAwait(false);
            // Again, because RocksDB may have been replacing the log.
            if (FindMissingLog() is { } missing)
                throw _database.FailUnreadable(missing);
        }
        foreach (var file in Files())
            await VerifyAsync(file.Name, () => file, () => Files().Exists(used => used.Name == file.Name), permit).ConfigureAwait(false);

        List<StoreFile> Files() => _database.Files.ListFiles(_directory.Database);
    }

    private IOException? FindMissingLog()
    {
        try
        {
            _database.Files.CurrentLog();
            return null;
        }
        catch (IOException missing) when (StoreAdvice.IsLoss(missing))
        {
            return missing;
        }
    }

    /// <summary>A file that RocksDB has replaced meanwhile does not count: a compaction verifies what it reads.</summary>
    private async Task VerifyAsync(string name, Func<StoreFile> find, Func<bool> isUsed, ScrubPermit permit)
    {
        try
        {
            using var steps = find().VerifyInSteps().GetEnumerator();
            await RunStepsAsync(steps.MoveNext, permit).ConfigureAwait(false);
        }
        catch (IOException damage) when (StoreAdvice.IsLoss(damage))
        {
            await AwaitAsync(permit, closesStore: true).ConfigureAwait(false);
            if (isUsed())
                throw _database.FailUnreadable(damage, name);
        }
    }

    private async Task RunStepsAsync(Func<bool> step, ScrubPermit permit)
    {
        while (step())
            await AwaitAsync(permit, closesStore: false).ConfigureAwait(false);
    }

    private async Task AwaitAsync(ScrubPermit permit, bool closesStore)
    {
        // In another thread: the permit may read the store, whose closing holds its lock and waits for this scrub.
        await Task.Run(() => permit(closesStore, _stopping.Token)).WaitAsync(_stopping.Token).ConfigureAwait(false);
        _stopping.Token.ThrowIfCancellationRequested();
        // A failed write may leave half a record, which is no damage.
        if (_database.Failure is { } failure)
            throw new StoreException(failure.Message, failure);
    }

    /// <summary>A lack of memory is no damage, so the page is read again.</summary>
    private bool TryVerify(ref RegisterKey? after)
    {
        try
        {
            after = _database.ReadPage(after, PageBytes).Upto;
            return true;
        }
        catch (OutOfMemoryException)
        {
            return false;
        }
        catch (Exception badKey) when (badKey is ArgumentException or InvalidDataException)
        {
            throw _database.FailUnreadable(new CorruptFileException(badKey.Message, badKey));
        }
    }
}
