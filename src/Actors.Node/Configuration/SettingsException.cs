namespace Actors.Node.Configuration;

/// <summary>An option or a setting is invalid. The process ends with exit code 2 and this one line.</summary>
internal sealed class SettingsException(string message) : Exception(message)
{
    /// <summary>The packages refuse a setting, and name it by its key.</summary>
    public static SettingsException Of(OrleansConfigurationException refusal) =>
        new($"A setting is invalid (--help names its option). {refusal.Message}");

    /// <summary>Other machines would reach an address without TLS.</summary>
    /// <param name="address">What would be open.</param>
    /// <param name="options">The options that close it.</param>
    /// <param name="tool">The command that makes certificates.</param>
    public static SettingsException Open(string address, string options, string tool) =>
        new(
            $"{address} can be reached from other machines, and without TLS and a login every caller can read and change everything. "
                + $"Use TLS ({options}; '{tool} certificates --help' shows how to make certificates), or accept it with --insecure."
        );
}
