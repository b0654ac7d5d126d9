namespace Actors.Server.Background;

/// <summary>Work that a <see cref="Runner"/> repeats. Each pause counts from the end of the pass before.</summary>
/// <param name="Subject">What it is for, such as <c>trims</c>.</param>
/// <param name="Failures">Gets its failures, under the subject.</param>
/// <param name="PassAsync">Does the work once. An exception counts as <see cref="PassResult.Failed"/>.</param>
internal sealed record Routine(string Subject, Failures Failures, Func<CancellationToken, Task<PassResult>> PassAsync)
{
    /// <summary>Whether this silo runs the pass that is due. If not, the pass counts as done.</summary>
    public Func<Task<bool>> HasTurnAsync { get; init; } = static () => Task.FromResult(true);

    /// <summary>The pause before the first pass.</summary>
    public TimeSpan First { get; init; }

    /// <summary>The pause after a pass that is done.</summary>
    public TimeSpan Interval { get; init; }

    /// <summary>The pause after so many failures in a row; 0 after an interruption.</summary>
    public Func<int, TimeSpan> Retry { get; init; } = static _ => TimeSpan.Zero;

    /// <summary>How often the runner asks the next two questions. A pause of zero lasts this long.</summary>
    public TimeSpan Check { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The routine ends once this is false.</summary>
    public Func<bool> IsWanted { get; init; } = static () => true;

    /// <summary>Takes the time waited and the pause. A routine that also follows events can shorten or prolong the pause here.</summary>
    public Func<TimeSpan, TimeSpan, bool> IsDue { get; init; } = static (waited, pause) => waited >= pause;
}

/// <summary>How a pass has ended.</summary>
internal abstract record PassResult
{
    /// <param name="Pause">Replaces <see cref="Routine.Interval"/> once.</param>
    public sealed record Done(TimeSpan? Pause = null) : PassResult;

    public sealed record Failed(string Reason) : PassResult;

    /// <summary>It is retried, and neither is a failure nor ends one.</summary>
    public sealed record Interrupted : PassResult;

    /// <summary>No further pass is needed.</summary>
    public sealed record Finished : PassResult;
}
