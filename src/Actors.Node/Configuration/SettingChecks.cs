namespace Actors.Node.Configuration;

/// <summary>Reads settings, and throws a <see cref="SettingsException"/> that names a wrong one.</summary>
internal static class SettingChecks
{
    /// <summary>The framework ends a process for a level that it does not know, without a word of where it stands.</summary>
    public static void RequireLogLevels(this IConfiguration configuration)
    {
        foreach (var (key, level) in configuration.GetSection("Logging").AsEnumerable())
            if (
                key.Contains(":LogLevel:", StringComparison.OrdinalIgnoreCase)
                && level is { Length: > 0 }
                && !Enum.TryParse<LogLevel>(level, true, out _)
            )
                throw new SettingsException(
                    $"The setting {key} must be one of {string.Join(", ", Enum.GetNames<LogLevel>())}; it is '{level}'."
                );
    }

    public static bool Flag(this IConfiguration configuration, string key) =>
        configuration[key] is { } text
        && (
            bool.TryParse(text, out var value)
                ? value
                : throw new SettingsException($"The setting {key} must be true or false; it is '{text}'.")
        );
}
