using System.ComponentModel;
using System.Diagnostics;
using Actors.Bench.Load;

namespace Actors.Bench.Systems;

/// <summary>Programs that tell something and end.</summary>
internal static class Tool
{
    /// <summary>The time of a program of .NET from its start to its end, and its most memory.</summary>
    /// <exception cref="BenchException">It fails.</exception>
    public static async Task<(double Seconds, double MiB)> MeasureAsync(string[] arguments, CancellationToken cancellationToken)
    {
        var (started, memory) = (Stopwatch.GetTimestamp(), 0.0);
        using var process = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;
        await using var end = cancellationToken.Register(process.Kill);
        _ = process.StandardOutput.BaseStream.CopyToAsync(Stream.Null, cancellationToken);
        var errors = process.StandardError.ReadToEndAsync(cancellationToken);
        while (await Task.WhenAny(errors, Task.Delay(200, cancellationToken)) != errors && !cancellationToken.IsCancellationRequested)
            memory = Memory.PeakMiBIfRunning(process.Id) ?? memory;
        // A killed program holds its files until it has ended.
        await process.WaitForExitAsync(CancellationToken.None);
        cancellationToken.ThrowIfCancellationRequested();
        return process.ExitCode == 0
            ? (Stopwatch.GetElapsedTime(started).TotalSeconds, memory)
            : throw new BenchException($"'{string.Join(' ', arguments)}' has failed with exit code {process.ExitCode}: {await errors}");
    }

    /// <summary>What it prints.</summary>
    /// <exception cref="BenchException">It is not there, or fails; the message says how to install it.</exception>
    /// <exception cref="OperationCanceledException">It was ended early.</exception>
    public static async Task<string> RunAsync(
        string program,
        IEnumerable<string> arguments,
        string name,
        string install,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
            )!;
            await using var end = cancellationToken.Register(() => process.Kill(entireProcessTree: true));
            var errors = process.StandardError.ReadToEndAsync(cancellationToken);
            var text = await process.StandardOutput.ReadToEndAsync(cancellationToken);
            await process.WaitForExitAsync(cancellationToken);
            return process.ExitCode == 0
                ? text
                : throw new BenchException($"{name}: '{program}' failed with exit code {process.ExitCode}: {await errors}");
        }
        catch (Win32Exception exception)
        {
            throw new BenchException($"{name} is missing: there is no '{program}'. Install it: {install}; bench/run does so.", exception);
        }
    }
}
