using Actors.Operations;
using Actors.Protocol.Scheduling;
using Actors.Server.Scheduling;
using Cronos;

namespace Actors.Scheduling;

/// <summary>The times of a cron expression in a time zone. Cronos gets no zone: in some, its next time is an earlier one.</summary>
internal sealed class CronCalendar : ICalendar
{
    private static readonly string[] Fields = ["second", "minute", "hour", "day of the month", "month", "day of the week"];

    private readonly CronExpression _expression;
    private readonly WallClock _clock;
    private readonly bool _isInterval;

    /// <param name="expression">See <see cref="ScheduleOptions.Expression"/>.</param>
    /// <param name="timeZone">See <see cref="ScheduleOptions.TimeZone"/>.</param>
    public CronCalendar(string expression, string timeZone)
    {
        Id = $"{expression} {timeZone}";
        (_expression, _clock) = (Parse(expression), new WallClock(TimeZones.Find(timeZone)));
        _isInterval = IsInterval(expression);
    }

    public string Id { get; }

    public TimeSpan? Next(TimeSpan after) =>
        _clock.Find(
            WallClock.Floor(after) + WallClock.Second,
            wall => _expression.GetNextOccurrence(Times.ToUtc(wall), inclusive: true) - DateTime.UnixEpoch,
            repeats: _isInterval
        );

    /// <remarks>By <see cref="Next"/>, so that both directions have the same times.</remarks>
    public TimeSpan? Latest(TimeSpan until) =>
        Next(TimeSpan.Zero) <= until ? WallClock.FirstSecond(TimeSpan.Zero, WallClock.Floor(until), at => !(Next(at) <= until)) : null;

    /// <summary>What is wrong with an expression or a time zone, with the place; null if nothing is.</summary>
    public static string? ProblemOf(string expression, string timeZone)
    {
        try
        {
            if (Parse(expression).GetNextOccurrence(DateTime.UnixEpoch) is null)
                return $"The cron expression '{expression}' is never due: no year has such a day.";
        }
        catch (FormatException exception)
        {
            return Marked(expression, exception.Message);
        }
        return TimeZones.ProblemOf(timeZone);
    }

    private static CronExpression Parse(string expression)
    {
        try
        {
            return CronExpression.Parse(
                expression,
                PartsOf(expression).Count == Fields.Length ? CronFormat.IncludeSeconds : CronFormat.Standard
            );
        }
        catch (MissingSeedException exception)
        {
            throw new FormatException("H is not supported: choose a value.", exception);
        }
    }

    /// <summary>Whether the time of day has a star, a range or a step. Such times count twice in an hour that repeats.</summary>
    private static bool IsInterval(string expression) =>
        PartsOf(expression) is [_, .., var day, _, _]
            ? expression.AsSpan(..day.Start).ContainsAny("*?-/")
            : expression.Trim().ToUpperInvariant() is "@HOURLY" or "@EVERY_MINUTE" or "@EVERY_SECOND";

    /// <summary>Points to the field that is wrong.</summary>
    private static string Marked(string expression, string problem)
    {
        var parts = PartsOf(expression);
        var fields = parts.Count == Fields.Length ? Fields : Fields[1..];
        if (parts.Count != fields.Length)
            return $"The cron expression '{expression}' has {parts.Count} fields, and not 5 ({string.Join(", ", Fields[1..])}), "
                + "or 6 with the seconds first.";
        var wrong = Enumerable.Range(0, fields.Length).FirstOrDefault(field => !IsValid(field), fields.Length - 1);
        var (start, length) = parts[wrong].GetOffsetAndLength(expression.Length);
        return $"The {fields[wrong]} of the cron expression is not valid. {problem}{Environment.NewLine}"
            + $"    {expression}{Environment.NewLine}    {new string(' ', start)}{new string('^', length)}";

        bool IsValid(int field)
        {
            try
            {
                _ = Parse(string.Join(' ', parts.Select((part, i) => i == field ? expression[part] : "*")));
                return true;
            }
            catch (FormatException)
            {
                return false;
            }
        }
    }

    private static List<Range> PartsOf(string expression)
    {
        var parts = new List<Range>();
        foreach (var part in expression.AsSpan().SplitAny(' ', '\t'))
            if (part.Start.Value < part.End.Value)
                parts.Add(part);
        return parts;
    }
}
