using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>Runs a node's <see cref="StartEngine"/> once: asks the other nodes, stores records, and gets registers decided. The engine
/// makes all decisions, and opens the gate of the membership; this class opens the gate of the other stores.</summary>
internal sealed partial class StartLoop(
    MembershipSettings settings,
    KnownCluster cluster,
    MembershipStore store,
    VotingState voting,
    MembershipPaxos paxos,
    AutomaticChanges changes,
    NodeInheritance inheritance,
    StartEngine engine,
    long epoch
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly ILogger _logger = settings.Loggers.CreateLogger(LogCategories.Start);
    private readonly PaxosNode _node = paxos.Node;
    private readonly StartupQuorum _meeting = new(settings, cluster, voting.Waits);
    private bool _isRefused;
    private long _sourceIn = -1;

    /// <summary>Ends when the gates are open, or closed until the next start. Retries after disk failures.</summary>
    /// <exception cref="ClusteringException">The other nodes are configured for another cluster, or run an earlier version that cannot work
    /// beside this one.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var step = await MeetAsync(cancellationToken);
        if (engine.IsNewcomer)
            LogIsNew(_node.Name);
        using var starting = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var inheriting = Task.CompletedTask;
        if (step is StartStep.Decide && engine.MayInherit)
            (voting.MayBeSource, inheriting) = (MayBeSourceAsync, inheritance.InheritDuringStartAsync(starting.Token));
        try
        {
            await TakeStepsAsync(step, cancellationToken);
        }
        finally
        {
            voting.MayBeSource = null;
            await starting.CancelAsync();
            await inheriting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task TakeStepsAsync(StartStep step, CancellationToken cancellationToken)
    {
        while (true)
        {
            switch (step)
            {
                case StartStep.Ask:
                    step = await MeetAsync(cancellationToken);
                    break;
                case StartStep.Note note:
                    step = await StoreAsync(() => _node.NoteAsync(note.Key, note.Value), cancellationToken);
                    break;
                case StartStep.Remember remember:
                    step = await StoreAsync(() => _node.LearnAsync(remember.Key, remember.Value), cancellationToken);
                    break;
                case StartStep.Decide decide:
                    if (decide.Proposal == ClusterConfiguration.Serving.Proposal)
                        decide = decide with { Proposal = (await changes.FindFirstAsync(cancellationToken)).Proposal };
                    step = engine.OnDecided(
                        await UntilKnownAsync(() => paxos.Identity.ProposeAsync(decide.Key, decide.Proposal, cancellationToken))
                    );
                    break;
                case StartStep.Read read:
                    step = engine.OnRead(await UntilKnownAsync(() => paxos.Identity.ReadAllAsync(read.Keys, cancellationToken)));
                    break;
                case StartStep.Move next:
                    await cluster.Reconfiguration.MoveToAsync(next.Next, cancellationToken);
                    step = engine.OnMoved();
                    break;
                case StartStep.Votes:
                    // No store may vote in an earlier epoch than that in which it was bound: see StoreHistory.
                    await cluster.Reconfiguration.ReachAsync(_node.Layout.Epoch, cancellationToken);
                    LogVotes(_node.Name, engine.Start.Number);
                    voting.RegistersGate.Open();
                    return;
                case StartStep.Refuses refuses:
                    voting.MayBeSource = null;
                    LogRefuses(_node.Name, refuses.Reason);
                    voting.RegistersGate.Close(refuses.Reason);
                    _isRefused = true;
                    step = engine.OnRefused();
                    break;
                case StartStep.Proposes:
                    return;
                case StartStep.Stops stops:
                    throw new ClusteringException(stops.Reason);
            }
        }
    }

    private async Task<StartStep> MeetAsync(CancellationToken cancellationToken)
    {
        var step = await _meeting.WaitAsync(engine, cancellationToken);
        if (step is StartStep.Stops or StartStep.Refuses)
            return step;
        // The marks are in the order of the engine's epoch. If the stores have moved on since, the memory ignores them: the other nodes
        // have recalled them.
        foreach (var other in store.Others)
            cluster.Memory.Note(engine.Stopped.Of(other.Name), epoch);
        await _node.RollCall.WaitAsync(cancellationToken);
        return await _node.HearAsync(engine.Stopped.Of(StoreIds.Clustering)) is { } behind ? engine.OnStoreBehind(behind) : step;
    }

    /// <summary>Asks the peers again at each request, until they vouch for the store: one that is needed may start later.</summary>
    private async Task<bool> MayBeSourceAsync(PageRequest asked, CancellationToken cancellationToken)
    {
        var present = cluster.Configuration;
        if (asked.Store != StoreIds.Clustering || asked.Epoch != present.Epoch || present.Epoch == 0)
            return false;
        if (Volatile.Read(ref _sourceIn) == present.Epoch)
            return true;
        var answers = await cluster.Peers.DescribeAsync(engine.Start, cancellationToken);
        var succession = present.SuccessionOf(StoreIds.Clustering, cluster.Identity.ToLayout())!;
        if (voting.MayBeSource is null || !engine.MayBeSource(succession, answers.Select(answer => answer.ToAnswer())))
            return false;
        Volatile.Write(ref _sourceIn, present.Epoch);
        return true;
    }

    /// <summary>Retries until the record is stored, because the node must not vote before. A store that is behind never
    /// stores a record.</summary>
    private async Task<StartStep> StoreAsync(Func<Task> write, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await write();
                voting.Waits.End();
                return engine.OnRemembered();
            }
            catch (StoreBehindException exception)
            {
                return engine.OnStoreBehind(exception.Message);
            }
            catch (StoreException exception)
            {
                voting.Waits.Wait($"cannot store the record of its start: {exception.Message}", isFault: true);
            }
            await Task.Delay(Pause, settings.Time, cancellationToken);
        }
    }

    /// <summary>Retries until a quorum answers, because the start cannot go on without the answer.</summary>
    private async Task<T> UntilKnownAsync<T>(Func<Task<T>> call)
    {
        while (true)
        {
            try
            {
                var answer = await call();
                voting.Waits.End();
                return answer;
            }
            catch (ClusteringException exception)
            {
                // A node that has refused to vote reports its refusal, not this wait.
                if (!_isRefused)
                    voting.Waits.Wait($"waits until a majority confirms its stores: {exception.Message}");
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} votes: start {Number} has passed the check of its stores.")]
    private partial void LogVotes(string node, long number);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Node {Node} has a new store in an existing cluster: the node votes once a quorum of the other nodes has registered "
            + "that store."
    )]
    private partial void LogIsNew(string node);

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} does not vote: {Reason}")]
    private partial void LogRefuses(string node, string reason);
}
