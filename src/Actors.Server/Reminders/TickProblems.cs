using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Reminders;

namespace Actors.Server.Reminders;

/// <summary>Reports the ticks that this silo owes. The problems leave out exception messages, which may contain data of the
/// application.</summary>
internal sealed class TickProblems([OwnClock] TimeProvider time) : IProblemSource
{
    private const int PausedMax = 10;

    /// <summary>How long failures, and a backlog, last before they are problems. A deployment causes shorter ones.</summary>
    private static readonly TimeSpan DelayedAfter = TimeSpan.FromSeconds(30),
        BacklogAfter = TimeSpan.FromSeconds(10);

    private Dictionary<(string Kind, string Subject), DateTimeOffset> _since = [];
    private volatile IReadOnlyList<Finding> _findings = [];

    /// <summary>One caller at a time.</summary>
    /// <param name="survey">What is overdue.</param>
    /// <param name="hindrance">Why the silo cannot read its reminders or the membership; null if it can.</param>
    public void OnSurvey(AgendaSurvey<ReminderKey> survey, string? hindrance)
    {
        var (now, paused) = (time.GetUtcNow(), survey.Failing.ToLookup(tick => tick.PausedFor > 0));
        List<(Finding Finding, TimeSpan After)> found =
        [
            .. paused[true].Take(PausedMax).Select(tick => (Paused(tick), TimeSpan.Zero)),
            .. paused[false]
                .GroupBy(tick => tick.Key.Grain.Type)
                .Select(type => (Delayed(type.MinBy(tick => tick.Due)!, type.Count()), DelayedAfter)),
        ];
        if (survey.Backlog > 0 || hindrance is not null)
            found.Add((Backlog(survey, hindrance), BacklogAfter));
        _since = found
            .Select(each => (each.Finding.Kind, each.Finding.Subject))
            .Distinct()
            .ToDictionary(key => key, key => _since.GetValueOrDefault(key, now));
        _findings =
        [
            .. from each in found
            let since = _since[(each.Finding.Kind, each.Finding.Subject)]
            where now - since >= each.After
            select each.Finding with
            {
                Since = since,
            },
        ];
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) => Task.FromResult(_findings);

    private static Finding Backlog(AgendaSurvey<ReminderKey> survey, string? hindrance) =>
        new(
            ProblemNames.ReminderBacklog,
            "reminders",
            string.Join(
                    ' ',
                    survey.Backlog > 0
                        ? $"Overdue on this silo: {Amounts.Of(survey.Backlog, "tick")}, the oldest by {Amounts.OfTime(survey.Age)}."
                        : "",
                    hindrance is null ? "" : $"This silo cannot read its reminders or the membership: {hindrance}."
                )
                .Trim(),
            hindrance is null
                ? "Wait: the ticks come at a pace that leaves the application usable. More silos, or quicker handlers, drain them sooner."
                : "The log of this silo has the exception. The ticks come once the silo can read again."
        );

    private static Finding Delayed(Tick<ReminderKey> oldest, int count) =>
        new(
            ProblemNames.ReminderDelayed,
            $"{oldest.Key.Grain.Type}",
            $"A tick of reminder '{oldest.Key.Name}' of grain {oldest.Key.Grain} fails before its handler begins, with {oldest.Cause}. "
                + $"Such ticks of this grain type on this silo: {count}.",
            "Correct the grain's activation, or the call filter that refuses the tick: the log of this silo has the exception. The tick is "
                + $"repeated until its handler begins. To drop the reminder: {RemovalOf(oldest.Key)}"
        );

    private static Finding Paused(Tick<ReminderKey> tick) =>
        new(
            ProblemNames.ReminderPaused,
            $"{tick.Key.Grain} {tick.Key.Name}",
            $"Silos have died during {tick.PausedFor} attempts at a tick of reminder '{tick.Key.Name}' of grain {tick.Key.Grain}. The tick "
                + $"pauses for {Amounts.OfTime(AgendaLimits.DeadlyPause(tick.PausedFor))}.",
            "Correct the grain's handler or activation: the output of the dead silos may show a stack overflow or a shortage of memory. "
                + $"To drop the reminder: {RemovalOf(tick.Key)}"
        );

    private static string RemovalOf(ReminderKey key) =>
        $"actors reminder remove {ShellText.Quote($"{key.Grain}")} {ShellText.Quote(key.Name)}";
}
