using Actors.Server.Diagnostics;

namespace Actors.Dashboard.Cluster;

/// <summary>One figure of the application's view.</summary>
/// <param name="Key">Short and stable, for style sheets and tests.</param>
/// <param name="IsFault">Whether any number above zero needs attention.</param>
internal sealed record ApplicationPlot(
    string Key,
    string Name,
    Func<double, string> Show,
    Func<ApplicationRates, double?> Figure,
    bool IsFault = false
)
{
    /// <summary>A row for reads, and one for writes.</summary>
    public static readonly IReadOnlyList<ApplicationPlot> All =
    [
        .. OfCalls("read", "Read", rates => rates.Reads),
        new("late-reminders", "Late reminders", FigureText.Rate, rates => rates.LateReminders, IsFault: true),
        .. OfCalls("write", "Write", rates => rates.Writes),
        new("stream-lag", "Stream lag", FigureText.Seconds, rates => rates.StreamLag?.TotalSeconds),
    ];

    public double? Of(ApplicationRates? rates) => rates is null ? null : Figure(rates);

    public string TextOf(ApplicationRates? rates) => Of(rates) is { } number ? Show(number) : "–";

    public string? ToneOf(ApplicationRates? rates) => IsFault && Of(rates) > 0 ? "tone-bad" : null;

    private static ApplicationPlot[] OfCalls(string key, string name, Func<ApplicationRates, StateRates> calls) =>
        [
            new($"{key}s", $"State {key}s/s", FigureText.Rate, rates => calls(rates).PerSecond),
            new($"{key}-p50", $"{name} p50", FigureText.Seconds, rates => calls(rates).Median?.TotalSeconds),
            new($"{key}-p99", $"{name} p99", FigureText.Seconds, rates => calls(rates).P99?.TotalSeconds),
            new($"failed-{key}s", $"Failed {key}s/s", FigureText.Rate, rates => calls(rates).FailedPerSecond, IsFault: true),
        ];
}
