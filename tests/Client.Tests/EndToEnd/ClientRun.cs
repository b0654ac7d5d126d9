using System.Text;
using System.Text.Json;
using Actors.Client.Cluster;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>A command line that was run to its end against real nodes.</summary>
internal sealed record ClientRun(int ExitCode, string Output, string Error)
{
    public JsonElement Json => JsonSerializer.Deserialize<JsonElement>(Output);

    /// <summary>Runs it in this process: all of the program but its console. A process of its own would load and compile Orleans each
    /// time.</summary>
    public static async Task<ClientRun> HereAsync(string cluster, params string[] arguments)
    {
        var (output, error, value) = (new StringWriter { NewLine = "\n" }, new StringWriter { NewLine = "\n" }, new MemoryStream());
        var terminal = new Terminal(output, error, () => Stream.Null, () => value, false, false);
        var exitCode = await new App(new OrleansConnector(), terminal, TimeProvider.System, cluster).RunAsync(
            arguments,
            TestContext.Current.CancellationToken
        );
        return new ClientRun(exitCode, $"{output}{Encoding.UTF8.GetString(value.ToArray())}", error.ToString());
    }

    /// <summary>Runs <c>dotnet Client.dll</c>.</summary>
    public static Task<ClientRun> ProcessAsync(string cluster, byte[]? input, params string[] arguments) =>
        BuildAsync(Path.Combine(AppContext.BaseDirectory, "Client.dll"), cluster, input, arguments);

    /// <summary>Runs that of another build.</summary>
    public static async Task<ClientRun> BuildAsync(string program, string cluster, byte[]? input, params string[] arguments)
    {
        var start = Programs.Dotnet(program, arguments);
        (start.RedirectStandardInput, start.RedirectStandardOutput, start.RedirectStandardError) = (true, true, true);
        (start.StandardOutputEncoding, start.StandardErrorEncoding) = (Encoding.UTF8, Encoding.UTF8);
        start.Environment["ACTORS_CLUSTER"] = cluster;
        using var process = Programs.Start(start);
        var output = process.StandardOutput.ReadToEndAsync();
        var error = process.StandardError.ReadToEndAsync();
        await using (var standardInput = process.StandardInput.BaseStream)
            await standardInput.WriteAsync(input ?? []);
        await process.WaitForExitAsync();
        return new ClientRun(process.ExitCode, await output, await error);
    }
}
