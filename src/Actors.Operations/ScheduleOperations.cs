namespace Actors.Operations;

/// <summary>Lists and controls the application's schedules.</summary>
internal static class ScheduleOperations
{
    public static readonly Operation<Nothing, IReadOnlyList<ScheduleStatus>> List = new("GET schedules");
    public static readonly Change<Named> Run = Control("run", isRetrySafe: false);
    public static readonly Change<Named> Pause = Control("pause", isRetrySafe: true);
    public static readonly Change<Named> Resume = Control("resume", isRetrySafe: true);
    public static readonly Change<Named> Remove = Control("remove", isRetrySafe: true);

    /// <summary>The tool and the dashboard name the occurrence, so their retry cancels no second one.</summary>
    public static readonly Change<Occurrence> Cancel = new("POST schedules/{*name}/cancel")
    {
        Subject = asked =>
            $"cancel {(asked.Planned is { } at ? $"occurrence {at:u}" : "the oldest occurrence")} of schedule '{asked.Name}'",
        IsRetrySafe = true,
    };

    private static Change<Named> Control(string action, bool isRetrySafe) =>
        new($"POST schedules/{{*name}}/{action}")
        {
            Subject = schedule => $"{action} schedule '{schedule.Name}'",
            IsRetrySafe = isRetrySafe,
        };

    public sealed record Occurrence(string Name, DateTimeOffset? Planned = null);
}
