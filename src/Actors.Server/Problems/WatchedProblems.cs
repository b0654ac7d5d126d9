using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Membership;

namespace Actors.Server.Problems;

/// <summary>The list of problems for what asks all the time, on every silo: scrapes and probes. All silos fetch it from the same node, so
/// each adds one message in an interval, and only that node asks them all.</summary>
internal sealed class WatchedProblems
{
    /// <summary>A silo fetches the list at most so often.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly ISiloMembership _membership;
    private readonly NodeLists _nodes;
    private readonly TimeProvider _time;
    private readonly SharedAnswer<ProblemList> _list;
    private volatile ProblemList? _last;

    public WatchedProblems(ISiloMembership membership, NodeLists nodes, TimeProvider time)
    {
        (_membership, _nodes, _time) = (membership, nodes, time);
        _list = new(async () => _last = await FetchAsync(), Interval, time);
    }

    /// <summary>The name of this silo.</summary>
    public string Silo => _membership.Name;

    /// <summary>The list, for a caller that cannot wait for a slow node: then it is the one before. Never throws.</summary>
    public async Task<ProblemList> GetAsync(TimeSpan patience)
    {
        var asked = _list.GetAsync();
        await ((Task)asked).WaitAsync(patience, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return asked.IsCompletedSuccessfully ? asked.Result
            : asked.IsCompleted ? Unknown()
            : _last ?? Unknown();
    }

    private async Task<ProblemList> FetchAsync()
    {
        // A node that is paused would delay each answer.
        var silent = _last?.Problems.Where(problem => problem.Name == ProblemNames.NodeNotVoting).Select(problem => problem.Subject) ?? [];
        var nodes = _membership.Addresses.Keys.OrderBy(silent.Contains).ThenBy(node => node, StringComparer.Ordinal);
        return await _nodes.FindAsync(nodes, CancellationToken.None) ?? Unknown();
    }

    private ProblemList Unknown()
    {
        const string Subject = "all silos";
        var unknown = new Finding(
            ProblemNames.ProblemsUnknown,
            Subject,
            $"No node has told {Silo} the list of problems.",
            "'actors status' shows the nodes. At least one must run this release.",
            _last?.Problems is [{ Subject: Subject } before] ? before.Since : null
        );
        return ProblemReport.Of(ProblemReport.ProblemOf(unknown, _time.GetUtcNow())).ToList();
    }
}
