using System.Globalization;
using System.Text.RegularExpressions;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime.Tracing;
using Actors.Storage.RocksDb;

namespace Actors.Bench.Scale;

/// <summary>Counts what the acceptors of one node do for the states of grains, and what its store writes and holds.</summary>
/// <param name="directory">That of its store.</param>
internal sealed partial class NodeCounter(string directory) : INodeObserver
{
    private RocksDbRegisterStore? _store;
    private long _votes,
        _trims,
        _lastSlots;

    public bool IsOn => true;

    /// <summary>The work since the start of the node.</summary>
    public NodeWork Work =>
        new(
            Volatile.Read(ref _votes),
            long.Parse(LogBytes().Match(_store!.Statistics).Groups[1].Value, CultureInfo.InvariantCulture),
            Volatile.Read(ref _trims),
            Volatile.Read(ref _lastSlots)
        );

    /// <summary>Opens the store, which belongs to the node.</summary>
    public IRegisterStore Open(string node) => _store = RocksDbRegisterStore.Open(directory, node, new() { CollectStatistics = true });

    /// <summary>How many versions of states the store has, and how many floors.</summary>
    public (int Values, int Floors) CountRows()
    {
        var rows = _store!.ReadPage(null, int.MaxValue).Registers.Where(row => PurgeList.LogOf(row.Key) is not null).ToList();
        return (rows.Count(row => !SlotKey.IsFloor(row.Key) && row.Value.Held is not null), rows.Count(row => SlotKey.IsFloor(row.Key)));
    }

    /// <summary>Only the thread of the acceptors calls it.</summary>
    public void OnAnswered(string to, IReadOnlyList<RegisterMessage> messages, IReadOnlyList<AcceptorReply> replies)
    {
        foreach (var (message, reply) in messages.Zip(replies).Where(pair => SlotKey.IsOfGrain(pair.First.Key)))
        {
            _votes += reply is Accepted ? 1 : 0;
            _trims += message.Message is Trim ? 1 : 0;
            _lastSlots += message.Message is ReadLast ? 1 : 0;
        }
    }

    public Task<AcceptorAnswer> SendAsync(
        string to,
        AcceptorRequest request,
        Func<string, AcceptorRequest, CancellationToken, Task<AcceptorAnswer>> send,
        CancellationToken cancellationToken
    ) => send(to, request, cancellationToken);

    public bool IsCut(string node, string other) => false;

    public void OnCall(RegisterKey key, Proposal? own) { }

    public void OnEnd(RegisterKey key, Outcome? outcome) { }

    public void OnReceived(string from, IReadOnlyList<RegisterMessage> messages) { }

    [GeneratedRegex(@"^rocksdb\.wal\.bytes COUNT : (\d+)", RegexOptions.Multiline)]
    private static partial Regex LogBytes();
}
