using System.Text.Json;

namespace Actors.Upgrade.Tests.Reminders;

/// <summary>A file with each change of a reminder before its call, and again once it is confirmed. A user's changes do not overlap, and
/// none follows an unknown outcome.</summary>
internal sealed class ReminderRecord(string path)
{
    private const int ShownMax = 10;

    private readonly Lock _lock = new();
    private volatile int _length;

    /// <summary>The number of lines so far.</summary>
    public int Length => _length;

    public void Add(IEnumerable<UserReminder> changes, bool isConfirmed)
    {
        List<string> lines = [.. changes.Select(change => JsonSerializer.Serialize(new Line(change, isConfirmed)))];
        lock (_lock)
        {
            File.AppendAllLines(path, lines);
            _length += lines.Count;
        }
    }

    /// <summary>Demands that a list has each reminder once, as the record had it between two of its lengths.</summary>
    /// <param name="source">Names the list in the message.</param>
    /// <param name="found">The list.</param>
    /// <param name="during">From the length before the list was asked for, to the length after its answer. Default: the end.</param>
    public void Require(string source, IEnumerable<UserReminder> found, Range? during = null)
    {
        var (allowed, rows) = (Allowed(during ?? ^0..), found.ToLookup(row => row.User));
        List<string> faults =
        [
            .. from user in allowed.Keys.Union(rows.Select(same => same.Key))
            let choices = allowed.GetValueOrDefault(user, [])
            where rows[user].DefaultIfEmpty(new(user)).ToList() is not [var row] || !choices.Exists(choice => Matches(choice, row))
            select $"found [{string.Join(", ", rows[user])}], allowed [{string.Join(", ", choices)}]",
        ];
        Assert.True(
            faults is [],
            $"{source} differs from the record for {faults.Count} users:\n{string.Join('\n', faults.Take(ShownMax))}"
        );
    }

    /// <summary>Orleans computes the start from a due time, so the duration of the call adds to it.</summary>
    private static bool Matches(UserReminder asked, UserReminder found) =>
        asked.Period == found.Period && (found.StartAt - asked.StartAt).Duration() < Hang.OfWait;

    /// <summary>For each user, the last change that was confirmed before a range of lines, and all later ones up to its end.</summary>
    private Dictionary<string, List<UserReminder>> Allowed(Range during)
    {
        var (start, length) = during.GetOffsetAndLength(Length);
        var allowed = new Dictionary<string, List<UserReminder>>();
        foreach (var (index, text) in File.ReadLines(path).Take(start + length).Index())
        {
            var (change, isConfirmed) = JsonSerializer.Deserialize<Line>(text)!;
            if (!isConfirmed)
                allowed[change.User] = [.. allowed.GetValueOrDefault(change.User, [new(change.User)]), change];
            else if (index < start)
                allowed[change.User] = [change];
        }
        return allowed;
    }

    private sealed record Line(UserReminder Change, bool IsConfirmed);
}
