using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.Log;

/// <summary>Appends the entries that writers forward to this node. The node only puts them into the next slots: it needs no state of the
/// log, and no class of the application. The readers recognise repeated entries.</summary>
/// <param name="registers">The node's.</param>
internal sealed class LogAppenders(IRegisters registers, TimeProvider time) : IDisposable
{
    /// <summary>The most logs at a time. Each keeps up to 1 MiB of <see cref="LatestSlots"/>.</summary>
    public const int LogsMax = 256;

    /// <summary>The most bytes of all calls that wait for their slots.</summary>
    public const long WaitingSizeMax = 32 * 1024 * 1024;

    /// <summary>A log without calls is closed after one to two times as long.</summary>
    public static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(30);

    /// <summary>What a call counts for beside its entries, so that empty ones have a bound too.</summary>
    private const int CallBytes = 1024;

    /// <summary>By then the writer has proposed the entries by itself, or has given them up.</summary>
    private static readonly LogOptions Options = new() { Timeout = LogPeer.CallMax };

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Appender> _logs = [];
    private ITimer? _closing;
    private long _waitingSize;
    private bool _isDisposed;

    /// <summary>The logs that are open.</summary>
    public IReadOnlyList<string> Logs
    {
        get
        {
            lock (_lock)
                return [.. _logs.Keys];
        }
    }

    /// <inheritdoc cref="ILogPeers.AppendAsync"/>
    /// <exception cref="ArgumentException">The name is not that of a log of entries.</exception>
    public async Task<DecidedSlots?> AppendAsync(ForwardedEntries forwarded)
    {
        var size = CallBytes + forwarded.Entries.Entries.Sum(SlotBatch.SizeOf);
        if (Enter(forwarded, size) is not { } log)
            return null;
        try
        {
            if (forwarded.Entries.Entries.Count == 0 ? !log.Driver.IsNearEnd : !log.HasEnd || forwarded.Next > log.Driver.Next)
                await SearchAsync(log).ConfigureAwait(false);
            var decided = await log
                .Driver.AppendAllAsync(forwarded.Entries, forwarded.Skips ? long.MaxValue : forwarded.Next)
                .ConfigureAwait(false);
            lock (_lock)
                return log.OtherAt is { } at && time.GetElapsedTime(at) < LogPeer.WritersLast ? decided with { IsAlone = false } : decided;
        }
        finally
        {
            lock (_lock)
                _waitingSize -= size;
        }
    }

    public void Dispose()
    {
        lock (_lock)
            _isDisposed = true;
        _closing?.Dispose();
        Close(static _ => true);
    }

    /// <returns>Null if the node has no room.</returns>
    private Appender? Enter(ForwardedEntries forwarded, int size)
    {
        lock (_lock)
        {
            if (_isDisposed || _waitingSize + size > WaitingSizeMax)
                return null;
            if (!_logs.TryGetValue(forwarded.Log, out var log) && _logs.Count == LogsMax)
                return null;
            if (log is not { Driver.Broken: null })
            {
                log?.Close();
                _logs[forwarded.Log] = log = new Appender(Open(forwarded.Log), forwarded.Writer);
            }
            _closing ??= Detached.Timer(time, CloseIdle, IdleMax, IdleMax);
            _waitingSize += size;
            if (log.Writer != forwarded.Writer)
                (log.Writer, log.OtherAt) = (forwarded.Writer, log.UsedAt);
            log.UsedAt = time.GetTimestamp();
            return log;
        }
    }

    private LogDriver Open(string log)
    {
        var slots = new LogSlots(registers, log);
        // The node proposes in its own name, so it could write what no client may. The slots of grains are decided anew after a purge.
        if (KeySpace.KindOfAny(slots.Key(0)) == KeyKind.Identity || SlotKey.IsOfGrain(slots.Key(0)))
            throw new ArgumentException($"Log '{log}' takes no forwarded entries.", nameof(log));
        return new LogDriver(slots, new LogReplica(0, new EntryWindow(0)), Options, time, role: LogRole.Appender);
    }

    /// <summary>The node finds the end by itself: a writer's wrong slot would leave a hole below the entries of all others.</summary>
    private async Task SearchAsync(Appender log)
    {
        await log.Driver.SkipToEndAsync().ConfigureAwait(false);
        log.HasEnd = true;
    }

    private void CloseIdle()
    {
        try
        {
            Close(log => time.GetElapsedTime(log.UsedAt) >= IdleMax);
        }
        catch (Exception)
        {
            // In a timer, it would end the process. The next tick closes the rest.
        }
    }

    private void Close(Predicate<Appender> which)
    {
        lock (_lock)
            foreach (var (name, log) in _logs.Where(each => which(each.Value)).ToList())
            {
                _logs.Remove(name);
                log.Close();
            }
    }

    private sealed class Appender(LogDriver driver, long writer)
    {
        public LogDriver Driver => driver;

        /// <summary>Whether the driver has ever found the end of the log.</summary>
        public bool HasEnd { get; set; }

        /// <summary>The writer of the last call.</summary>
        public long Writer { get; set; } = writer;

        public long UsedAt { get; set; }

        /// <summary>When another writer has last called; null if none has.</summary>
        public long? OtherAt { get; set; }

        public void Close() => driver.DisposeAsync().AsTask().Ignore();
    }
}
