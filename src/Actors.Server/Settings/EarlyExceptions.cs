using System.Collections.Concurrent;
using System.Diagnostics;

namespace Actors.Server.Settings;

/// <summary>Finds the exception that made a host's start fail, among all that a process throws. Only its stack trace tells, which is
/// incomplete at the throw. So an exception is examined as late as possible.</summary>
internal sealed class EarlyExceptions
{
    private const string Host = "Microsoft.Extensions.Hosting.Internal.Host";
    private const int UnexaminedMax = 256;

    /// <summary>A process may never start a host, so the work for its exceptions needs a limit.</summary>
    private const int OverflowsMax = 10_000;

    private readonly ConcurrentQueue<Exception> _unexamined = new();
    private Exception? _latest,
        _failure;
    private long _overflows;

    public void Add(Exception exception)
    {
        // A silo that is disposed of cancels much, and each await throws the same exception again.
        if (exception is OperationCanceledException or ObjectDisposedException || Interlocked.Exchange(ref _latest, exception) == exception)
            return;
        _unexamined.Enqueue(exception);
        var isFull = _unexamined.Count > UnexaminedMax;
        if (isFull && _unexamined.TryDequeue(out var oldest) && Interlocked.Increment(ref _overflows) <= OverflowsMax && HasFailed(oldest))
            _failure = oldest;
    }

    /// <summary>Returns the last exception that made a start fail, or null, and forgets all exceptions.</summary>
    public Exception? TakeFailure()
    {
        var failure = _unexamined.LastOrDefault(HasFailed) ?? _failure;
        _unexamined.Clear();
        _latest = _failure = null;
        return failure;
    }

    /// <summary>Runs while another exception is thrown, so it must not throw. Formatting the trace would open PDB files.</summary>
    private static bool HasFailed(Exception exception) =>
        new StackTrace(exception)
            .GetFrames()
            .Select(DiagnosticMethodInfo.Create)
            .Any(method =>
                method is { DeclaringTypeName: Host, Name: "StartAsync" }
                || method?.DeclaringTypeName?.StartsWith($"{Host}+<StartAsync>d", StringComparison.Ordinal) == true
            );
}
