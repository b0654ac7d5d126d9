using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime.Metrics;
using Microsoft.Extensions.Logging;

namespace Actors.Runtime;

/// <summary>All proposers of a node. What one of them learns of decisions, stores and nodes, the others know too. Each has its own queues,
/// and its messages never share a batch with those of another, because an acceptor answers a batch as a whole or not at all.</summary>
internal sealed class NodeProposers : IDisposable
{
    private readonly Lock _lock = new();
    private readonly PaxosNodeSettings _settings;
    private readonly NodeRules _rules;
    private readonly ProposerIds _ids;
    private readonly ProposerLoop.Send _ask;
    private readonly NodeMetrics? _metrics;
    private readonly ILogger _logger;
    private readonly SharedDecisions _decided = new();
    private readonly SuspicionLog _suspicions;
    private volatile ProposerLoop[] _all = [];

    /// <param name="settings">What the node is made of.</param>
    /// <param name="rules">Those of the node.</param>
    /// <param name="ids">The ids of this start of the node.</param>
    /// <param name="ask">Asks a node's acceptors for votes.</param>
    /// <param name="votes">Asks whether another node votes.</param>
    /// <param name="metrics">What the node counts; null for nothing.</param>
    /// <param name="logger">The node's, which never throws.</param>
    public NodeProposers(
        PaxosNodeSettings settings,
        NodeRules rules,
        ProposerIds ids,
        ProposerLoop.Send ask,
        Func<string, Task<bool>> votes,
        NodeMetrics? metrics,
        ILogger logger
    )
    {
        (_settings, _rules, _ids, _ask, _metrics, _logger) = (settings, rules, ids, ask, metrics, logger);
        _suspicions = new SuspicionLog(settings.Node, votes, logger, settings.Time);
    }

    /// <summary>The decisions that the node has in memory.</summary>
    public KnownDecisions Decided => _decided;

    /// <summary>Makes one more.</summary>
    public ProposerLoop Add()
    {
        lock (_lock)
        {
            var proposer = new ProposerLoop(
                _settings.Node,
                NewEngine,
                _ask,
                _settings.MessageTimeout,
                _settings.Time,
                OnSuspicion,
                failure => _logger.ProposerRestarted(failure, _settings.Node),
                _metrics?.Calls
            );
            _all = [.. _all, proposer];
            return proposer;
        }
    }

    /// <summary>Whether another node is skipped at present because it does not answer.</summary>
    public bool Suspects(string node) => _all.Any(proposer => proposer.Suspects(node));

    /// <summary>The node's acceptors have learned decisions.</summary>
    public void OnChosen(IReadOnlyList<KeyValuePair<RegisterKey, Proposal>> chosen)
    {
        foreach (var proposer in _all)
            proposer.OnChosen(chosen);
    }

    /// <summary>A node has answered one of them, which knows that itself.</summary>
    public void OnAnswer(string node)
    {
        if (_all.Length > 1)
            OnAlive(node);
    }

    /// <summary>A node votes: it is not skipped any longer.</summary>
    public void OnAlive(string node)
    {
        foreach (var proposer in _all)
            proposer.OnAlive(node);
    }

    /// <summary>Moves to the next epoch. What is under way begins anew.</summary>
    /// <inheritdoc cref="NodeRules.Move"/>
    public void Move(ClusterLayout next, IReadOnlyCollection<string> replaced)
    {
        lock (_lock)
        {
            var marks = _rules.Move(next, replaced);
            foreach (var proposer in _all)
                proposer.Move(next, marks);
        }
    }

    /// <summary>Tells all present and later callers to ask another node.</summary>
    public void Stop()
    {
        foreach (var proposer in _all)
            proposer.Dispose();
    }

    public void Dispose()
    {
        _suspicions.Dispose();
        Stop();
    }

    private ProposerEngine NewEngine()
    {
        var marks = _rules.Marks;
        return new(marks.Layout, _ids, _settings.Proposer, Random.Shared, _decided, marks);
    }

    private void OnSuspicion(Suspicion suspicion)
    {
        // Each proposer finds out by itself; one line is enough.
        var others = _all.Count(proposer => proposer.Suspects(suspicion.Node)) - (suspicion.Suspected ? 1 : 0);
        if (others > 0)
            return;
        if (suspicion.Suspected)
            _metrics?.OnSuspected();
        // Why this node itself does not vote, it has said.
        if (suspicion.Node == _settings.Node)
            return;
        if (suspicion.Suspected)
            _suspicions.OnSuspected(suspicion.Node);
        else
            _suspicions.OnTrusted(suspicion.Node);
    }
}
