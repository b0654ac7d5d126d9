using Actors.Log.KeyValues;
using Actors.Server.Settings;

namespace Microsoft.Extensions.Configuration;

/// <summary>Settings in a map that all nodes share.</summary>
public static class WriteOnceMapConfigurationExtensions
{
    /// <summary>
    /// Adds the items of a map as settings. A change of an item reaches <c>IOptionsMonitor</c> in every process.
    /// <code>
    /// builder.Configuration.AddWriteOnceMap("config/");
    /// </code>
    /// The item <c>config/Mail/Sender</c>, or <c>config/Mail:Sender</c>, is the setting <c>Mail:Sender</c>. If a value is a JSON object
    /// or array, each of its members is a setting, as in appsettings.json; if it no longer parses, it keeps its last good members, with a
    /// warning. The process must have a silo or an Orleans client with <c>UseWriteOnce</c>. It reads its <see cref="KeyValueMap"/>, if that
    /// is a service of the application, and else the map with the default name.
    /// </summary>
    /// <remarks>
    /// Configuration is read before the cluster can be asked. So a process starts with the last settings that it could use, and gets the
    /// present ones once its host has started. If a start with new settings fails, the next one falls back to the last ones with which a
    /// start succeeded. Settings of Orleans (<c>Orleans:…</c>) cannot come from the map: they are left out, with a warning.
    /// </remarks>
    /// <param name="builder">The configuration. What is added later counts more.</param>
    /// <param name="prefix">What the keys of the settings begin with. One <c>/</c> or <c>:</c> behind it is dropped.</param>
    /// <param name="copy">The file in which the process keeps the settings for its next start; readable for its user only. Default: a file
    /// beside the program, named by the prefix. If it is missing, damaged or of another cluster, the process starts without these
    /// settings. Beside it are <c>….good</c> and <c>….starts</c>, for the fallback.</param>
    /// <returns>The same builder.</returns>
    public static IConfigurationBuilder AddWriteOnceMap(this IConfigurationBuilder builder, string prefix, string? copy = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(prefix);
        return builder.Add(new MapSettingsSource(new SettingsCopy(copy ?? SettingsCopy.PathOf(prefix), prefix)));
    }
}
