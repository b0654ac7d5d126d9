using System.Globalization;
using System.Numerics;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using JsonSerializer = Newtonsoft.Json.JsonSerializer;

namespace Actors.GrainState.Json;

/// <summary>What comes first in a date such as 03/04/2026.</summary>
[Flags]
internal enum DateOrder
{
    None = 0,
    DayFirst = 1,
    MonthFirst = 2,
}

/// <summary>Where a reader applies the <c>DateFormatString</c> of the settings, beside members that are declared as times.</summary>
[Flags]
internal enum FormattedDates
{
    None = 0,
    Keys = 1,

    /// <summary>In places of <c>object</c>, if Json.NET may have written the state. It stores a time and its text alike.</summary>
    Untyped = 2,

    All = Keys | Untyped,
}

/// <summary>Finds where Json.NET has changed a value to make it fit its member, which was retyped or edited.</summary>
internal static partial class Conversions
{
    /// <summary>The number of digits that each <c>double</c> keeps.</summary>
    private const int DoubleDigits = 15;

    /// <summary>The most digits with which a <c>double</c> is written.</summary>
    private const int DoubleDigitsMax = 17;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    /// <summary>Whether a value needs no closer look. Each read asks this of each scalar.</summary>
    public static bool IsPlain(JsonElement node, object? value) =>
        (node.ValueKind, value) switch
        {
            (not (JsonValueKind.Number or JsonValueKind.String), _) or (_, null or string or Guid or byte[]) => true,
            (JsonValueKind.Number, int or long) => node.TryGetInt64(out _),
            (JsonValueKind.Number, Enum) => node.TryGetSByte(out var small) && small >= 0,
            (JsonValueKind.Number, double or decimal) => JsonMarshal.GetRawUtf8Value(node) is { Length: <= DoubleDigits } digits
                && !digits.ContainsAny("eE"u8),
            (JsonValueKind.String, DateTime or DateTimeOffset) => node.TryGetDateTimeOffset(out _),
            _ => false,
        };

    /// <summary>Whether a stored number was read as another number.</summary>
    public static bool IsRounded(string stored, object value)
    {
        var read = value switch
        {
            bool flag => flag ? "1" : "0",
            Enum named => named.ToString("D"),
            _ => IsNumber(value) || value is BigInteger ? Convert.ToString(value, Invariant)! : stored,
        };
        return read != stored
            && double.TryParse(stored, NumberStyles.Float, Invariant, out var number)
            && (!number.Equals(double.Parse(read, Invariant)) || ExactOf(stored) != ExactOf(read));

        static decimal? ExactOf(string text) => decimal.TryParse(text, NumberStyles.Float, Invariant, out var exact) ? exact : null;
    }

    /// <summary>Whether a stored <c>double</c>, which is approximate anyway, was read as the nearest fraction of another type. A stored
    /// integer is exact, and so is a <c>decimal</c> with more digits.</summary>
    public static bool IsNearest(string stored, object value) =>
        (value is decimal || (value is float or double && double.IsFinite(Convert.ToDouble(value, Invariant))))
        && stored.AsSpan().ContainsAny(".eE")
        && string.Concat(stored.Split('e', 'E')[0].Where(char.IsAsciiDigit)).Trim('0').Length <= DoubleDigitsMax;

    /// <summary>Whether a text means another number or date in another country, and no setting tells which.</summary>
    public static bool IsGuess(string stored, object value, JsonSerializer settings) =>
        settings.Culture.Name is ""
        && (
            IsNumber(value)
                ? stored.Contains(',') && !stored.Contains('.')
                : DayOf(value) is not null && DayAndMonth().IsMatch(stored) && !HasDateFormat(stored, settings)
        );

    public static bool HasDateFormat(string stored, JsonSerializer settings) =>
        DateTimeOffset.TryParseExact(stored, settings.DateFormatString, settings.Culture, DateTimeStyles.AssumeUniversal, out _);

    /// <summary>The order in which a text was read; none if the other order gives the same date, or no date.</summary>
    public static DateOrder OrderOf(string stored, object value)
    {
        if (DayOf(value) is not { } date || DayAndMonth().Match(stored) is not { Success: true } match)
            return DateOrder.None;
        var (first, second) = (int.Parse(match.Groups[1].ValueSpan, Invariant), int.Parse(match.Groups[2].ValueSpan, Invariant));
        // A time zone may have moved the date by a day.
        return Is(month: second, day: first) ? DateOrder.DayFirst
            : Is(month: first, day: second) ? DateOrder.MonthFirst
            : DateOrder.None;

        bool Is(int month, int day) => Math.Abs(new DateOnly(date.Year, month, day).DayNumber - date.DayNumber) <= 1;
    }

    private static bool IsNumber(object value) =>
        value is IConvertible number and not Enum && number.GetTypeCode() is >= TypeCode.SByte and <= TypeCode.Decimal;

    private static DateOnly? DayOf(object value) =>
        value switch
        {
            DateTime time => DateOnly.FromDateTime(time),
            DateTimeOffset moment => DateOnly.FromDateTime(moment.DateTime),
            _ => value as DateOnly?,
        };

    [GeneratedRegex(@"^\s*0?([1-9]|1[0-2])[-./, ]+(?!0?\1\b)0?([1-9]|1[0-2])\b")]
    private static partial Regex DayAndMonth();
}
