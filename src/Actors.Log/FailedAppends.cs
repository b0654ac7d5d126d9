using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Actors.Protocol.Log;

namespace Actors.Log;

/// <summary>The <see cref="FailedEntries"/> of a process, by log. All drivers of the process share them, so the order of its calls holds
/// across objects, and after a driver has ended.</summary>
internal sealed class FailedAppends
{
    private const long SizeMax = 32 * 1024 * 1024;

    private static readonly ConditionalWeakTable<IRegisters, FailedAppends> OfProcesses = [];

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<string, FailedEntries> _logs = [];
    private long _size;

    /// <summary>Whether the process must forward no more entries: it cannot forget one that fails. Only logs that are no longer used can
    /// keep so much.</summary>
    public bool IsFull => Volatile.Read(ref _size) >= SizeMax;

    public static FailedAppends Of(IRegisters process) => OfProcesses.GetOrCreateValue(process);

    public FailedEntries? Find(string log) => _logs.GetValueOrDefault(log);

    public void Add(string log, FailedEntries failed)
    {
        lock (_lock)
            Set(log, Find(log)?.With(failed) ?? failed);
    }

    /// <summary>All slots below <paramref name="next"/> are decided, and hold these entries.</summary>
    public void OnApplied(string log, long next, IReadOnlyList<AppliedEntry> applied)
    {
        if (Find(log) is null)
            return;
        lock (_lock)
            Set(log, Find(log)?.After(next, applied));
    }

    private void Set(string log, FailedEntries? failed)
    {
        Volatile.Write(ref _size, _size + (failed?.Size ?? 0) - (Find(log)?.Size ?? 0));
        if (failed is null)
            _logs.TryRemove(log, out _);
        else
            _logs[log] = failed;
    }
}
