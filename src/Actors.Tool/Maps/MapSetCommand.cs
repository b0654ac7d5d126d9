using System.CommandLine;
using Actors.Log.KeyValues;
using Actors.Operations;

namespace Actors.Tool;

internal static class MapSetCommand
{
    public static Command Create(Runner runner, MapHandler handle)
    {
        var key = MapCommand.Key();
        var value = new Argument<string>("VALUE") { Description = "The value, at most 40 KiB." };
        var ifVersion = MapCommand.IfVersion();
        var ifAbsent = new Option<bool>("--if-absent") { Description = "Only if the key does not exist." };
        var expiresAfter = new Option<TimeSpan?>("--expires-after")
        {
            Description = "Time to live, unless the key is set again: 30s, 5m, 2h or 7d; a plain number is seconds. Default: no expiry.",
            HelpName = "TIME",
            CustomParser = result => Parsers.Duration(result, KeyValueMap.ExpiresAfterMax.TotalDays),
        };
        var command = new ToolCommand(
            "set",
            "Set the value of a key. Exit code 1 if the condition fails.",
            "kv set config v1 --if-absent",
            "kv set config v2 --if-version 1",
            "kv set sessions/7 ada --expires-after 30s"
        )
        {
            key,
            value,
            ifVersion,
            ifAbsent,
            expiresAfter,
        };
        command.Advice = MapCommand.Advice;
        handle(command, async (parsed, open, cancellationToken) =>
        {
            var item = new MapItem
            {
                Key = parsed.GetRequiredValue(key),
                Value = parsed.GetRequiredValue(value),
                ContentType = "text/plain",
                ExpiresAfter = parsed.GetValue(expiresAfter)?.TotalSeconds,
            };
            var condition = new MapCondition(parsed.GetValue(ifVersion), parsed.GetValue(ifAbsent));
            if (item.Problem() is { } problem)
                throw new UsageException(problem);
            if (!condition.CanHold)
                throw new UsageException("The conditions exclude each other: use --if-version or --if-absent.");
            await using var map = await open();
            var warning = await FindWarningAsync(map, item, cancellationToken);
            var result = await map.SetAsync(item, condition, cancellationToken);
            if (result.Done && warning is not null)
                runner.Terminal.Error.WriteLine($"warning: {warning}");
            return MapAnswer.Of(item.Key, result, "set");
        });
        return command;
    }

    /// <summary>The map takes any value. But the item may be a setting, and only the applications know.</summary>
    private static async Task<string?> FindWarningAsync(IMapAccess map, MapItem item, CancellationToken cancellationToken)
    {
        var value = SettingValue.Of(item.ToBytes());
        return value.Problem is { } problem && (value.IsBrokenJson || await IsSectionAsync(map, item.Key, cancellationToken))
            ? $"The value of '{item.Key}' is not valid JSON: {problem} If it is a section of settings, processes keep its last good "
                + "members until you correct or delete it."
            : null;
    }

    private static async Task<bool> IsSectionAsync(IMapAccess map, string key, CancellationToken cancellationToken)
    {
        try
        {
            return await map.FindAsync(key, cancellationToken) is { } present
                && SettingValue.Of(present.ToBytes()) is { Members.Count: > 0 } or { IsBrokenJson: true };
        }
        catch (RefusedException)
        {
            // The change tells whether it is refused too.
            return false;
        }
    }
}
