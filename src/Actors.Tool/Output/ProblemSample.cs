using Actors.Operations;

namespace Actors.Tool;

/// <summary>Counts problems, and keeps the first of them.</summary>
internal sealed class ProblemSample
{
    private const int KeptMax = 10;

    private readonly List<string> _first = [];

    public long Count { get; private set; }

    /// <summary>Adds the problem of a line in a file.</summary>
    public void Add(long line, string problem) => Add($"line {line}: {problem}");

    public void Add(string problem)
    {
        if (++Count <= KeptMax)
            _first.Add(VisibleText.InLine(problem));
    }

    /// <summary>Each in a new line.</summary>
    public override string ToString() =>
        string.Concat(_first.Select(problem => $"\n  {problem}")) + (Count > KeptMax ? $"\n  and {Count - KeptMax:N0} more" : "");
}
