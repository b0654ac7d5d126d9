using System.Text;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Writes <see cref="VisibleText"/> to a terminal, because values, names and errors are foreign text.</summary>
internal sealed class VisibleWriter : TextWriter
{
    private readonly TextWriter _terminal;

    public VisibleWriter(TextWriter terminal)
    {
        _terminal = terminal;
        // A carriage return, as in the line end of Windows, would be shown as foreign text.
        NewLine = "\n";
    }

    public override Encoding Encoding => _terminal.Encoding;

    public override void Write(char value)
    {
        if (VisibleText.IsHidden(value))
            _terminal.Write(VisibleText.Of(value.ToString()));
        else
            _terminal.Write(value);
    }

    public override void Write(string? value) => _terminal.Write(value is null ? null : VisibleText.Of(value));

    public override void Flush() => _terminal.Flush();
}
