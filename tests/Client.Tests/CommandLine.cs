using System.Text.Json;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Client.Tests;

/// <summary>Runs commands against a fake cluster, and keeps what they print.</summary>
internal sealed class CommandLine
{
    private readonly StringWriter _output = new() { NewLine = "\n" };
    private readonly StringWriter _error = new() { NewLine = "\n" };

    public CommandLine() => Connector = new FakeConnector(NodeOf, Inspector);

    public MemoryRegisters Registers { get; } = new();

    public FakeInspector Inspector { get; } = new();

    public Dictionary<string, IRegisters?> Nodes { get; } = [];

    public FakeConnector Connector { get; }

    /// <summary>The clock of the commands, if not <see cref="Time"/>.</summary>
    public TimeProvider? Clock { get; set; }

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 3, 4, 5, 6, 7, TimeSpan.Zero));

    public byte[] Input { get; set; } = [];

    public MemoryStream RawOutput { get; } = new();

    public string? Environment { get; set; }

    public string? Key { get; set; }

    /// <summary>Whether a person sees what the commands print.</summary>
    public bool IsTerminal { get; set; }

    /// <summary>Tables end their lines as the system does, whatever the writer says.</summary>
    public string Output => _output.ToString().Replace(System.Environment.NewLine, "\n", StringComparison.Ordinal);

    public string Error => _error.ToString();

    public Task<int> RunAsync(params string[] arguments)
    {
        _output.GetStringBuilder().Clear();
        _error.GetStringBuilder().Clear();
        var terminal = new Terminal(_output, _error, () => new MemoryStream(Input), () => RawOutput, IsTerminal, IsTerminal);
        var (app, token) = (new App(Connector, terminal, Clock ?? Time, Environment, Key), TestContext.Current.CancellationToken);
        // Callers take turns on that clock. On threads of their own, the first could use up all its time before the others begin.
        return Clock is TickingTime
            ? new TaskFactory(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler)
                .StartNew(() => app.RunAsync(arguments, token), token)
                .Unwrap()
            : app.RunAsync(arguments, token);
    }

    /// <summary>Runs a command with <c>--json</c>: it must print one object, and nothing else.</summary>
    public async Task<(int ExitCode, JsonElement Json)> RunJsonAsync(params string[] arguments)
    {
        var exitCode = await RunAsync([.. arguments, "--json"]);
        Assert.Empty(Error);
        Assert.Single(Output.TrimEnd('\n').Split('\n'));
        return (exitCode, JsonSerializer.Deserialize<JsonElement>(Output));
    }

    private IRegisters? NodeOf(string node) => Nodes.TryGetValue(node, out var registers) ? registers : Registers;
}
