using System.CommandLine.Parsing;
using System.Globalization;
using Actors.Operations;
using Actors.Protocol.Register;

namespace Actors.Tool;

/// <summary>Reads the words of the command line. An invalid word is a parse error.</summary>
internal static class Parsers
{
    private const double SecondsMax = 86_400;

    private const string NoText =
        "The value must be UTF-8, without the replacement character U+FFFD, which stands for many different bytes.";

    public static double Seconds(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (
            double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            && seconds is > 0 and <= SecondsMax
        )
            return seconds;
        result.AddError($"'{text}' is not a number of seconds above 0 and up to {SecondsMax}.");
        return default;
    }

    /// <summary>Reads <c>500ms</c>, <c>60s</c>, <c>5m</c>, <c>2h</c> or <c>7d</c>; a number alone is seconds.</summary>
    public static TimeSpan Duration(ArgumentResult result, double daysMax = 1)
    {
        var text = result.Tokens[0].Value;
        if (Moments.ParseSpan(text.Any(char.IsLetter) ? text : $"{text}s") is { Ticks: > 0 } span && span.TotalDays <= daysMax)
            return span;
        var most = daysMax == 1 ? "a day" : string.Create(CultureInfo.InvariantCulture, $"{daysMax:N0} days");
        result.AddError($"'{text}' is not a duration above 0 and up to {most}: write 500ms, 60s, 5m, 2h or 1d.");
        return default;
    }

    /// <summary>Reads a moment's id, or a time that has passed. A time ahead is mostly one of another time zone.</summary>
    public static MomentChoice? Moment(ArgumentResult result, TimeProvider time)
    {
        var text = result.Tokens[0].Value;
        var (at, now) = (MomentChoice.Parse(text, time), time.GetUtcNow());
        if (at is null)
            result.AddError($"'{text}' is not a time: write {Moments.Examples}, or the id of a moment.");
        else if (at.Value.Time > now + Moments.ClockSkewMax)
            result.AddError(
                $"'{text}' is in the future: it is now {Moments.Show(now, time)}. "
                    + "Add 'yesterday', a date or an offset, or give the id of a moment."
            );
        return at;
    }

    public static int Count(ArgumentResult result, int countMax)
    {
        var text = result.Tokens[0].Value;
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count >= 1 && count <= countMax)
            return count;
        result.AddError($"'{text}' is not a number from 1 to {countMax}.");
        return default;
    }

    public static long Number(ArgumentResult result, long max = long.MaxValue)
    {
        var text = result.Tokens[0].Value;
        if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= max)
            return number;
        result.AddError($"'{text}' is not a number from 0 to {max}.");
        return default;
    }

    /// <summary>Reads the name of a node or client, which a certificate and a file can have.</summary>
    public static string? CertifiedName(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (text.Length is > 0 and <= 64 && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or '.'))
            return text;
        result.AddError($"'{text}' is not a name of a node or client: use 1 to 64 letters, digits, '-', '_' or '.'.");
        return null;
    }

    /// <summary>Reads the name of something that is kept in a cluster.</summary>
    public static string? Name(ArgumentResult result, int lengthMax)
    {
        var text = result.Tokens[0].Value;
        if (text.Length == 0 || text.Length > lengthMax)
            result.AddError($"The value must have 1 to {lengthMax} characters; this one has {text.Length}.");
        else if (!IsText(text))
            result.AddError(NoText);
        else
            return text;
        return null;
    }

    public static RegisterKey Key(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (!IsText(text))
            result.AddError(NoText);
        try
        {
            return new RegisterKey(text);
        }
        catch (ArgumentException exception)
        {
            result.AddError(exception.Message);
            return default;
        }
    }

    public static ProposalId? Proposal(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (Guid.TryParse(text, out var id) && id != Guid.Empty)
            return new ProposalId(id);
        result.AddError($"'{text}' is not a uuid, or is the empty one.");
        return null;
    }

    /// <summary>The system replaces bytes that are not UTF-8 by this character.</summary>
    private static bool IsText(string text) => !text.Contains('\uFFFD');
}
