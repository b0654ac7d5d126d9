using System.CommandLine;

namespace Actors.Tool;

internal static class StateListCommand
{
    public static Command Create(DataAccess access)
    {
        var command = new ToolCommand(
            "list",
            "List states with their sizes and ETags, by storage, name and grain. It activates no grain, and is not a snapshot.",
            "state list cart",
            "state list cart/eu- --limit 100 --json",
            "state list cart --backup /backups/monday"
        );
        var selection = StateSelection.OfManyGrains(command);
        var options = new ListOptions(access.Runner, command);
        return access.Stored(command, async (parsed, data, cancellationToken) =>
        {
            var query = await new NumberKeys(data, cancellationToken).ResolveAsync(selection.QueryOf(parsed));
            return await options.PrintAsync(
                parsed,
                data.Of(query, withBytes: false),
                new ListForm<StoredState>(
                    "states",
                    new("grain", "state", "storage", ">bytes", "etag"),
                    state => [$"{state.Id.Grain}", state.Id.State, state.Id.Storage, $"{state.Size}", state.ETag],
                    state => new
                    {
                        Grain = $"{state.Id.Grain}",
                        state.Id.State,
                        state.Id.Storage,
                        Etag = state.ETag,
                        state.Size,
                    }
                ),
                () => new StateSearch(data, cancellationToken).WhyEmptyAsync(query),
                cancellationToken
            );
        });
    }
}
