using System.Collections.Concurrent;
using Actors.ClusterClient.Direct;
using Actors.Protocol.Node.Identity;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Node;

/// <content>What operators ask it, and have it do.</content>
internal sealed partial class MembershipHost
{
    private readonly ConcurrentDictionary<string, DateTimeOffset> _lastAlive = new();
    private readonly Lock _refusalLock = new();
    private DateTimeOffset? _refusesSince;

    /// <summary>Answers operators; null if nothing does.</summary>
    internal RequestDelegate? Operators { get; init; }

    /// <summary>Why the silo does not go on with its start, with what to do; null if it does.</summary>
    internal string? Pause { get; set; }

    private NodeDetails Details
    {
        get
        {
            var counts = _reconfiguration.Stores.Find(StoreIds.Registers)?.Metrics?.Counts;
            var free = NodeDetails.FreeAt(_options.DataDirectory);
            return new NodeDetails(
                NodeDetails.ThisVersion,
                _proof?.VotesSince,
                counts?.Decided,
                counts?.StoreBytes,
                free,
                Earlier,
                FindRefusesSince(),
                _reconfiguration.PresentSince,
                _registers?.Layout.Quorums.Acceptors
            );
        }
    }

    /// <summary>Its start, if it has not voted since; else the first question that has met the refusal.</summary>
    private DateTimeOffset? FindRefusesSince()
    {
        var (refuses, votesSince) = (NotVotingReason is not null, _proof?.VotesSince);
        lock (_refusalLock)
            return _refusesSince =
                !refuses ? null
                : _refusesSince is null || _refusesSince < votesSince ? UtcNow
                : _refusesSince;
    }

    /// <summary>The table forgets dead silos. Then the time that was known before counts, or the first question.</summary>
    private DateTimeOffset LastAliveOf(string node) =>
        Heartbeats.LastAliveOf(node) is { } alive ? _lastAlive[node] = alive : _lastAlive.GetOrAdd(node, UtcNow);

    /// <summary>A command of the operators' tool, for messages.</summary>
    /// <param name="command">What it does, as in "replace n2".</param>
    /// <param name="at">The node to ask; null for this one.</param>
    internal string CommandOf(string command, string? at = null) =>
        $"'actors {command}{(AddressOf(at ?? Name) is { } address ? $" --node {address}" : "")}'";

    /// <summary>The command that adds this node. A node of the cluster must be asked.</summary>
    private string AddCommand => CommandOf($"add {Name}={AddressOf(Name)}", _peers.Others.FirstOrDefault());

    /// <summary>The address of a node as it is configured; null if it is not known.</summary>
    private NodeAddress? AddressOf(string node) => _peers.AddressOf(node) is { } transport ? _options.ToNodeAddress(transport) : null;

    /// <summary>How all nodes of the cluster are, in the order of their names. Takes no longer than a message may.</summary>
    public async Task<IReadOnlyList<MembershipNodeStatus>> StatusAsync(CancellationToken cancellationToken)
    {
        var answers = await DescribeAllAsync(cancellationToken);
        return
        [
            // One that was removed is shown as long as it runs.
            .. Nodes
                .Union(answers.Select(answer => answer.Node))
                .Order(StringComparer.Ordinal)
                .Select(node =>
                    (
                        answers
                            .FirstOrDefault(answer => answer.Node == node)
                            ?.ToStatus(_options.Join && _registers is null ? null : Identity)
                        ?? new MembershipNodeStatus(
                            node,
                            Answers: false,
                            _peers.TimeProblemOf(node) ?? "It does not answer.",
                            null,
                            null,
                            null
                        )
                    ) with
                    {
                        Address = AddressOf(node)?.ToString(),
                        LastAlive = LastAliveOf(node),
                    }
                ),
        ];
    }

    /// <inheritdoc cref="IClusterOperator.ReplaceAsync"/>
    public Task<string?> ReplaceAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        ChangeAsync(change => change.ReplaceAsync(node, null, cancellationToken), othersMayBeDown, cancellationToken);

    /// <inheritdoc cref="IClusterOperator.ReplaceAtAsync"/>
    public async Task<string?> ReplaceAtAsync(
        string node,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    )
    {
        if (!NodeAddress.TryParse(address, out var parsed))
            return $"'{address}' is not host:port.";
        var transport = _options.ToTransport(parsed);
        var found = await _peers.DescribeAsync(node, transport, cancellationToken);
        return await ChangeAsync(
            change => change.ReplaceAsync(node, transport, cancellationToken),
            othersMayBeDown,
            cancellationToken,
            found
        );
    }

    /// <inheritdoc cref="IClusterOperator.AddAsync"/>
    public async Task<string?> AddAsync(
        string node,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    )
    {
        if (ClusterLayout.ProblemOf(node) is { } problem)
            return problem;
        if (!NodeAddress.TryParse(address, out var parsed))
            return $"'{address}' is not host:port.";
        var transport = _options.ToTransport(parsed);
        var newcomer = await _peers.DescribeAsync(node, transport, cancellationToken);
        return await ChangeAsync(
            change => change.AddAsync(node, transport, newcomer, cancellationToken),
            othersMayBeDown,
            cancellationToken
        );
    }

    /// <inheritdoc cref="IClusterOperator.RemoveAsync"/>
    public Task<string?> RemoveAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        ChangeAsync(change => change.RemoveAsync(node, cancellationToken), othersMayBeDown, cancellationToken);

    /// <inheritdoc cref="IClusterOperator.SetAcceptorsAsync"/>
    public Task<string?> SetAcceptorsAsync(int acceptors, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        ChangeAsync(change => change.SetAcceptorsAsync(acceptors, cancellationToken), othersMayBeDown, cancellationToken);

    /// <summary>Asks again if a new format has taken the epoch that the change was meant for: no operator has asked for that.</summary>
    private async Task<string?> ChangeAsync(
        Func<NodeChange, Task<string?>> change,
        bool othersMayBeDown,
        CancellationToken cancellationToken,
        NodeDescription? elsewhere = null
    )
    {
        while (true)
        {
            var format = Configuration.Format;
            var refusal = await change(await BeginChangeAsync(othersMayBeDown, elsewhere, cancellationToken));
            if (refusal is null || Configuration.Format == format)
                return refusal;
        }
    }

    private async Task<NodeChange> BeginChangeAsync(
        bool othersMayBeDown,
        NodeDescription? elsewhere,
        CancellationToken cancellationToken
    ) =>
        new(
            _reconfiguration,
            _identity ?? throw NotRunning(),
            Configuration.Members
                ?? new ClusterMembers(
                    Nodes.ToDictionary(node => node, node => _peers.AddressOf(node)?.ToString() ?? ""),
                    _reconfiguration.Stores.Acceptors
                ),
            [
                .. (await DescribeAllAsync(cancellationToken)).Where(node => node.Node != elsewhere?.Node),
                .. elsewhere is null ? [] : new[] { elsewhere },
            ],
            othersMayBeDown,
            CommandOf("status")
        );

    private async Task<IReadOnlyList<NodeDescription>> DescribeAllAsync(CancellationToken cancellationToken) =>
        [Describe(null, null), .. await _peers.DescribeAsync(null, cancellationToken)];
}
