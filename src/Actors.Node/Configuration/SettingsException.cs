namespace Actors.Silo.Configuration;

/// <summary>An option or a setting is invalid. The process ends with exit code 2 and this one line.</summary>
internal sealed class SettingsException(string message) : Exception(message);
