using System.CommandLine;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Show and remove the reminders of grains.</summary>
internal static class ReminderCommands
{
    private const int NamedMax = 20;

    public static Command Create(DataAccess access) =>
        new ToolCommand("reminder", "List and remove the reminders of grains.") { List(access), Remove(access) };

    private static ToolCommand List(DataAccess access)
    {
        var grains = GrainNames.Grains();
        var command = new ToolCommand("list", "List the reminders and their next ticks.", "reminder list", "reminder list cart --json")
        {
            grains,
        };
        var options = new ListOptions(access.Runner, command);
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var prefix = await new NumberKeys(data, cancellationToken).ResolveAsync(GrainNames.PrefixOf(parsed.GetRequiredValue(grains)));
            return await options.PrintAsync(
                parsed,
                Of(data, prefix),
                new ListForm<ReminderStatus>(
                    "reminders",
                    new("grain", "name", "next tick (UTC)", "period"),
                    reminder =>
                        [reminder.Grain, reminder.Name, $"{reminder.Next.UtcDateTime:yyyy-MM-dd HH:mm:ss}", TextOf(reminder.Period)],
                    reminder => reminder
                ),
                async () =>
                    prefix.Length == 0
                        ? "No reminder is set."
                        : $"No grain whose id begins with '{prefix}' has a reminder.{await OtherAsync(data, prefix, cancellationToken)}",
                cancellationToken
            );
        });
    }

    private static ToolCommand Remove(DataAccess access)
    {
        var grain = GrainNames.Grain();
        var name = new Argument<string>("NAME") { Description = "The name of the reminder, from 'reminder list'." };
        var command = new ToolCommand(
            "remove",
            "Remove a reminder. Its grain may register it again. Exit code 1 if there is none.",
            "reminder remove cart/ada expire"
        )
        {
            grain,
            name,
        };
        command.Advice = "The reminder may be removed. Retrying is safe.";
        return access.Live(command, async (parsed, data, cancellationToken) =>
        {
            var id = await new NumberKeys(data, cancellationToken).RequireOneAsync(parsed.GetRequiredValue(grain));
            var reminder = parsed.GetRequiredValue(name);
            if (await data.RemoveReminderAsync(id, reminder, cancellationToken))
                return Answer.Line(
                    ExitCode.Done,
                    new
                    {
                        Grain = id,
                        Name = reminder,
                        Removed = true,
                    },
                    $"removed: reminder '{reminder}' of {id}"
                );
            // A grain comes before all others whose ids begin with its id.
            var others = (await Of(data, id).TakeAsync(NamedMax, cancellationToken)).Items.Where(other => other.Grain == id).ToList();
            var hint =
                others.Count > 0
                    ? $" The grain has {string.Join(", ", others.Select(other => $"'{other.Name}'"))}."
                    : await OtherAsync(data, id, cancellationToken);
            return Answer.Failure(ExitCode.Lost, "missing", $"{id} has no reminder '{reminder}'.{hint}");
        });
    }

    public static PageSource<ReminderStatus> Of(ILiveData data, string prefix) =>
        async (after, limit, token) =>
        {
            var page = await data.ListRemindersAsync(prefix, after, limit, token);
            return new(page.Reminders, page.Next);
        };

    /// <summary>Names a grain with a reminder that may be meant; empty if there is none.</summary>
    private static async Task<string> OtherAsync(ILiveData data, string typed, CancellationToken cancellationToken)
    {
        foreach (var other in GrainNames.Spellings(typed))
            if ((await Of(data, other).TakeAsync(1, cancellationToken)).Items is [var found])
                return $" {found.Grain} has '{found.Name}'. {GrainNames.Rules}";
        return "";
    }

    private static string TextOf(TimeSpan period)
    {
        if (period <= TimeSpan.Zero)
            return "once";
        (int Count, string Unit)[] parts =
        [
            (period.Days, "d"),
            (period.Hours, "h"),
            (period.Minutes, "m"),
            (period.Seconds, "s"),
            (period.Milliseconds, "ms"),
        ];
        return string.Join(' ', parts.Where(part => part.Count > 0).Select(part => $"{part.Count}{part.Unit}"));
    }
}
