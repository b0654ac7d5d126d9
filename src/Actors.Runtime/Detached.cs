namespace Actors.Runtime;

/// <summary>Work that one caller begins for all.</summary>
internal static class Detached
{
    /// <summary>Runs it in the background, without the scheduler, request context and trace of that caller.</summary>
    public static void Run(Func<Task> work) => ThreadPool.UnsafeQueueUserWorkItem(static work => _ = work(), work, preferLocal: true);
}
