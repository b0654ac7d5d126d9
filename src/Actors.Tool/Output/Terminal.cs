using System.Text;
using Actors.Operations;
using Spectre.Console;

namespace Actors.Tool;

/// <summary>Where a command reads and writes.</summary>
/// <param name="output">The standard output.</param>
/// <param name="error">The standard error.</param>
/// <param name="input">Opens the standard input.</param>
/// <param name="rawOutput">Opens the standard output for bytes.</param>
/// <param name="isOutputTerminal">Whether a person sees the output; otherwise it is redirected.</param>
/// <param name="isErrorTerminal">The same of the errors.</param>
internal sealed class Terminal(
    TextWriter output,
    TextWriter error,
    Func<Stream> input,
    Func<Stream> rawOutput,
    bool isOutputTerminal,
    bool isErrorTerminal
)
{
    private const int WidthWhenRedirected = 200;

    public static Terminal System { get; } = ProcessStreams.Open();

    /// <summary>The standard output. Only a redirected output gets text unchanged; see <see cref="VisibleText"/>.</summary>
    public TextWriter Output { get; private set; } = isOutputTerminal ? new VisibleWriter(output) : output;

    /// <summary>Whether a person sees <see cref="Output"/>.</summary>
    public bool IsOutputTerminal { get; private set; } = isOutputTerminal;

    /// <summary>Whether JSON on the standard output has only ASCII. PowerShell reads a pipe in a code page, which garbles all
    /// else.</summary>
    public bool EscapesJson { get; set; }

    /// <summary>Whether a person types the standard input.</summary>
    public bool IsInputTerminal { get; init; }

    /// <summary>Whether the standard output is a pipe whose reader has ended.</summary>
    public Func<bool> IsReaderGone { get; init; } = () => false;

    public TextWriter Error { get; } = isErrorTerminal ? new VisibleWriter(error) : error;

    public Func<Stream> OpenInput { get; } = input;

    public Func<Stream> OpenRawOutput { get; private set; } = rawOutput;

    /// <summary><see cref="Output"/>, for tables.</summary>
    public IAnsiConsole Console { get; } = Create(output);

    /// <summary><see cref="Error"/>, for progress.</summary>
    public IAnsiConsole ErrorConsole { get; } = Create(error);

    /// <summary>A value as one line of JSON for <see cref="Output"/>.</summary>
    public string JsonOf(object value) => Encoding.UTF8.GetString(ForOutput(Encoding.UTF8.GetBytes(JsonText.Of(value))));

    /// <summary>JSON as the standard output gets it: see <see cref="EscapesJson"/>.</summary>
    public ReadOnlySpan<byte> ForOutput(ReadOnlySpan<byte> json) => EscapesJson ? JsonBytes.ToAscii(json) : json;

    /// <summary>Takes the standard output for a file's content, all of which must arrive. From now on, answers go to the standard
    /// error.</summary>
    public Stream TakeOutput()
    {
        Output = Error;
        return new StandardOutput(OpenRawOutput(), IsReaderGone);
    }

    /// <summary>Runs something whose <see cref="Output"/> and raw output go to a file.</summary>
    public async Task<T> RedirectAsync<T>(Stream file, Func<Task<T>> run)
    {
        var before = (Output, OpenRawOutput, IsOutputTerminal, EscapesJson);
        (Output, OpenRawOutput, IsOutputTerminal, EscapesJson) = (ProcessStreams.Utf8(file), () => file, false, false);
        try
        {
            return await run();
        }
        finally
        {
            (Output, OpenRawOutput, IsOutputTerminal, EscapesJson) = before;
        }
    }

    private static IAnsiConsole Create(TextWriter writer)
    {
        var output = new AnsiConsoleOutput(writer);
        var console = AnsiConsole.Create(
            new AnsiConsoleSettings { Out = output, Ansi = output.IsTerminal ? AnsiSupport.Detect : AnsiSupport.No }
        );
        if (!output.IsTerminal)
            console.Profile.Width = WidthWhenRedirected;
        return console;
    }
}
