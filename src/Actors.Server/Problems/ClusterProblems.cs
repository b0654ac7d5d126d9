using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Membership;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Problems;

/// <summary>Makes the list of problems on a node: those that a status shows, and those that the silos tell.</summary>
internal sealed class ClusterProblems : ILifecycleParticipant<ISiloLifecycle>
{
    private readonly string _node;
    private readonly NodeLists _others;
    private readonly SharedAnswer<SiloAnswer[]> _answers;
    private readonly DateTimeOffset _began;
    private volatile bool _isMember;

    public ClusterProblems(IServiceProvider services, ISiloMembership membership, NodeLists others, [OwnClock] TimeProvider time)
    {
        (_node, _others, _began) = (membership.Name, others, time.GetUtcNow());
        // Before the silo is a member, that service would make others too early.
        _answers = new(() => services.GetRequiredService<ProblemGathering>().AskAsync(), SiloProblems.Interval, time);
    }

    /// <summary>Whether this silo can ask the others.</summary>
    public bool IsMember => _isMember;

    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(ClusterProblems), ServiceLifecycleStage.BecomeActive + 1, _ => Note(true), _ => Note(false));

    /// <summary>A status with the whole list.</summary>
    /// <param name="asked">The status with the problems of nodes. The silos are asked meanwhile.</param>
    public async Task<ClusterStatus> CompleteAsync(Task<ClusterStatus> asked, CancellationToken cancellationToken)
    {
        var answers = _isMember ? _answers.GetAsync() : null;
        var status = await asked;
        var list = answers is null
            ? await BorrowAsync(status, cancellationToken)
            : Join(status, await answers.WaitAsync(cancellationToken));
        return status.With(ProblemOrder.WithCausesFirst(list));
    }

    /// <summary>A node that does not vote is on the list once.</summary>
    private static ProblemList Join(ClusterStatus status, SiloAnswer[] answers) =>
        ProblemReport
            .Join([
                ProblemReport.Of(status.Problems),
                .. from answer in answers
                where !answer.IsSilent || !status.Nodes.Any(node => node.Name == answer.Silo && !node.Votes)
                select answer.Report,
            ])
            .ToList();

    /// <summary>A node whose silo does not run shows the list of another one.</summary>
    private async Task<ProblemList> BorrowAsync(ClusterStatus status, CancellationToken cancellationToken)
    {
        var voters = status.Nodes.Where(node => node.Votes && node.Name != _node).Select(node => node.Name).Take(2);
        if (await _others.FindAsync(voters, cancellationToken) is { } list)
            return list;
        var unknown = new Finding(
            ProblemNames.ProblemsUnknown,
            "all silos",
            $"The silo of {_node} has not started, and no other node has the list of problems, so only the state of each node is shown.",
            status.Nodes.All(node => node.Answers) ? "Resolve the problems of the nodes first." : "Start a majority of the nodes."
        );
        return ProblemReport.Of([.. status.Problems, ProblemReport.ProblemOf(unknown, _began)]).ToList();
    }

    private Task Note(bool isMember)
    {
        _isMember = isMember;
        return Task.CompletedTask;
    }
}
