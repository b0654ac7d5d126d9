using Actors.Infrastructure;
using Actors.Log.KeyValues;
using Actors.Server.Maps;
using Actors.Server.Node;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Settings;

/// <summary>Brings the items of the map, and each change of them, into the configuration.</summary>
internal sealed partial class MapSettingsFollower(
    MapSettingsProvider provider,
    MapSettingsFeed.Cluster cluster,
    ApplicationMap application,
    OptionsCheck options,
    [OwnClock] TimeProvider time,
    ILoggerFactory loggers
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public Action<Exception> OnFailure => _logger.RestartsOf("the settings from the map");

    /// <summary>An attempt that lasts longer has worked, so its end is news.</summary>
    private static readonly TimeSpan Worked = TimeSpan.FromMinutes(1);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.Settings);
    private readonly SettingsCopy _copy = provider.Start.Copy;
    private readonly SettingsWarnings _warnings = new(provider.Start.Copy.Prefix, loggers.CreateLogger(LogCategories.Settings));

    // The last settings that this process has seen, also if it cannot use them.
    private KeptSettings _known = provider.Start.Newest;
    private bool _hasNoCopy,
        _isOfOthers;

    // What a part of the application has thrown when the settings last changed.
    private Exception? _thrown;

    public SettingProblems Problems { get; } = new(provider, options, time);

    private string Prefix => _copy.Prefix;

    /// <summary>Before any service starts: leaves the settings out that this process has read, if another cluster runs from the same
    /// directory and they are its own.</summary>
    /// <returns>Whether the copy is of this cluster.</returns>
    public bool Begin()
    {
        _isOfOthers = _known.AreOfOthers(cluster.Nodes);
        if (_isOfOthers)
        {
            LogOthers(Prefix, $"{_copy}", string.Join(", ", _known.Nodes!));
            Show(new MapSettings(Prefix));
        }
        else
            Problems.OnStarting();
        return !_isOfOthers;
    }

    /// <summary>Follows the map until the process stops, whatever fails meanwhile.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var isSaid = false;
        while (!stopping.IsCancellationRequested)
        {
            var began = time.GetTimestamp();
            try
            {
                await application.UseAsync(map => FollowAsync(map, stopping));
            }
            catch (Exception) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (Exception exception)
            {
                // Whatever it is, the next attempt reads all settings again.
                if (!isSaid || time.GetElapsedTime(began) > Worked)
                    LogWaits(Prefix, exception.Message);
                isSaid = true;
                await Task.Delay(Pause, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task FollowAsync(KeyValueMap map, CancellationToken stopping)
    {
        var (copy, settings) = (new MapCopy(map, Prefix), new MapSettings(Prefix));
        await foreach (var changes in copy.FollowAsync(stopping))
        {
            if (changes.Count == 0)
                settings = MapSettings.Of(Prefix, copy.Items, _known);
            foreach (var change in changes)
                settings.Apply(change);
            Show(settings);
        }
    }

    private void Show(MapSettings settings)
    {
        _warnings.Tell(settings);
        _known = new KeptSettings(Prefix, settings.Values, cluster.Nodes, settings.Sections);
        try
        {
            if (provider.Set(_known.Settings))
                _thrown = null;
        }
        catch (Exception exception)
        {
            // What watches the configuration has thrown.
            LogUnusable(Prefix, exception.GetBaseException().Message);
            _thrown = exception;
        }
        Problems.OnShown(settings, _known, _thrown);
        // The next start could fail with others, and would never learn that they were corrected.
        if (_thrown is null && !_isOfOthers)
            Keep();
    }

    private void Keep()
    {
        try
        {
            _copy.Write(_known);
            _hasNoCopy = false;
        }
        catch (Exception exception)
        {
            // The settings are in use, whatever is wrong with the file.
            if (!_hasNoCopy)
                LogNoCopy(Prefix, $"{_copy}", exception.Message);
            _hasNoCopy = true;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The settings of '{Prefix}' in the map stay as they are, because the map cannot be followed: {Problem} This process "
            + "tries again every second."
    )]
    private partial void LogWaits(string prefix, string problem);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A part of this application cannot use the present settings of '{Prefix}' in the map: {Problem} Correct them there. "
            + "Until then, this process would start again with the settings before them."
    )]
    private partial void LogUnusable(string prefix, string problem);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This process starts without the settings of '{Prefix}' in the map: '{File}' has those of another cluster, whose "
            + "nodes are {Nodes}. Give AddWriteOnceMap a file for each cluster that runs from this directory. If that cluster is gone, "
            + "delete the file."
    )]
    private partial void LogOthers(string prefix, string file, string nodes);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The settings of '{Prefix}' in the map are in use, but the next start will not know them: '{File}' cannot be written. "
            + "{Problem} Give AddWriteOnceMap a writable file."
    )]
    private partial void LogNoCopy(string prefix, string file, string problem);
}
