using System.Globalization;

namespace Actors.Runtime;

/// <summary>For work that outlives the call that begins it, or serves other callers too. Such work must not inherit that call's
/// <see cref="ExecutionContext"/>: its trace would never end, and its request context and log scopes would mark unrelated calls.</summary>
internal static partial class Detached
{
    private static readonly ExecutionContext Empty = CaptureEmpty();

    /// <summary>Runs the rest of the async method that awaits this in an empty context. Never yields, and keeps the scheduler. The caller
    /// of that method keeps its own context.</summary>
    public static ValueTask FromCaller()
    {
        // The cultures stay: a program that sets them in Main expects them in its state machines, jobs and handlers.
        var (culture, language) = (CultureInfo.CurrentCulture, CultureInfo.CurrentUICulture);
        ExecutionContext.Restore(Empty);
        if (culture != CultureInfo.CurrentCulture || language != CultureInfo.CurrentUICulture)
            (CultureInfo.CurrentCulture, CultureInfo.CurrentUICulture) = (culture, language);
        return default;
    }

    /// <summary>Runs work on the thread pool, in an empty context.</summary>
    public static void Run(Func<Task> work) => ThreadPool.UnsafeQueueUserWorkItem(static work => _ = work(), work, preferLocal: true);

    /// <summary>Creates a timer that ticks in an empty context.</summary>
    public static ITimer Timer(TimeProvider time, Action tick, TimeSpan dueTime, TimeSpan period)
    {
        ITimer timer = null!;
        ExecutionContext.Run(Empty, _ => timer = time.CreateTimer(_ => tick(), null, dueTime, period), null);
        return timer;
    }

    /// <summary>.NET keeps its empty context internal, but a new thread has it.</summary>
    private static ExecutionContext CaptureEmpty()
    {
        ExecutionContext empty = null!;
        var thread = new Thread(() => empty = ExecutionContext.Capture()!);
        thread.UnsafeStart();
        thread.Join();
        return empty;
    }
}
