using System.Diagnostics;
using System.Reflection;

namespace Actors.Testing;

/// <summary>The real thing: <c>dotnet Silo.dll</c>, and an HTTP client of it. Compiled into every project that starts it.</summary>
internal sealed class SiloProcess : IAsyncDisposable
{
    /// <summary>Four times what a process allows itself. Orleans alone would try for minutes to say goodbye.</summary>
    private static readonly TimeSpan StopsWithin = TimeSpan.FromSeconds(40);

    private readonly Process _process;
    private readonly Task<string> _errors;
    private Task<string> _rest = Task.FromResult("");

    private SiloProcess(Process process, string url)
    {
        (_process, Url) = (process, url);
        _errors = process.StandardError.ReadToEndAsync();
        Client = new HttpClient { BaseAddress = new Uri(url) };
    }

    /// <summary>The built <c>Silo.dll</c>, unless <c>tests/slow</c> or <c>tests/platforms</c> names a copy.</summary>
    public static string Program { get; } =
        Environment.GetEnvironmentVariable("TESTED_SILO")
        ?? typeof(SiloProcess).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(data => data.Key == "Silo").Value!;

    /// <summary>The server <c>actors-node</c>, which lies beside it and takes the same options for one node.</summary>
    public static string Server => Path.Combine(Path.GetDirectoryName(Program)!, "Actors.Node.dll");

    public string Url { get; }

    public int Id => _process.Id;

    public HttpClient Client { get; }

    /// <summary>What it printed until it was ready.</summary>
    public string Output { get; private set; } = "";

    public bool HasExited => _process.HasExited;

    /// <summary>The memory that it has resident.</summary>
    public long ResidentKiB()
    {
        _process.Refresh();
        return _process.WorkingSet64 / 1024;
    }

    /// <summary>Starts it with three nodes and returns when it says that it is ready.</summary>
    public static Task<SiloProcess> StartAsync(string data, string? cluster = null, params string[] more) =>
        StartWithAsync([], data, cluster ?? FreePorts.Cluster(3), more);

    /// <summary>The same at an address that callers know already.</summary>
    public static Task<SiloProcess> StartAtAsync(string url, string data, string cluster, params string[] more) =>
        ReadyAsync(Start(url, ["--data", data, "--urls", url, "--cluster", cluster, .. more]));

    /// <summary>The same with the nodes of another build, or of <see cref="Server"/>.</summary>
    public static Task<SiloProcess> StartBuildAsync(string program, string data, string cluster, params string[] more)
    {
        var url = $"http://127.0.0.1:{FreePorts.One()}";
        return ReadyAsync(Start(url, ["--data", data, "--urls", url, "--cluster", cluster, .. more], program: program));
    }

    /// <summary>The same with other environment variables.</summary>
    /// <param name="environment">Each as NAME=VALUE.</param>
    /// <param name="data">The directory.</param>
    /// <param name="cluster">All nodes.</param>
    /// <param name="more">Further arguments.</param>
    public static async Task<SiloProcess> StartWithAsync(
        IReadOnlyList<string> environment,
        string data,
        string cluster,
        params string[] more
    )
    {
        var url = $"http://127.0.0.1:{FreePorts.One()}";
        return await ReadyAsync(Start(url, ["--data", data, "--urls", url, "--cluster", cluster, .. more], environment));
    }

    /// <summary>The same with so many descriptors (<c>ulimit -n</c>).</summary>
    public static async Task<SiloProcess> StartWithDescriptorsAsync(int descriptors, string data, string cluster, params string[] more)
    {
        var url = $"http://127.0.0.1:{FreePorts.One()}";
        return await ReadyAsync(Start(url, ["--data", data, "--urls", url, "--cluster", cluster, .. more], descriptors: descriptors));
    }

    /// <summary>The same with HTTPS. The certificate is among the arguments.</summary>
    public static Task<SiloProcess> StartWithTlsAsync(string data, string cluster, params string[] more)
    {
        var url = $"https://127.0.0.1:{FreePorts.One()}";
        return ReadyAsync(Start(url, ["--data", data, "--urls", url, "--cluster", cluster, .. more]));
    }

    private static async Task<SiloProcess> ReadyAsync(SiloProcess silo)
    {
        var lines = new List<string>();
        while (await silo._process.StandardOutput.ReadLineAsync() is { } line)
        {
            lines.Add(line);
            if (!line.StartsWith("Ctrl-C", StringComparison.Ordinal))
                continue;
            silo.Output = string.Join('\n', lines);
            silo._rest = silo._process.StandardOutput.ReadToEndAsync();
            return silo;
        }
        var errors = await silo._errors;
        await silo.DisposeAsync();
        throw new InvalidOperationException($"It did not start: {string.Join('\n', lines)}\n{errors}");
    }

    /// <summary>Starts it and returns as soon as it serves HTTP: its nodes may wait for others.</summary>
    public static Task<SiloProcess> StartLiveAsync(string data, string cluster, params string[] more) =>
        StartBuildLiveAsync(Program, data, cluster, more);

    /// <summary>The same with another program.</summary>
    public static async Task<SiloProcess> StartBuildLiveAsync(string program, string data, string cluster, params string[] more)
    {
        var url = $"http://127.0.0.1:{FreePorts.One()}";
        var silo = Start(url, ["--data", data, "--urls", url, "--cluster", cluster, .. more], program: program);
        silo._rest = silo._process.StandardOutput.ReadToEndAsync();
        await Eventually.IsAsync("it serves HTTP", async () =>
        {
            Assert.False(silo.HasExited);
            try
            {
                using var answer = await silo.Client.GetAsync("/health/live");
                return answer.IsSuccessStatusCode;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        });
        return silo;
    }

    /// <summary>Runs it to its end.</summary>
    public static Task<(int ExitCode, string Output, string Errors)> RunAsync(params string[] arguments) =>
        RunBuildAsync(Program, arguments);

    /// <summary>The same with another program.</summary>
    public static async Task<(int ExitCode, string Output, string Errors)> RunBuildAsync(string program, string[] arguments)
    {
        await using var silo = Start("http://127.0.0.1:1", arguments, program: program);
        var output = await silo._process.StandardOutput.ReadToEndAsync();
        await silo._process.WaitForExitAsync();
        return (silo._process.ExitCode, output, await silo._errors);
    }

    /// <summary>kill -9.</summary>
    public async Task KillAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
    }

    public void Pause() => Signals.Pause(_process);

    public void Continue() => Signals.Continue(_process);

    /// <summary>What it printed after it was ready, once it has ended.</summary>
    public Task<string> RestAsync() => _rest;

    /// <summary>Asks it to stop, as an init system does, and demands that it ends in time, with exit code 0.</summary>
    public Task StopAsync() => StopAsync(Signals.Terminate);

    /// <summary>Asks it to stop, as Ctrl-C does, and demands that it ends in time, with exit code 0.</summary>
    public Task InterruptAsync() => StopAsync(Signals.Interrupt);

    private async Task StopAsync(Action<Process> ask)
    {
        ask(_process);
        await _process.WaitForExitAsync().WaitAsync(StopsWithin);
        Assert.Equal(0, _process.ExitCode);
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        if (!_process.HasExited)
            await KillAsync();
        _process.Dispose();
    }

    private static SiloProcess Start(
        string url,
        string[] arguments,
        IReadOnlyList<string>? environment = null,
        int? descriptors = null,
        string? program = null
    )
    {
        var start = Programs.Dotnet(program ?? Program, arguments);
        if (descriptors is not null)
            start = new("sh", ["-c", $"ulimit -n {descriptors}; exec \"$@\"", "sh", start.FileName, .. start.ArgumentList]);
        (start.RedirectStandardOutput, start.RedirectStandardError, start.WorkingDirectory) = (true, true, Path.GetTempPath());
        foreach (var variable in environment ?? [])
            start.Environment[variable[..variable.IndexOf('=')]] = variable[(variable.IndexOf('=') + 1)..];
        return new SiloProcess(Signals.Start(start), url);
    }
}
