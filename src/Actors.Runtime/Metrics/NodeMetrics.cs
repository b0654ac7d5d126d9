using System.Diagnostics.Metrics;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using static Actors.Runtime.Metrics.WriteOnceMeter;
using Tag = System.Collections.Generic.KeyValuePair<string, object?>;

namespace Actors.Runtime.Metrics;

/// <summary>
/// What a node counts of itself. Counting is an addition or two and allocates nothing, so it is never switched off; histograms for
/// exporters cost a little more, and only where a listener uses <see cref="WriteOnceMeter"/>.
/// </summary>
internal sealed class NodeMetrics : IDisposable
{
    private Predicate<string> _suspects = _ => false;
    private readonly IRegisterStore _store;
    private readonly TimeProvider _time;
    private readonly long _started;
    private readonly Tag _name;
    private readonly Tag[] _fast,
        _classic;
    private volatile (string Peer, Tag[] Tags)[] _peers = [];
    private long _suspicions,
        _acceptorBatches,
        _acceptorMessages,
        _peerBatches,
        _peerMessages,
        _decided,
        _storeWrites,
        _storeWriteUs;

    public NodeMetrics(string node, ClusterLayout layout, IRegisterStore store, TimeProvider time)
    {
        (_store, _time, _started, _name) = (store, time, time.GetTimestamp(), new Tag(NodeTag, node));
        (_fast, _classic) = ([_name, new Tag(RoundTag, "fast")], [_name, new Tag(RoundTag, "classic")]);
        Calls = new CallMetrics(_name, time);
        Move(layout);
    }

    /// <summary>Everything at this moment, as sums since the node's start.</summary>
    public NodeCounts Counts =>
        new(
            _time.GetElapsedTime(_started),
            Calls.Decisions.Fast,
            Calls.Decisions.Classic,
            Calls.NoQuorum,
            Calls.Unknown,
            [.. Calls.Decided.NotEmpty()],
            Volatile.Read(ref _storeWrites),
            TimeSpan.FromMicroseconds(Volatile.Read(ref _storeWriteUs)),
            Volatile.Read(ref _acceptorBatches),
            Volatile.Read(ref _acceptorMessages),
            Volatile.Read(ref _peerBatches),
            Volatile.Read(ref _peerMessages),
            Volatile.Read(ref _decided),
            _store.SizeBytes,
            [.. _peers.Select(peer => peer.Peer).Where(peer => _suspects(peer))]
        );

    public CallMetrics Calls { get; }

    /// <summary>Tells the moment of the cluster's latest backup.</summary>
    public Func<DateTimeOffset?> FindLastBackup { get; set; } = () => null;

    /// <summary>Tells when the node's last complete scrub began.</summary>
    public Func<DateTimeOffset?> FindVerifiedAt { get; set; } = () => null;

    /// <summary>The nodes of the cluster are others now.</summary>
    public void Move(ClusterLayout layout) =>
        _peers = [.. layout.Nodes.Where(peer => !peer.Equals(_name.Value)).Select(peer => (peer, new[] { _name, new Tag(PeerTag, peer) }))];

    /// <summary>Exports what the node counts from now on.</summary>
    /// <param name="suspects">Whether the node skips another one at present.</param>
    public void Publish(Predicate<string> suspects)
    {
        _suspects = suspects;
        Add(this);
    }

    /// <summary>The node has stopped: it is not exported any more.</summary>
    public void Dispose() => Remove(this);

    public void OnSuspected() => Interlocked.Increment(ref _suspicions);

    /// <summary>The acceptors have answered so many messages at once, and learned so many decisions.</summary>
    public void OnAcceptorBatch(int messages, int decided)
    {
        Interlocked.Increment(ref _acceptorBatches);
        Interlocked.Add(ref _acceptorMessages, messages);
        Interlocked.Add(ref _decided, decided);
        if (AcceptorBatchSize.Enabled)
            AcceptorBatchSize.Record(messages, _name);
    }

    public void OnPeerBatch(int messages)
    {
        Interlocked.Increment(ref _peerBatches);
        Interlocked.Add(ref _peerMessages, messages);
        if (PeerBatchSize.Enabled)
            PeerBatchSize.Record(messages, _name);
    }

    public void OnStoreWrite(TimeSpan duration)
    {
        Interlocked.Increment(ref _storeWrites);
        Interlocked.Add(ref _storeWriteUs, (long)duration.TotalMicroseconds);
        if (StoreWriteDuration.Enabled)
            StoreWriteDuration.Record(duration.TotalSeconds, _name);
    }

    public IEnumerable<Measurement<long>> ObserveDecisions() => [new(Calls.Decisions.Fast, _fast), new(Calls.Decisions.Classic, _classic)];

    public IEnumerable<Measurement<long>> ObserveSuspicions() => [new(Volatile.Read(ref _suspicions), _name)];

    public IEnumerable<Measurement<long>> ObserveSuspected() =>
        _peers.Select(peer => new Measurement<long>(_suspects(peer.Peer) ? 1 : 0, peer.Tags));

    public IEnumerable<Measurement<long>> ObserveStoreSize() => _store.SizeBytes is { } bytes ? [new(bytes, _name)] : [];

    public IEnumerable<Measurement<long>> ObserveVerifiedTime() => [new(FindVerifiedAt()?.ToUnixTimeSeconds() ?? 0, _name)];

    public IEnumerable<Measurement<long>> ObserveDecided() => [new(Volatile.Read(ref _decided), _name)];

    public IEnumerable<Measurement<long>> ObserveBackupTime() => [new(FindLastBackup()?.ToUnixTimeSeconds() ?? 0, _name)];
}
