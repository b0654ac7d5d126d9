using System.CommandLine;
using System.Text.Json;
using Actors.Log.Machines;
using Actors.Operations;

namespace Actors.Tool;

internal static class MapImportCommand
{
    /// <summary>Changes that are under way together share slots of the log.</summary>
    private const int AtOnce = 64;

    /// <summary>People edit the file.</summary>
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
    };

    public static Command Create(Runner runner, MapHandler handle)
    {
        var file = new Argument<string>("FILE") { Description = "A file from 'kv export'; '-' reads the standard input." };
        var command = new ToolCommand(
            "import",
            "Set all keys of a file, and leave other keys unchanged. If any key or value is invalid, nothing is set.",
            "kv import config.json",
            "kv import - < config.json"
        )
        {
            file,
        };
        command.Advice = "Some keys may be set: import the file again, which sets all of them.";
        handle(command, async (parsed, open, cancellationToken) =>
        {
            var items = await ReadAsync(parsed.GetRequiredValue(file), runner.Terminal, cancellationToken);
            await using var map = await open();
            await SetAsync(map, items, cancellationToken);
            return Answer.Line(ExitCode.Done, new { Imported = items.Count }, $"imported: {items.Count} keys");
        });
        return command;
    }

    /// <exception cref="UsageException">The file cannot be read, or an item of it cannot be set.</exception>
    private static async Task<IReadOnlyList<MapItem>> ReadAsync(string path, Terminal terminal, CancellationToken cancellationToken)
    {
        try
        {
            await using var file = FileArguments.Open(terminal, path);
            using var bytes = new MemoryStream();
            await file.CopyToAsync(bytes, cancellationToken);
            var text = SavedText.Decode(bytes.ToArray());
            if (string.IsNullOrWhiteSpace(text))
                throw new UsageException($"'{path}' is empty: its export may have failed. Nothing was set.");
            var items = JsonSerializer.Deserialize<Exported>(text, Json)?.Items;
            return items is null
                ? throw new UsageException($"'{path}' has no 'items': it must be as 'kv export' prints it.")
                : Checked(items);
        }
        catch (InvalidDataException exception)
        {
            throw new UsageException($"'{path}' {exception.Message} Nothing was set.");
        }
        catch (IOException exception)
        {
            throw new UsageException($"'{path}' cannot be read: {exception.Message}");
        }
        catch (JsonException exception)
        {
            var place = $"line {exception.LineNumber + 1}{(exception.Path is { Length: > 1 } at ? $", at {at}" : "")}";
            throw new UsageException($"'{path}' is not as 'kv export' prints it: {place}. Nothing was set.");
        }
    }

    private static IReadOnlyList<MapItem> Checked(IReadOnlyList<MapItem?> items)
    {
        var keys = new HashSet<string>();
        foreach (var item in items)
            if (
                (item is null ? "The item is null." : item.Problem() ?? (keys.Add(item.Key) ? null : "The key is in the file twice.")) is
                { } problem
            )
                throw new UsageException($"Key '{item?.Key}' cannot be set: {problem} Nothing was set.");
        return items!;
    }

    private static async Task SetAsync(IMapAccess map, IReadOnlyList<MapItem> items, CancellationToken cancellationToken)
    {
        var done = 0;
        await Parallel.ForEachAsync(
            items,
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken },
            async (item, token) =>
            {
                try
                {
                    await map.SetAsync(item, condition: default, token);
                    Interlocked.Increment(ref done);
                }
                catch (Exception exception) when (exception is QuotaExceededException or RefusedException)
                {
                    throw new RefusedException($"Key '{item.Key}' was not set: {exception.Message} {done} of {items.Count} keys were.");
                }
            }
        );
    }

    private sealed record Exported(IReadOnlyList<MapItem?>? Items);
}
