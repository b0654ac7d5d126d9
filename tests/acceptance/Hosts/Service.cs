using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Actors.Acceptance;

/// <summary>A process under a supervisor. It is restarted only in the two cases in which the manual demands that: Orleans has declared
/// its silo dead, as may happen on a busy machine, or its first start with an empty disk was refused.</summary>
internal sealed class Service
{
    private const string AsksForRestart = "I have been told I am dead|I should be Dead|Start the process again";

    private readonly TaskCompletionSource<Action<Process>> _signal = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Service(ProcessStartInfo start, Action<string> onLine) => ExitCode = RunAsync(start, onLine);

    public Task<int> ExitCode { get; }

    public bool HasCrashed => ExitCode.IsCompleted && !_signal.Task.IsCompleted;

    public Task<int> EndAsync(Action<Process> signal)
    {
        _signal.TrySetResult(signal);
        return ExitCode;
    }

    private async Task<int> RunAsync(ProcessStartInfo start, Action<string> onLine)
    {
        start.RedirectStandardError = true;
        while (true)
        {
            using var process = Signals.Start(start);
            var output = Task.WhenAll(ReadAsync(process.StandardOutput), ReadAsync(process.StandardError));
            if (await Task.WhenAny(output, _signal.Task) != output)
                (await _signal.Task)(process);
            await process.EndOrKillAsync();
            var mayRestart = (await output).Contains(true);
            onLine($"exit code {process.ExitCode}");
            if (_signal.Task.IsCompleted || !mayRestart)
                return process.ExitCode;
        }

        async Task<bool> ReadAsync(StreamReader lines)
        {
            var hasAsked = false;
            while (await lines.ReadLineAsync() is { } line)
            {
                onLine(line);
                hasAsked |= Regex.IsMatch(line, AsksForRestart);
            }
            return hasAsked;
        }
    }
}

internal static class ProcessExtensions
{
    /// <summary>Waits for the end of a process, and kills one that hangs.</summary>
    public static async Task EndOrKillAsync(this Process process)
    {
        await process.WaitForExitAsync().WaitAsync(Hang.OfWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        process.Kill();
        await process.WaitForExitAsync();
    }
}
