using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Actors.Acceptance;

/// <summary>The output of all processes of a host, and the steps of its story, also as a file.</summary>
internal sealed class ClusterLog(string file)
{
    private const int TailLines = 12,
        TailWidth = 400;

    private readonly ConcurrentQueue<Line> _lines = new();

    public int Count => _lines.Count;

    public void Add(string source, string text)
    {
        lock (_lines)
        {
            var line = new Line(DateTime.UtcNow, source, text);
            _lines.Enqueue(line);
            File.AppendAllLines(file, [$"{line}"]);
        }
    }

    /// <summary>The lines that match, after the first <paramref name="since"/> lines, each with the pattern's first group.</summary>
    public List<(string Source, string Value)> Find(string pattern, int since = 0) =>
        [
            .. from line in _lines.Skip(since)
            let match = Regex.Match(line.Text, pattern)
            where match.Success
            select (line.Source, match.Groups[1].Value),
        ];

    /// <summary>The last lines of each source, without those of the application's timers and the audit log.</summary>
    public string Tail() =>
        $"From {file}:\n"
        + string.Join(
            '\n',
            _lines
                .Where(line => !Regex.IsMatch(line.Text, @"^(tick|ran) |Term \d+:|not packed yet|Actors\.Audit"))
                .GroupBy(line => line.Source)
                .SelectMany(lines => lines.TakeLast(TailLines))
                .Select(line => string.Concat($"{line}".Take(TailWidth)))
        );

    private sealed record Line(DateTime Time, string Source, string Text)
    {
        public override string ToString() => $"{Time:HH:mm:ss.f} {Source}: {Text}";
    }
}
