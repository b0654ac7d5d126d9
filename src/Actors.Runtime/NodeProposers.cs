using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime.Metrics;
using Actors.Runtime.Tracing;
using Microsoft.Extensions.Logging;

namespace Actors.Runtime;

/// <summary>A proposer of a node, with its own queues. Its messages never share a batch with those of another proposer, because an acceptor
/// answers a batch as a whole or not at all.</summary>
internal sealed class NodeProposer(PaxosNodeSettings settings, ProposerLoop loop)
{
    internal ProposerLoop Loop => loop;

    /// <summary>Gets a register decided, with this proposal or another one. Ends before the operation timeout.</summary>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken)
    {
        var observed = ObservedCall.Begin(settings.Observer, settings.Node, key, proposal);
        var call = loop.ProposeAsync(key, proposal, settings.OperationTimeout, cancellationToken);
        return observed is null ? call : observed.EndAsync(call);
    }

    /// <summary>Reads a register. Linearizable. Ends before the operation timeout.</summary>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        var observed = ObservedCall.Begin(settings.Observer, settings.Node, key, own: null);
        var call = loop.ReadAsync(key, settings.OperationTimeout, cancellationToken);
        return observed is null ? call : observed.EndAsync(call);
    }

    /// <summary>Whether it skips another node at present, because that node does not answer.</summary>
    public bool Suspects(string node) => loop.Suspects(node);
}

/// <summary>All proposers of a node. What one of them learns of decisions, stores and nodes, the others know too.</summary>
internal sealed class NodeProposers : IDisposable
{
    private readonly Lock _lock = new();
    private readonly PaxosNodeSettings _settings;
    private readonly NodeRules _rules;
    private readonly ProposerIds _ids;
    private readonly Func<string, AcceptorRequest, CancellationToken, Task<AcceptorAnswer>> _ask;
    private readonly NodeMetrics? _metrics;
    private readonly ILogger _logger;
    private readonly SharedDecisions _decided = new();
    private readonly SuspicionLog _suspicions;
    private volatile NodeProposer[] _all = [];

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
        Func<string, AcceptorRequest, CancellationToken, Task<AcceptorAnswer>> ask,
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
    public NodeProposer Add()
    {
        lock (_lock)
        {
            var loop = new ProposerLoop(
                _settings.Node,
                new ProposerEngine(_rules.Layout, _ids, _settings.Proposer, Random.Shared, _decided, _rules.Marks),
                (node, request, token) => _ask(_rules.Layout.Nodes[node], request, token),
                _settings.MessageTimeout,
                _settings.Time,
                OnSuspicion,
                OnBroken,
                _metrics?.Calls
            );
            var proposer = new NodeProposer(_settings, loop);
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
            proposer.Loop.OnChosen(chosen);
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
            proposer.Loop.OnAlive(node);
    }

    /// <summary>Moves to the next epoch. What is under way begins anew.</summary>
    /// <inheritdoc cref="NodeRules.Move"/>
    public void Move(ClusterLayout next, IReadOnlyCollection<string> replaced)
    {
        lock (_lock)
        {
            var marks = _rules.Move(next, replaced);
            foreach (var proposer in _all)
                proposer.Loop.Move(next, marks);
        }
    }

    /// <summary>Tells all present and later callers to ask another node.</summary>
    public void Stop()
    {
        foreach (var proposer in _all)
            proposer.Loop.Dispose();
    }

    public void Dispose()
    {
        _suspicions.Dispose();
        Stop();
    }

    private void OnBroken(Exception exception)
    {
        var reason = $"Its proposer failed: {exception.Message} This is a bug. The proposer has stopped; restart the node.";
        _rules.Stop(reason);
        _logger.Fails(exception, _settings.Node, reason);
        Stop();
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
