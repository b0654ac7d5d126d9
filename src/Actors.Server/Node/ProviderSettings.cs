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

    public static OrleansConfigurationException NotA(this IConfigurationSection section, string kind, string key) =>
        new($"{section.Path}:{key} is '{section[key]}', which is no {kind}.");
}
