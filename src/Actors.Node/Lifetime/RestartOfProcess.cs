using System.Runtime.InteropServices;

namespace Actors.Node.Lifetime;

/// <summary>
/// A silo calls this when it cannot go on, above all because the others declared it dead while it was paused or cut off. Orleans would
/// abort the process. Here the program starts again in the same process, as after a crash: everything that counts is on disk.
/// </summary>
internal sealed class RestartOfProcess(IHostApplicationLifetime lifetime) : IFatalErrorHandler
{
    private int _hasFailed;

    public bool IsUnexpected(Exception exception) => true;

    public void OnFatalException(object? sender = null, string? context = null, Exception? exception = null)
    {
        if (lifetime.ApplicationStopping.IsCancellationRequested || Interlocked.Exchange(ref _hasFailed, 1) == 1)
            return;
        // Not to the log, whose thread would not get to write it.
        Console.Error.WriteLine($"The silo has had a fatal error: {context} {exception?.Message}".TrimEnd());
        // A start that fails may fail each time, so it is left to the service manager and its pauses.
        if (lifetime.ApplicationStarted.IsCancellationRequested && !OperatingSystem.IsWindows())
        {
            Console.Error.WriteLine("The node starts again. Every answered write is on disk.");
            var (program, arguments) = (Environment.ProcessPath!, Environment.GetCommandLineArgs());
            // The first argument is the assembly, which only dotnet takes.
            _ = Execute(program, [program, .. arguments.Skip(Path.GetFileName(program) == "dotnet" ? 0 : 1), null]);
        }
        Console.Error.WriteLine("The process ends: start it again. Every answered write is on disk.");
        StopSignal.EndNow(exitCode: 1);
    }

    /// <summary>Returns only if it fails.</summary>
    [DllImport("libc", EntryPoint = "execv")]
    private static extern int Execute(string program, string?[] arguments);
}
