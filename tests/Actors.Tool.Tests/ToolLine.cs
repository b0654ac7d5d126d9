using System.Text;
using System.Text.Json;
using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>Runs commands of the tool, and keeps what they print.</summary>
internal sealed class ToolLine
{
    private readonly StringWriter _output = new() { NewLine = "\n" };
    private readonly StringWriter _error = new() { NewLine = "\n" };

    /// <summary>Locks itself during a write, so a test may read the errors of a command that still runs.</summary>
    private TextWriter SharedError => field ??= TextWriter.Synchronized(_error);

    public Dictionary<string, string> Environment { get; } = [];

    /// <summary>Options that every command gets.</summary>
    public string[] Options { get; set; } = [];

    public byte[] Input { get; set; } = [];

    public MemoryStream RawOutput { get; } = new();

    public string RawText => Encoding.UTF8.GetString(RawOutput.ToArray());

    /// <inheritdoc cref="ToolApp.Nodes"/>
    public IReadOnlyList<ILiveData>? Nodes { get; set; }

    /// <summary>Whether a person sees what the commands print, and types their input.</summary>
    public bool IsTerminal { get; set; }

    public bool IsReaderGone { get; set; }

    /// <inheritdoc cref="Terminal.EscapesJson"/>
    public bool EscapesJson { get; set; }

    /// <summary>Tables end their lines as the system does, whatever the writer says.</summary>
    public string Output => _output.ToString().Replace(System.Environment.NewLine, "\n", StringComparison.Ordinal);

    public string Error
    {
        get
        {
            lock (SharedError)
                return _error.ToString();
        }
    }

    public ToolApp App =>
        new(
            new Terminal(_output, SharedError, () => new MemoryStream(Input), () => RawOutput, IsTerminal, IsTerminal)
            {
                IsInputTerminal = IsTerminal,
                EscapesJson = EscapesJson,
                IsReaderGone = () => IsReaderGone,
            },
            TimeProvider.System,
            name => Environment.GetValueOrDefault(name)
        )
        {
            Nodes = Nodes,
        };

    public async Task<int> RunAsync(params string[] arguments)
    {
        _output.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        RawOutput.SetLength(0);
        return await App.RunAsync([.. arguments, .. Options], TestContext.Current.CancellationToken);
    }

    /// <summary>Runs two commands as in a pipe. The first one must succeed.</summary>
    public async Task<int> PipeAsync(string[] first, params string[] second)
    {
        Assert.Equal(0, await RunAsync(first));
        Input = RawOutput.ToArray();
        return await RunAsync(second);
    }

    /// <summary>Runs a command with <c>--json</c>.</summary>
    public async Task<(int ExitCode, JsonElement Json)> RunJsonAsync(params string[] arguments)
    {
        var exitCode = await RunAsync([.. arguments, "--json"]);
        Assert.Empty(Error);
        return (exitCode, JsonSerializer.Deserialize<JsonElement>(Output));
    }
}
