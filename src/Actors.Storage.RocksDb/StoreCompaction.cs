using System.Diagnostics;
using System.Text.RegularExpressions;
using Actors.Protocol.Node;

namespace Actors.Storage.RocksDb;

/// <summary>Removes deleted registers, and their keys, from all files of an open store: write-ahead logs, tables and the manifest. RocksDB
/// alone would keep them without a bound. Votes go on meanwhile.</summary>
internal sealed partial class StoreCompaction(StoreDirectory directory, RegisterDatabase database, SlotSweep sweep) : IDisposable
{
    /// <summary>RocksDB rewrites at most 1,600 MiB before it deletes the old tables.</summary>
    private const long RoomMax = 2_000_000_000,
        RoomMin = 4_000_000;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50),
        ProgressInterval = TimeSpan.FromMilliseconds(500),
        RemovalMax = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;
    private DateTimeOffset? _cleanAt = TimeMark.Compacted.Read(database);
    private volatile string? _doing;

    /// <summary>What was deleted before this time is in no file; null if that is not known.</summary>
    public DateTimeOffset? CleanAt
    {
        get
        {
            lock (_lock)
                return _cleanAt;
        }
    }

    /// <inheritdoc cref="RegisterDatabase.IsNew"/>
    public bool IsStoreNew => database.IsNew;

    /// <summary>What it does now, as in "rewrites its files"; null if nothing.</summary>
    public string? Doing => _doing;

    /// <summary>Removes all that was trimmed before this call. It touches no table if nothing was deleted since the last time.</summary>
    /// <param name="now">The next <see cref="CleanAt"/>.</param>
    /// <exception cref="StoreException">Some of it may be left.</exception>
    public Task RunAsync(DateTimeOffset now)
    {
        lock (_lock)
            return _running = RunAfterAsync(_running, now);
    }

    /// <summary>Ends a compaction soon. The database is not used afterwards.</summary>
    public void Dispose()
    {
        if (_stopping.IsCancellationRequested)
            return;
        _stopping.Cancel();
        database.CancelCompacting();
        Task running;
        lock (_lock)
            running = _running;
        running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
    }

    private async Task RunAfterAsync(Task earlier, DateTimeOffset now)
    {
        await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        try
        {
            _stopping.Token.ThrowIfCancellationRequested();
            _doing = "deletes trimmed slots";
            await sweep.Running.WaitAsync(_stopping.Token).ConfigureAwait(false);
            await RemoveDeletedAsync().ConfigureAwait(false);
            Mark(now);
        }
        catch (Exception exception) when (_stopping.IsCancellationRequested)
        {
            throw new StoreException($"The store at '{directory.Path}' has closed before it was compacted.", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            database.CheckBackgroundWork();
            var cause = database.Failure ?? exception;
            throw new StoreException($"The store at '{directory.Path}' cannot be compacted: {cause.Message}", cause);
        }
        finally
        {
            _doing = null;
        }
    }

    private async Task RemoveDeletedAsync()
    {
        if (database.Deletions.Take() is not ({ } keys, var count))
            return;
        try
        {
            while (database.IsFrozenBefore(count))
            {
                _doing = "waits for a backup that began before the last deletion; an interrupted one is dropped after 10 minutes";
                await Task.Delay(Pause, _stopping.Token).ConfigureAwait(false);
            }
            _doing = "rewrites its files";
            await RewriteAsync(keys).ConfigureAwait(false);
        }
        catch
        {
            database.Deletions.Add(keys);
            throw;
        }
    }

    private async Task RewriteAsync(KeyRange keys)
    {
        var files = database.Files;
        var before = Files();
        RequireRoom(files.SizeBetween(keys.First, keys.Last, withBuffers: true));
        // With a record in its buffer, the first flush begins a new write-ahead log. After the second, no family needs the old ones.
        Mark(CleanAt);
        await OnThread(() => files.Flush(files.Meta)).ConfigureAwait(false);
        await OnThread(() => files.Flush(files.Registers)).ConfigureAwait(false);
        var (tables, bytes) = (files.Tables(), files.SizeBetween(keys.First, keys.Last, withBuffers: false));
        var rewriting = OnThread(() => files.Rewrite(files.Registers, keys));
        // Nothing here may throw: the database must not close under that thread.
        while (await Task.WhenAny(rewriting, Task.Delay(ProgressInterval)).ConfigureAwait(false) != rewriting)
            if (directory.SizeOf(file => IsTable(file) && !tables.Contains(file.Name)) is { } written)
                _doing = $"rewrites its files: {Math.Min(99, 100 * written / (bytes + 1))} %";
        await rewriting.ConfigureAwait(false);
        _stopping.Token.ThrowIfCancellationRequested();
        await OnThread(files.RenewManifest).ConfigureAwait(false);
        await AwaitRemovalAsync([.. before.Where(file => !IsTable(file)), .. Files().Where(IsTable)]).ConfigureAwait(false);
    }

    /// <summary>RocksDB deletes a file that it does not use any more when the last reader has left it.</summary>
    private async Task AwaitRemovalAsync(List<FileInfo> files)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(Pause, _stopping.Token).ConfigureAwait(false))
        {
            var used = database.Files.Tables();
            files.RemoveAll(file => used.Contains(file.Name) || !File.Exists(file.FullName));
            if (files.Count == 0)
                return;
            _doing = $"waits until RocksDB has deleted {files[0].Name}";
            if (Stopwatch.GetElapsedTime(began) > RemovalMax)
                throw new IOException($"RocksDB has not deleted '{files[0].FullName}': its file LOG may say why.");
        }
    }

    /// <summary>A node with a full disk does not vote.</summary>
    private void RequireRoom(long bytes)
    {
        var (needed, free) = (RoomMin + Math.Min(bytes, RoomMax), new DriveInfo(directory.Path).AvailableFreeSpace);
        if (free < needed)
            throw new IOException(
                FormattableString.Invariant($"The compaction needs {needed / 1e6:N0} MB of disk space, and {free / 1e6:N0} MB are free.")
            );
    }

    private void Mark(DateTimeOffset? cleanAt)
    {
        if (database.Failure is { } failure)
            throw new IOException(failure.Message, failure);
        TimeMark.Compacted.Write(database, cleanAt);
        lock (_lock)
            _cleanAt = cleanAt;
    }

    private List<FileInfo> Files() =>
        [.. new DirectoryInfo(directory.Database).EnumerateFiles().Where(file => HasKeys().IsMatch(file.Name))];

    private static bool IsTable(FileInfo file) => file.Extension == ".sst";

    private static Task OnThread(Action blocking) =>
        Task.Factory.StartNew(blocking, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    // RocksDB's file LOG has only warnings and errors, which name no key.
    [GeneratedRegex(@"^([0-9]+\.(log|sst)|MANIFEST-[0-9]+)$")]
    private static partial Regex HasKeys();
}
