using System.Security.Cryptography;
using System.Text.Json;

namespace Actors.Server.Settings;

/// <summary>The content of a <see cref="SettingsCopy"/>.</summary>
/// <param name="Prefix">What the keys of the settings begin with.</param>
/// <param name="Settings">By name.</param>
/// <param name="Nodes">The addresses of the nodes of the cluster.</param>
/// <param name="Sections">The last good members of the items, by key. Null in a copy of 0.4.</param>
internal sealed record KeptSettings(
    string Prefix,
    IReadOnlyDictionary<string, string?> Settings,
    IReadOnlyList<string>? Nodes = null,
    IReadOnlyDictionary<string, SettingsSection>? Sections = null
)
{
    /// <summary>The same for equal settings.</summary>
    public string Hash() =>
        Convert.ToHexString(
            SHA256.HashData(
                JsonSerializer.SerializeToUtf8Bytes(Settings.OrderBy(setting => setting.Key, StringComparer.Ordinal), ReflectedJson.Default)
            )
        );

    /// <summary>Whether they are of another cluster: no two clusters on a machine share a port, and a cluster may change its
    /// addresses.</summary>
    /// <param name="nodes">The addresses of the nodes of this cluster.</param>
    public bool AreOfOthers(IReadOnlyCollection<string> nodes) =>
        nodes.Count > 0 && Nodes is { Count: > 0 } && !Nodes.Select(PortOf).Intersect(nodes.Select(PortOf)).Any();

    private static string PortOf(string? address) => $"{address}"[($"{address}".LastIndexOf(':') + 1)..];
}

/// <summary>The settings of a map as this process knew them, in a file.</summary>
/// <param name="path">The file.</param>
/// <param name="prefix">What the keys of the settings begin with. A copy of others does not count.</param>
internal sealed class SettingsCopy(string path, string prefix)
{
    /// <summary>The file if the application names none.</summary>
    public static string PathOf(string prefix) =>
        Path.Combine(AppContext.BaseDirectory, $"settings-{Uri.EscapeDataString(prefix.Trim('/', ':'))}.copy.json");

    /// <summary>What the keys of the settings begin with.</summary>
    public string Prefix => prefix;

    public override string ToString() => path;

    /// <summary>Reads it. If there is none, or none that can be read, it has no settings.</summary>
    public KeptSettings Read()
    {
        var settings = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        if (PrivateFile.Read<KeptSettings>(path) is not { Settings: not null } kept || kept.Prefix != prefix)
            return new KeptSettings(prefix, settings);
        // A file that was edited may have a name twice, or lack anything.
        foreach (var (name, value) in kept.Settings)
            settings[name] = value;
        return kept with
        {
            Settings = settings,
            Sections = kept.Sections?.Where(section => section.Value?.Members is not null).ToDictionary(),
        };
    }

    /// <inheritdoc cref="PrivateFile.Replace"/>
    public void Write(KeptSettings settings) => PrivateFile.Replace(path, settings);
}
