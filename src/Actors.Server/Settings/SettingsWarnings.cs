using Microsoft.Extensions.Logging;

namespace Actors.Server.Settings;

/// <summary>Warns of items that do not become the settings that their writer will expect, once for each.</summary>
/// <param name="prefix">What the keys of the settings begin with.</param>
/// <param name="logger">Gets the warnings.</param>
internal sealed partial class SettingsWarnings(string prefix, ILogger logger)
{
    private HashSet<(string Key, long Version, string Problem, bool HasMembers)> _broken = [];
    private HashSet<string> _refused = [],
        _strays = [];

    /// <summary>Tells what is new since the last call.</summary>
    public void Tell(MapSettings settings)
    {
        foreach (var (key, _, problem, hasMembers) in New(ref _broken, settings.Broken))
            if (hasMembers)
                LogKept(key, problem);
            else
                LogText(key, problem);
        if (New(ref _refused, settings.Refused) is { Count: > 0 } refused)
            LogRefused(prefix, string.Join(", ", refused));
        if (New(ref _strays, settings.Strays) is [var stray, .. var more])
            LogStray(prefix, stray, settings.NameOf(stray), more.Count > 0 ? $", and {more.Count} more such items" : "");
    }

    private static List<T> New<T>(ref HashSet<T> told, IEnumerable<T> present)
    {
        var before = told;
        told = [.. present];
        return [.. told.Except(before)];
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The item '{Key}' of the map is no longer valid JSON: {Problem} This process keeps its last good members. Correct the "
            + "item, or delete it to remove them."
    )]
    private partial void LogKept(string key, string problem);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The item '{Key}' of the map is not valid JSON: {Problem} Until it is corrected, it is a text without members."
    )]
    private partial void LogText(string key, string problem);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "These settings of '{Prefix}' in the map have no effect, because Orleans reads its own before it can ask the map: "
            + "{Settings}. Put them into appsettings.json or the environment."
    )]
    private partial void LogRefused(string prefix, string settings);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The prefix '{Prefix}' takes the item '{Key}' as '{Setting}'{More}. If that is not meant, end the prefix of "
            + "AddWriteOnceMap with '/'."
    )]
    private partial void LogStray(string prefix, string key, string setting, string more);
}
