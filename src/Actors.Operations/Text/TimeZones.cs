using TimeZoneConverter;

namespace Actors.Operations;

/// <summary>The time zones of this machine, by the names of IANA or of Windows. .NET translates between them only with ICU, so not with
/// <c>InvariantGlobalization</c>.</summary>
internal static class TimeZones
{
    /// <exception cref="TimeZoneNotFoundException">The machine has it under neither name.</exception>
    public static TimeZoneInfo Find(string name) =>
        TryFind(name) ?? throw new TimeZoneNotFoundException($"This machine knows no time zone '{name}'.");

    /// <returns>Null if the machine has it under neither name.</returns>
    public static TimeZoneInfo? TryFind(string name) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone)
        || (LocalName(name) is { } local && TimeZoneInfo.TryFindSystemTimeZoneById(local, out zone))
            ? zone
            : null;

    /// <summary>Why the machine has no zone of this name; null if it has one.</summary>
    public static string? ProblemOf(string? name)
    {
        if (name is not null && TryFind(name) is not null)
            return null;
        if (TimeZoneInfo.GetSystemTimeZones().Count <= 1)
            return $"This machine has no time zones but UTC, so it does not know '{name}'. Install the package tzdata.";
        return $"This machine knows no time zone '{name}'. "
            + (
                TZConvert.KnownIanaTimeZoneNames.Contains(name)
                    ? "The name is right: update the time zones of the system, or choose a zone with the same clocks."
                    : "Write its IANA name, such as Europe/Berlin."
            );
    }

    /// <summary>What this system calls a zone of the other list.</summary>
    private static string? LocalName(string name) =>
        (OperatingSystem.IsWindows() ? TZConvert.TryIanaToWindows(name, out var other) : TZConvert.TryWindowsToIana(name, out other))
            ? other
            : null;
}
