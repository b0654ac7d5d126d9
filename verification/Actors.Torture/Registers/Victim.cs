using System.ComponentModel;
using System.Diagnostics;

namespace Actors.Torture.Registers;

/// <summary>The process of a node that may be killed: this very process, or one that was started here in its place.</summary>
internal sealed class Victim : IDisposable
{
    private readonly VictimSpec _spec;
    private Process _process;
    private DateTime _startTime;

    /// <exception cref="UsageException">There is no such process.</exception>
    public Victim(VictimSpec spec)
    {
        _spec = spec;
        try
        {
            _process = Process.GetProcessById(spec.ProcessId);
            _startTime = _process.StartTime;
        }
        catch (Exception exception) when (exception is ArgumentException or InvalidOperationException)
        {
            throw new UsageException($"There is no process {spec.ProcessId}, which node {spec.Node} is said to be.");
        }
    }

    public string Node => _spec.Node;

    public int ProcessId => _process.Id;

    public bool CanStart => _spec.Command is not null;

    /// <summary>Ends it as a power failure would, and waits until it is gone.</summary>
    /// <returns>Whether it was alive.</returns>
    public async Task<bool> KillAsync()
    {
        // The system reuses the id of a process that has ended.
        if (!IsAlive())
            return false;
        _process.Kill();
        await _process.WaitForExitAsync();
        return true;
    }

    /// <summary>Starts it again. It outlives this process, so it must not write to this process's output.</summary>
    /// <exception cref="UsageException">The program of the command cannot be started.</exception>
    public void Start()
    {
        try
        {
            var started = Process.Start(OperatingSystem.IsWindows() ? OnWindows(_spec.Command!) : OnUnix(_spec.Command!))
                ?? throw new Win32Exception("It is no program.");
            _process.Dispose();
            (_process, _startTime) = (started, started.StartTime);
        }
        catch (Win32Exception exception)
        {
            throw new UsageException($"Node {Node} was killed, and '{_spec.Command}' does not start it again: {exception.Message}");
        }
    }

    public void Dispose() => _process.Dispose();

    /// <summary>The shell of Windows cannot become the program, and a kill would end only the shell. So the command is a program and its
    /// arguments, with a hidden console of its own.</summary>
    internal static ProcessStartInfo OnWindows(string command)
    {
        var parts = command.StartsWith('"') ? command[1..].Split('"', 2) : command.Split(' ', 2);
        return new(parts[0], parts is [_, var rest] ? rest.Trim() : "") { UseShellExecute = true, WindowStyle = ProcessWindowStyle.Hidden };
    }

    private static ProcessStartInfo OnUnix(string command) => new("/bin/sh", ["-c", $"exec </dev/null >/dev/null 2>&1; exec {command}"]);

    private bool IsAlive()
    {
        try
        {
            using var now = Process.GetProcessById(_process.Id);
            return now.StartTime == _startTime && !_process.HasExited;
        }
        catch (Exception exception) when (exception is ArgumentException or InvalidOperationException)
        {
            return false;
        }
    }
}
