using System.Runtime.InteropServices;

namespace Actors.Node.Lifetime;

/// <summary>
/// Stops the process on a signal, and enforces it: the process ends within <see cref="Limit"/>, whatever it is doing. This is safe, because
/// everything that counts is on disk, and the cluster tolerates the loss of a node at any time.
/// </summary>
internal sealed class StopSignal : IDisposable
{
    /// <summary>Below the 10 s after which init systems kill.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(9);

    private readonly CancellationTokenSource _told = new();
    private readonly PosixSignalRegistration[] _signals;
    private int _begun;

    public StopSignal() =>
        _signals = [
            .. new[] { PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGQUIT }.Select(signal =>
                PosixSignalRegistration.Create(signal, OnSignal)
            ),
        ];

    /// <summary>Cancelled by the first SIGTERM, SIGINT (Ctrl-C) or SIGQUIT; later ones change nothing.</summary>
    public CancellationToken Told => _told.Token;

    /// <summary>Gives the process <see cref="Limit"/> to end by itself. Only the first call counts.</summary>
    /// <param name="exitCode">The exit code if the process does not end by itself.</param>
    public void Begin(int exitCode)
    {
        if (Interlocked.Exchange(ref _begun, 1) == 1)
            return;
        // A separate thread, because it must not wait for threads that hang.
        new Thread(() => EndAfterLimit(exitCode)) { IsBackground = true, Name = nameof(StopSignal) }.Start();
    }

    /// <summary>Ends the process. <see cref="Environment.Exit"/> would run the destructors of a store that other threads still use, and may
    /// wait for them.</summary>
    public static void EndNow(int exitCode)
    {
        if (OperatingSystem.IsWindows())
            Environment.Exit(exitCode);
        else
            ExitNow(exitCode);
    }

    public void Dispose()
    {
        foreach (var signal in _signals)
            signal.Dispose();
    }

    private void OnSignal(PosixSignalContext context)
    {
        context.Cancel = true;
        Begin(exitCode: 0);
        _told.Cancel();
    }

    private static void EndAfterLimit(int exitCode)
    {
        Thread.Sleep(Limit);
        Console.Error.WriteLine($"Still not stopped after {Limit.TotalSeconds} s: the process ends now. Every answered write is on disk.");
        EndNow(exitCode);
    }

    [DllImport("libc", EntryPoint = "_exit")]
    private static extern void ExitNow(int exitCode);
}
