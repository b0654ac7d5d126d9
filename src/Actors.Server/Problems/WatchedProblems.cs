using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Server.Problems;

/// <summary>The list of problems for what asks all the time, on every silo: scrapes and probes. All silos fetch it from the same node, so
/// each adds one message in an interval, and only that node asks them all.</summary>
internal sealed class WatchedProblems
{
    /// <summary>A silo fetches the list at most so often.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>How long a list may stand for a later one that is late. OpenTelemetry asks once a minute.</summary>
    public static readonly TimeSpan CountsFor = TimeSpan.FromSeconds(90);

    private readonly TimeProvider _time;
    private readonly SharedAnswer<ProblemList> _list;
    private volatile Fetched? _last;

    /// <param name="silo">The name of this silo.</param>
    /// <param name="fetch">Gets the list before, if there is one. Returns null if no node has a list.</param>
    public WatchedProblems(string silo, Func<ProblemList?, Task<ProblemList?>> fetch, TimeProvider time)
    {
        (Silo, _time) = (silo, time);
        _list = new(async () => (_last = new(await fetch(_last?.List) ?? Unknown(), time.GetTimestamp())).List, Interval, time);
    }

    /// <summary>The name of this silo.</summary>
    public string Silo { get; }

    /// <summary>The list, for a caller that cannot wait for a slow node: then it is the one before, if that is recent. Never
    /// throws.</summary>
    public async Task<ProblemList> GetAsync(TimeSpan timeout)
    {
        var asked = _list.GetAsync();
        await ((Task)asked).WaitAsync(timeout, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return asked.IsCompletedSuccessfully ? asked.Result
            : !asked.IsCompleted && _last is { } last && _time.GetElapsedTime(last.At) < CountsFor ? last.List
            : Unknown();
    }

    private ProblemList Unknown()
    {
        const string Subject = "all silos";
        var unknown = new Finding(
            ProblemNames.ProblemsUnknown,
            Subject,
            $"No node has sent {Silo} the list of problems in time.",
            "'actors status' shows the nodes. At least one must run this release.",
            _last?.List.Problems is [{ Subject: Subject } before] ? before.Since : null
        );
        return ProblemReport.Of(ProblemReport.ProblemOf(unknown, _time.GetUtcNow())).ToList();
    }

    private sealed record Fetched(ProblemList List, long At);
}
