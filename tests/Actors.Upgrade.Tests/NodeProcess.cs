using System.Collections.Concurrent;
using System.Diagnostics;
using Actors.Upgrade.Tests.Stored;

namespace Actors.Upgrade.Tests;

/// <summary>The process of one silo. After an orderly stop, a process of the application can run another silo: see
/// <see cref="Installations"/>.</summary>
internal sealed class NodeProcess
{
    public const string Serving = "The silos serve.";

    private const string Stopped = "The silo has stopped.";

    private static readonly TimeSpan StopsWithin = TimeSpan.FromSeconds(40);

    private readonly Process _process;
    private readonly ConcurrentQueue<string> _output = new();

    public NodeProcess(string program, params string[] arguments)
    {
        Program = program;
        _process = Signals.Start(new("dotnet", [program, .. arguments]) { RedirectStandardInput = true, RedirectStandardError = true });
        _process.OutputDataReceived += (_, line) => _output.Enqueue($"{line.Data}");
        _process.ErrorDataReceived += (_, line) => _output.Enqueue($"{line.Data}");
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        Ended = _process.WaitForExitAsync();
    }

    public string Program { get; }

    /// <summary>Completes when the process has ended, and its output is whole.</summary>
    public Task Ended { get; }

    public bool HasStopped => Ended.IsCompleted || _output.Contains(Stopped);

    /// <summary>What the latest silo has printed.</summary>
    public IEnumerable<string> Output => _output;

    /// <summary>Inside the process: runs a silo for each <see cref="Run"/>. A silo that fails ends the process.</summary>
    public static async Task ServeAsync()
    {
        while (Console.ReadLine() is { } arguments)
        {
            await UpgradeNode.RunAsync(arguments.Split('\t'));
            Console.WriteLine(Stopped);
        }
    }

    /// <summary>Inside the process: runs silos with <c>AddWriteOnce</c> alone, until <see cref="ExitAsync"/>.</summary>
    public static async Task ServeAloneAsync(string data, int port, string[] names)
    {
        await using var application = await StoredApplication.StartAloneAsync(data, port, names);
        Console.WriteLine(Serving);
        await Console.In.ReadToEndAsync();
    }

    /// <param name="arguments">Those of <see cref="UpgradeNode.RunAsync"/>.</param>
    public void Run(params string[] arguments)
    {
        _output.Clear();
        _process.StandardInput.WriteLine(string.Join('\t', arguments));
    }

    /// <summary>Sends SIGTERM, and waits until the silo has stopped.</summary>
    public Task StopAsync()
    {
        Signals.Terminate(_process);
        return Eventually.IsAsync("the silo stops", () => Task.FromResult(HasStopped)).WaitAsync(StopsWithin);
    }

    /// <summary>Lets the program return after its silo has stopped, and demands that nothing keeps the process alive.</summary>
    public Task ExitAsync()
    {
        _process.StandardInput.Close();
        return Ended.WaitAsync(StopsWithin);
    }

    public Task KillAsync()
    {
        _process.Kill();
        return Ended;
    }
}
