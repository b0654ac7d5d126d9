using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>Runs a node's <see cref="StartEngine"/>: asks the other nodes, stores records, and gets registers decided. The engine
/// makes all decisions.</summary>
/// <param name="node">The node's own store.</param>
/// <param name="engine">The rules.</param>
/// <param name="meeting">Waits for the other nodes.</param>
/// <param name="registers">The registers by which nodes are known.</param>
/// <param name="others">The gate of the node's other stores. The engine has that of its own.</param>
/// <param name="recall">Told what was recorded of all stores when nodes stopped.</param>
/// <param name="first">Finds what to propose for epoch 1. The engine takes whichever configuration wins.</param>
/// <param name="move">Moves all stores to a configuration.</param>
/// <param name="waits">Told what it waits for.</param>
/// <param name="logger">For the node.</param>
/// <param name="time">The clock.</param>
internal sealed partial class NodeStart(
    PaxosNode node,
    StartEngine engine,
    StartupQuorum meeting,
    RetryingRegisters registers,
    VotingGate others,
    Action<StopRecord> recall,
    Func<CancellationToken, Task<ClusterConfiguration>> first,
    Func<ClusterConfiguration, CancellationToken, Task> move,
    WaitLog waits,
    ILogger logger,
    TimeProvider time
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private bool _isRefused;

    /// <summary>Ends when the gates are open, or closed until the next start. Retries failures of the disk.</summary>
    /// <exception cref="ClusteringException">The other nodes are configured for another cluster, or run an earlier version that cannot work
    /// beside this one.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var step = await MeetAsync(cancellationToken);
        if (engine.IsNewcomer)
            LogIsNew(node.Name);
        while (true)
        {
            switch (step)
            {
                case StartStep.Ask:
                    step = await MeetAsync(cancellationToken);
                    break;
                case StartStep.Note note:
                    step = await StoreAsync(() => node.NoteAsync(note.Key, note.Value), cancellationToken);
                    break;
                case StartStep.Remember remember:
                    step = await StoreAsync(() => node.LearnAsync(remember.Key, remember.Value), cancellationToken);
                    break;
                case StartStep.Decide decide:
                    if (decide.Proposal == ClusterConfiguration.Serving.Proposal)
                        decide = decide with { Proposal = (await first(cancellationToken)).Proposal };
                    step = engine.OnDecided(await DecideAsync(decide, cancellationToken));
                    break;
                case StartStep.Move next:
                    await move(next.Next, cancellationToken);
                    step = engine.OnMoved();
                    break;
                case StartStep.Votes:
                    LogVotes(node.Name, engine.Start.Number);
                    others.Open();
                    return;
                case StartStep.Refuses refuses:
                    LogRefuses(node.Name, refuses.Reason);
                    others.Close(refuses.Reason);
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
        var step = await meeting.WaitAsync(engine, cancellationToken);
        if (step is StartStep.Stops or StartStep.Refuses)
            return step;
        recall(engine.Stopped);
        await node.RollCall.WaitAsync(cancellationToken);
        return await node.HearAsync(engine.Stopped.Of(StoreIds.Clustering)) is { } behind ? engine.OnStoreBehind(behind) : step;
    }

    /// <summary>Tries until the record is stored, because the node must not vote before. A store that is behind can never
    /// store it.</summary>
    private async Task<StartStep> StoreAsync(Func<Task> store, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await store();
                waits.End();
                return engine.OnRemembered();
            }
            catch (StoreBehindException exception)
            {
                return engine.OnStoreBehind(exception.Message);
            }
            catch (StoreException exception)
            {
                waits.Wait($"cannot store the record of its start: {exception.Message}", isFault: true);
            }
            await Task.Delay(Pause, time, cancellationToken);
        }
    }

    /// <summary>Tries until a quorum answers. Without one, this node has nothing else to do.</summary>
    private async Task<Proposal> DecideAsync(StartStep.Decide decide, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                var decided = await registers.ProposeAsync(decide.Key, decide.Proposal, cancellationToken);
                waits.End();
                return decided;
            }
            catch (ClusteringException exception)
            {
                // Otherwise nothing waits for that but the silo.
                if (!_isRefused)
                    waits.Wait($"waits until a majority confirms its stores: {exception.Message}");
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} votes: start {Number} with its own stores.")]
    private partial void LogVotes(string node, long number);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Node {Node} has a new store in a cluster that exists: it votes once a quorum of the others has bound it."
    )]
    private partial void LogIsNew(string node);

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} does not vote: {Reason}")]
    private partial void LogRefuses(string node, string reason);
}
