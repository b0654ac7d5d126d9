using Microsoft.Extensions.Configuration.Json;

namespace Actors.Node.Configuration;

/// <summary>The appsettings files.</summary>
internal static class SettingsFiles
{
    /// <summary>The framework reads UTF-8, or the encoding of a byte order mark, and puts U+FFFD in the place of other bytes. With such a
    /// path, a node would start on an empty data directory.</summary>
    /// <exception cref="SettingsException">A file has such bytes.</exception>
    public static WebApplicationBuilder RequireReadableFiles(this WebApplicationBuilder builder)
    {
        foreach (var source in builder.Configuration.Sources.OfType<JsonConfigurationSource>())
            if (
                source.FileProvider?.GetFileInfo(source.Path!) is { Exists: true, PhysicalPath: { } file }
                && Array.FindIndex(File.ReadAllLines(file), text => text.Contains('\uFFFD')) is >= 0 and var line
            )
                throw new SettingsException($"'{file}' is not UTF-8 in line {line + 1}: save it with the encoding UTF-8.");
        return builder;
    }
}
