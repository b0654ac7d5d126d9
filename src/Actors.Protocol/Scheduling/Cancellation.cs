namespace Actors.Protocol.Scheduling;

/// <summary>An operator gives an open occurrence its result: a failure after which no attempt is left. That takes only commands that every
/// release applies, so it needs no format, and the first result counts as always.</summary>
internal static class Cancellation
{
    /// <summary>The error of a cancelled occurrence. It is stored, so it never changes. The errors of jobs begin with a type.</summary>
    private const string Error = "An operator has cancelled it.";

    /// <summary>Stands for a node. Under the name of a real one, that node could take the operator's attempt for its own.</summary>
    private const string Operator = "(operator)";

    /// <summary>The next step; null if the occurrence has a result. Only an attempt can fail, so the operator begins one without work if
    /// none runs. If the operator goes no further, the nodes take that attempt for one that has died.</summary>
    public static ScheduleCommand? StepFor(string schedule, Occurrence seen, TimeSpan now) =>
        seen.State switch
        {
            OccurrenceState.Running => new(schedule, Operator) { Ends = new(seen.Planned, seen.Token, now, AttemptsMax: 0, Error) },
            OccurrenceState.Waiting => new(schedule, Operator) { Begins = new(seen.Planned, seen.Token + 1, now, int.MaxValue) },
            _ => null,
        };

    public static bool IsCancelled(this Occurrence occurrence) => occurrence is { State: OccurrenceState.Failed, Error: Error };

    /// <summary>Whether the latest attempt is the one without work.</summary>
    public static bool IsOperators(this Occurrence occurrence) => occurrence.Node == Operator;

    /// <summary>Whether an attempt that still runs is to end. If an earlier attempt has done the work meanwhile, it may finish: nothing
    /// would repair what it leaves half done. But then it holds up later occurrences, and their cancellation ends it.</summary>
    public static bool Ends(this Schedule schedule, TimeSpan planned) =>
        schedule.Find(planned) switch
        {
            { State: OccurrenceState.Failed } => true,
            { State: OccurrenceState.Done } or null => schedule.Occurrences.Exists(each => each.Planned > planned && each.IsCancelled()),
            _ => false,
        };
}
