namespace Actors.Tool;

/// <summary>Counts what is wrong with lines of a file, and keeps the first of it.</summary>
internal sealed class ImportProblems
{
    private const int KeptMax = 10;

    private readonly List<string> _first = [];

    public long Count { get; private set; }

    public void Add(long line, string problem)
    {
        if (++Count <= KeptMax)
            _first.Add($"line {line}: {VisibleText.InLine(problem)}");
    }

    /// <summary>Each in a new line.</summary>
    public override string ToString() =>
        string.Concat(_first.Select(problem => $"\n  {problem}")) + (Count > KeptMax ? $"\n  and {Count - KeptMax:N0} more" : "");
}
