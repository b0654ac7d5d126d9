using System.Globalization;
using System.Numerics;
using Microsoft.Extensions.Configuration;

namespace Actors.Server.Node;

/// <summary>Reads the settings of a provider. A missing setting is null.</summary>
/// <exception cref="OrleansConfigurationException">A setting cannot be parsed.</exception>
internal static class ProviderSettings
{
    public static bool? Flag(this IConfigurationSection section, string key) =>
        section[key] is not { } text ? null
        : bool.TryParse(text, out var value) ? value
        : throw section.NotA("boolean (true or false)", key);

    public static int? Number(this IConfigurationSection section, string key) => section.Number<int>(key);

    public static T? Number<T>(this IConfigurationSection section, string key)
        where T : struct, IBinaryInteger<T>, IMinMaxValue<T> =>
        section[key] is not { } text ? null
        : T.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value
        : throw section.NotA(text.Length > 0 && text.All(char.IsAsciiDigit) ? $"number up to {T.MaxValue}" : "number", key);

    public static TimeSpan? Time(this IConfigurationSection section, string key) =>
        section[key] is not { } text ? null
        : TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var value) ? value
        : throw section.NotA("time (hh:mm:ss)", key);

    /// <summary>A time that is often a day or more. .NET would read 24:00:00 as 24 days.</summary>
    public static TimeSpan? LongTime(this IConfigurationSection section, string key) =>
        section.Time(key) is var time && time?.Days > 0 && section[key]!.Split(':') is [var first, _, _] && !first.Contains('.')
            ? throw section.NotA("time (d.hh:mm:ss): a day is 1.00:00:00", key)
            : time;

    public static OrleansConfigurationException NotA(this IConfigurationSection section, string kind, string key) =>
        new($"{section.Path}:{key} is '{section[key]}', which is not a valid {kind}.");
}
