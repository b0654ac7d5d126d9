using Microsoft.Extensions.Configuration;

namespace Actors.Server.Settings;

/// <summary>Settings in a map.</summary>
/// <param name="copy">What this process knew last.</param>
internal sealed class MapSettingsSource(SettingsCopy copy) : IConfigurationSource
{
    public IConfigurationProvider Build(IConfigurationBuilder builder) => new MapSettingsProvider(SettingsStart.OfProcess(copy));
}

/// <summary>Has the settings of the last run until <see cref="Set"/> brings those of the map.</summary>
internal sealed class MapSettingsProvider : ConfigurationProvider
{
    private readonly AsyncLocal<ISet<string>?> _read = new();

    public MapSettingsProvider(SettingsStart start) =>
        (Start, Data) = (start, new Dictionary<string, string?>(start.Chosen.Settings, StringComparer.OrdinalIgnoreCase));

    /// <summary>What the process has begun with.</summary>
    public SettingsStart Start { get; }

    /// <summary>All providers of a configuration, also of one that another contains.</summary>
    public static IEnumerable<MapSettingsProvider> In(IConfiguration? configuration) =>
        configuration is not IConfigurationRoot root
            ? []
            : root.Providers.SelectMany(provider =>
                provider switch
                {
                    MapSettingsProvider own => [own],
                    ChainedConfigurationProvider chained => In(chained.Configuration),
                    _ => [],
                }
            );

    public override bool TryGet(string key, out string? value)
    {
        var has = base.TryGet(key, out value);
        if (has)
            _read.Value?.Add(key);
        return has;
    }

    /// <summary>Runs code of the application, and notes which of these settings it reads.</summary>
    /// <returns>What it throws; null if nothing.</returns>
    public Exception? Trace(ISet<string> read, Action code)
    {
        _read.Value = read;
        try
        {
            code();
            return null;
        }
        catch (Exception exception)
        {
            return exception;
        }
        finally
        {
            _read.Value = null;
        }
    }

    /// <summary>Has the settings of the map from now on, and raises a change of the configuration if there is one.</summary>
    /// <returns>Whether there was a change.</returns>
    /// <exception cref="AggregateException">What watches the configuration has thrown, as if it cannot use a setting. All others
    /// know.</exception>
    public bool Set(IReadOnlyDictionary<string, string?> settings)
    {
        if (settings.Count == Data.Count && settings.All(setting => Data.TryGetValue(setting.Key, out var old) && old == setting.Value))
            return false;
        Data = new Dictionary<string, string?>(settings, StringComparer.OrdinalIgnoreCase);
        OnReload();
        return true;
    }
}
