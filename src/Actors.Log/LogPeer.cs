using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Log;

/// <summary>
/// Knows which node appends to a log at present: the one that won the latest slot. This is only a hint. Each node marks its proposals, so
/// the winner of a slot names its node.
/// </summary>
/// <param name="slots">The log.</param>
/// <param name="append">Appends entries of other nodes.</param>
internal sealed class LogPeer(LogSlots slots, AppendForPeer append, TimeProvider time) : IDisposable
{
    /// <summary>How the ids of a node's proposals begin. Hashed once for each node, because each slot is compared with all.</summary>
    private static readonly ConcurrentDictionary<string, uint> Marks = new();

    private static readonly TimeSpan HintLasts = TimeSpan.FromSeconds(1),
        SilenceLasts = TimeSpan.FromSeconds(5),
        PatienceMin = TimeSpan.FromMilliseconds(20),
        PatienceMax = TimeSpan.FromSeconds(1);

    private volatile Appender? _appender;
    private volatile Silence? _silent;
    private volatile Service? _service;
    private long _ownAt;
    private int _serving;
    private TimeSpan _patience = TimeSpan.FromMilliseconds(200);

    /// <summary>The node to forward entries to; null if this node appends itself. While it appends for others, it forwards nothing, because
    /// its entries may be theirs.</summary>
    public string? Other =>
        Volatile.Read(ref _serving) == 0
        && _appender is { } appender
        && appender.Node != slots.Peers?.Name
        && time.GetElapsedTime(appender.Since) < HintLasts
            ? appender.Node
            : null;

    /// <summary>An id for a proposal of this node.</summary>
    public ProposalId NewId()
    {
        var id = ProposalId.New();
        if (slots.Peers is not { } peers)
            return id;
        Span<byte> bytes = stackalloc byte[16];
        id.Value.TryWriteBytes(bytes);
        BinaryPrimitives.WriteUInt32BigEndian(bytes, MarkOf(peers.Name));
        return new ProposalId(new Guid(bytes));
    }

    /// <summary>Whether the proposal comes from another node that takes entries of this one.</summary>
    public bool IsOthers(ProposalId id) => slots.Peers is { } peers && NodeOf(id, peers) is { } node && node != peers.Name;

    /// <summary>A slot is decided.</summary>
    public void OnDecided(long slot, ProposalId winner)
    {
        if (slots.Peers is { } peers && slot > (_appender?.Slot ?? -1) && NodeOf(winner, peers) is { } node)
            _appender = new Appender(node, slot, time.GetTimestamp());
    }

    /// <summary>This node has an entry of its own. So it also appends for others, as long as its registers are the same.</summary>
    public void OnOwn()
    {
        Volatile.Write(ref _ownAt, time.GetTimestamp());
        if (slots.Peers is not { } peers || peers == _service?.Of)
            return;
        _service?.End.Dispose();
        _service = new Service(peers, peers.Serve(slots.Name, append));
    }

    /// <summary>Appends entries that another node forwards to this one. Returns null to decline if this node has no entries of its own:
    /// then the other node appends alone, and saves the detour.</summary>
    public async Task<DecidedSlots?> ServeAsync(Func<Task<DecidedSlots>> appendAll)
    {
        if (time.GetElapsedTime(Volatile.Read(ref _ownAt)) >= HintLasts)
            return null;
        Interlocked.Increment(ref _serving);
        try
        {
            return await appendAll().ConfigureAwait(false);
        }
        finally
        {
            Interlocked.Decrement(ref _serving);
        }
    }

    /// <summary>Forwards entries to another node.</summary>
    /// <returns>Decided slots; null if that node declines.</returns>
    /// <exception cref="Exception">That node did not answer in time, or could not be reached. It may still append the entries. This node
    /// forwards nothing to it for some seconds.</exception>
    public async Task<DecidedSlots?> AppendAsync(string node, long next, SlotBatch entries, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        try
        {
            var decided = slots.Peers is { } peers
                ? await peers
                    .AppendAsync(node, slots.Name, next, entries)
                    .WaitAsync(_patience, time, cancellationToken)
                    .ConfigureAwait(false)
                : null;
            _patience = Limited(Math.Max(4 * time.GetElapsedTime(started).Ticks, 0.9 * _patience.Ticks));
            if (decided is null)
                _appender = null;
            return decided;
        }
        catch (Exception exception)
        {
            if (exception is TimeoutException)
                _patience = Limited(2 * _patience.Ticks);
            _silent = new Silence(node, time.GetTimestamp());
            _appender = null;
            throw;
        }
    }

    public void Dispose() => _service?.End.Dispose();

    /// <summary>The node that made the proposal; null if it is unknown, or recently did not answer.</summary>
    private string? NodeOf(ProposalId id, ILogPeers peers)
    {
        Span<byte> bytes = stackalloc byte[16];
        id.Value.TryWriteBytes(bytes);
        var mark = BinaryPrimitives.ReadUInt32BigEndian(bytes);
        foreach (var node in peers.Nodes)
            if (MarkOf(node) == mark)
                return _silent is { } silent && silent.Node == node && time.GetElapsedTime(silent.Since) < SilenceLasts ? null : node;
        return null;
    }

    private static uint MarkOf(string node) =>
        Marks.GetOrAdd(node, static name => BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(name))));

    private static TimeSpan Limited(double ticks) => TimeSpan.FromTicks((long)Math.Clamp(ticks, PatienceMin.Ticks, PatienceMax.Ticks));

    private sealed record Appender(string Node, long Slot, long Since);

    private sealed record Silence(string Node, long Since);

    private sealed record Service(ILogPeers Of, IDisposable End);
}
