using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Server.Transport;

namespace Actors.Server.Node.Start;

/// <summary>Waits until a majority of the nodes of one cluster is up, and logs which nodes are missing.</summary>
internal sealed class StartupQuorum(MembershipSettings settings, KnownCluster cluster, WaitLog waits)
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(100);

    private readonly ClusterIdentity _identity = cluster.Identity;
    private readonly int _nodes = cluster.Nodes.Count;

    /// <summary>Only a node of the cluster can add this one.</summary>
    private readonly string _addCommand = cluster.CommandOf(
        $"add {settings.Node}={ShellText.Quote($"{cluster.AddressOf(settings.Node)}")}",
        cluster.Peers.Others.FirstOrDefault()
    );

    /// <summary>Asks the other nodes until enough of them answer, and returns the engine's next step.</summary>
    /// <param name="engine">Judges the answers.</param>
    public Task<StartStep> WaitAsync(StartEngine engine, CancellationToken cancellationToken) =>
        UntilAsync(
            () => engine.Start,
            answers => engine.OnAnswers([.. answers.Select(answer => answer.ToAnswer())]) is not StartStep.Ask and var step ? step : null,
            Missing,
            cancellationToken
        );

    /// <summary>Asks the other nodes for the cluster of a node with an unused store.</summary>
    /// <param name="find">Finds the cluster in their answers; null if they do not tell it yet.</param>
    /// <param name="joins">Whether the node waits until a cluster adds it.</param>
    public Task<ClusterIdentity> FindAsync(
        Func<IReadOnlyList<NodeDescription>, ClusterIdentity?> find,
        bool joins,
        CancellationToken cancellationToken
    ) =>
        UntilAsync(
            () => null,
            find,
            answers =>
                joins
                    ? "waits until the cluster adds it. "
                        + (
                            answers.Count == 0
                                ? "No other node answers."
                                : $"{string.Join(", ", answers.Select(answer => answer.Node))} answer."
                        )
                        + $" To add the node: {_addCommand}"
                    : Missing(answers),
            cancellationToken
        );

    /// <summary>Waits until the nodes can update an outdated cluster, or have done so. Until then, the stores stay as an earlier release
    /// can use them.</summary>
    public Task AwaitUpdatersAsync(CancellationToken cancellationToken) =>
        UntilAsync(
            () => null,
            answers => IsUpdated(answers) || Ours(answers).Count(answer => answer.Updates) >= _nodes / 2 ? answers : null,
            Missing,
            cancellationToken
        );

    private IEnumerable<NodeDescription> Ours(IEnumerable<NodeDescription> answers) =>
        answers.Where(answer => answer.Cluster.ClusterId == _identity.ClusterId);

    private bool IsUpdated(IEnumerable<NodeDescription> answers) =>
        Ours(answers)
            .Select(answer => answer.Configuration)
            .Append(cluster.Configuration)
            .Any(configuration => configuration is { Epoch: > 0, IsOutdated: false });

    /// <exception cref="ClusteringException">The cluster runs in a format in which this release does not serve.</exception>
    private async Task<T> UntilAsync<T>(
        Func<StartRecord?> start,
        Func<IReadOnlyList<NodeDescription>, T?> judge,
        Func<IReadOnlyList<NodeDescription>, string> wait,
        CancellationToken cancellationToken
    )
        where T : class
    {
        while (true)
        {
            var answers = await cluster.Peers.DescribeAsync(start(), cancellationToken);
            // Any other old node counts as down, so it cannot keep an upgraded node from starting.
            var old = Ours(answers).FirstOrDefault(answer => answer.IsTooOld && (answer.NotVotingReason is null || answer.IsPaused));
            if (old is not null && !IsUpdated(answers))
                throw new ClusteringException(FormatRange.TooOld(old.Node));
            if (judge([.. answers.Where(answer => !answer.IsTooOld)]) is { } enough)
            {
                waits.End();
                return enough;
            }
            waits.Wait(wait(answers));
            await Task.Delay(AskInterval, settings.Time, cancellationToken);
        }
    }

    private string Missing(IReadOnlyList<NodeDescription> answers)
    {
        var states = cluster.Peers.Others.Select(node =>
            answers.FirstOrDefault(answer => answer.Node == node) is not { } answer ? cluster.Peers.SilenceOf(node)
            : _identity.DifferenceTo(answer.Cluster) is { } difference ? $"{node} belongs to another cluster ({difference})"
            : answer.IsTooOld ? $"{node} runs an earlier release and must be upgraded"
            : $"{node} is here"
        );
        return $"waits for {_nodes / 2 + 1} of {_nodes} nodes: {string.Join(", ", states.Prepend($"{settings.Node} is here"))}.";
    }
}
