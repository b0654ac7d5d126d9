using System.Globalization;
using System.Text.RegularExpressions;
using Actors.Protocol.Node;

namespace Actors.Storage.RocksDb;

/// <summary>
/// Checks the write-ahead log before RocksDB opens it: a power loss may leave holes, but a log that has lost synced writes is damaged.
/// RocksDB silently skips a stretch of zeros and continues behind it, and an acceptor must not forget that way (Alagappan et al.,
/// <i>Protocol-Aware Recovery for Consensus-Based Storage</i>, section 3.3).
/// </summary>
/// <remarks>
/// Pages that were not synced reach a disk in any order, so any of them may be missing after a power loss. The log is cut off at the first
/// hole, because nothing behind it was synced either. Otherwise a deletion could outlive the floor that was written before it. A hole is
/// damage if a later batch says that it was synced (<see cref="SyncMark"/>), or if it does not look like pages that were never written.
/// </remarks>
internal static partial class WriteAheadLog
{
    /// <summary>Cuts off the logs of a store at the first missing batch.</summary>
    /// <exception cref="StoreException">The logs are missing or damaged. They are unchanged.</exception>
    /// <exception cref="IOException">A log cannot be read or cut.</exception>
    internal static void EndAtHole(StoreDirectory store)
    {
        var logs = Logs(store.Database);
        if (FindPowerLoss(store, logs) is not { } hole)
            return;
        // The newest log first: after a crash in between, the first hole is still the same.
        for (var log = logs.Length - 1; log >= hole.Log; log--)
            Cut(logs[log], log == hole.Log ? hole.Start : 0);
    }

    /// <summary>The hole that a power loss has left in the logs; null if the logs are whole.</summary>
    /// <inheritdoc cref="EndAtHole" path="/exception"/>
    internal static LogHole? FindPowerLoss(StoreDirectory store, string[] logs)
    {
        DamageMark.RequireMendedLog(store);
        if (logs.Length == 0 && !store.IsCreating)
            throw StoreAdvice.Failure(
                $"The store at '{store.Path}' has no write-ahead log: files are missing from '{store.Database}'.",
                StoreAdvice.Missing
            );
        RequireNoLongerCopy(store, logs);
        if (FindHole(logs) is not { } hole)
            return null;
        if (hole.IsDamage)
            throw StoreAdvice.Failure(
                $"The store at '{store.Path}' is damaged: '{logs[hole.Log]}' is unreadable at byte {hole.Start}, before its end. "
                    + "What was written there is lost.",
                StoreAdvice.Damaged
            );
        return hole;
    }

    /// <summary>The write-ahead logs of a database in the order in which they were written. An obsolete log that RocksDB could not
    /// delete is left out: the deleted logs after it would look like a hole.</summary>
    internal static string[] Logs(string database)
    {
        var first = Manifest.FindFirstLog(database);
        return
        [
            .. from file in FilesLikeLogs(database)
            where IsLog(file) && NumberOf(file) >= first
            orderby NumberOf(file)
            select file.FullName,
        ];
    }

    /// <summary>RocksDB ignores the copies that file managers and tools that synchronize make, such as <c>000004 (1).log</c>. That is
    /// right unless the copy has what its log lacks.</summary>
    private static void RequireNoLongerCopy(StoreDirectory store, string[] logs)
    {
        var lengths = logs.Select(log => new FileInfo(log)).ToDictionary(log => NumberOf(log)!.Value, log => log.Length);
        foreach (var copy in FilesLikeLogs(store.Database).Where(file => !IsLog(file)))
            if (NumberOf(copy) is { } number && lengths.Keys.Any(log => log <= number) && copy.Length > lengths.GetValueOrDefault(number))
                throw StoreAdvice.Failure(
                    $"'{copy.FullName}' looks like a copy of a write-ahead log, and has more than the log: the store may have lost writes. "
                        + "If it is no such copy, move it out of the directory. If it is, the store is damaged.",
                    StoreAdvice.Damaged
                );
    }

    private static IEnumerable<FileInfo> FilesLikeLogs(string database) =>
        Directory.Exists(database) ? Leftovers.AllBut(database).OfType<FileInfo>().Where(file => file.Extension == ".log") : [];

    private static bool IsLog(FileInfo file) => NumberOf(file) is { } number && file.Name == $"{number:D6}.log";

    internal static long? NumberOf(FileInfo file) =>
        long.TryParse(Number().Match(file.Name).ValueSpan, CultureInfo.InvariantCulture, out var number) ? number : null;

    [GeneratedRegex("[0-9]{6,}")]
    private static partial Regex Number();

    private static LogHole? FindHole(string[] logs)
    {
        var search = new LogSearch();
        for (var log = 0; log < logs.Length; log++)
        {
            using var file = File.OpenRead(logs[log]);
            search.Read(log, file);
        }
        return search.Hole;
    }

    internal static void Cut(string log, long length)
    {
        using var file = new FileStream(log, FileMode.Open, FileAccess.Write);
        if (file.Length == length)
            return;
        file.SetLength(length);
        DiskSync.Content(file);
    }
}
