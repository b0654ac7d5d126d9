using System.Text.Json;

namespace Actors.Tool.Tests;

/// <summary>Runs commands of the tool, and keeps what they print.</summary>
internal sealed class ToolLine
{
    private readonly StringWriter _output = new() { NewLine = "\n" };
    private readonly StringWriter _error = new() { NewLine = "\n" };

    public Dictionary<string, string> Environment { get; } = [];

    public byte[] Input { get; set; } = [];

    public MemoryStream RawOutput { get; } = new();

    /// <summary>Whether a person sees what the commands print, and types their input.</summary>
    public bool IsTerminal { get; set; }

    public bool IsReaderGone { get; set; }

    /// <summary>Tables end their lines as the system does, whatever the writer says.</summary>
    public string Output => _output.ToString().Replace(System.Environment.NewLine, "\n", StringComparison.Ordinal);

    public string Error => _error.ToString();

    public ToolApp App =>
        new(
            new Terminal(_output, _error, () => new MemoryStream(Input), () => RawOutput, IsTerminal, IsTerminal)
            {
                IsInputTerminal = IsTerminal,
                IsReaderGone = () => IsReaderGone,
            },
            TimeProvider.System,
            name => Environment.GetValueOrDefault(name)
        );

    public async Task<int> RunAsync(params string[] arguments)
    {
        _output.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        return await App.RunAsync(arguments, TestContext.Current.CancellationToken);
    }

    /// <summary>Runs a command with <c>--json</c>.</summary>
    public async Task<(int ExitCode, JsonElement Json)> RunJsonAsync(params string[] arguments)
    {
        var exitCode = await RunAsync([.. arguments, "--json"]);
        Assert.Empty(Error);
        return (exitCode, JsonSerializer.Deserialize<JsonElement>(Output));
    }
}
