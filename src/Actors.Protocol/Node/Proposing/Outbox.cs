using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>The messages that queue for one node. Admission bounds those that a caller waits for, and this class bounds the rest.</summary>
internal sealed class Outbox(BatchLimits limits)
{
    /// <summary>The memory at which hints are dropped.</summary>
    public const int SizeMax = 32 * 1024 * 1024;

    /// <summary>A shorter queue leaves soon, and keeps its order.</summary>
    private const int BacklogSize = 256 * 1024;

    /// <summary>About the memory of a message beside its bytes.</summary>
    private const int Overhead = 512;

    /// <summary>So many messages of so many bytes may overtake: a part of the smallest batch, so that the others still move.</summary>
    private const int ExpressMax = 16,
        ExpressBytesMax = 2048;

    private readonly Queue<Envelope> _express = new(),
        _queue = new();
    private readonly List<Envelope> _taken = [];
    private long _prunedSize;
    private int _hints;

    public int Count => _express.Count + _queue.Count;

    public long Bytes { get; private set; }

    public bool HasHint => _hints > 0;

    public bool HasOnlyHints => _hints == Count;

    private long Size => Bytes + ((long)Count * Overhead);

    /// <param name="isCongested">Whether large batches to the node are slow.</param>
    public void Add(Envelope envelope, bool isCongested = false)
    {
        // Only before a hint, so that one remains to take the marks of the stores along.
        if (envelope.Operation is null && Size > SizeMax + _prunedSize)
            Prune();
        var overtakes = (isCongested || Size > BacklogSize) && _express.Count < ExpressMax && MayBeLease(envelope);
        Put(envelope, overtakes ? _express : _queue);
        envelope.Operation?.OnQueued(envelope.Acceptor);
    }

    /// <summary>Puts messages in front of all others. Returns whether any of them is still needed.</summary>
    public bool Return(ReadOnlySpan<Envelope> unanswered)
    {
        var waiting = Clear();
        foreach (var envelope in unanswered)
            if (!envelope.IsStale)
                Add(envelope);
        var isNeeded = Count > 0;
        foreach (var envelope in waiting)
            Put(envelope, _queue);
        return isNeeded;
    }

    /// <summary>Takes the messages of the next batch.</summary>
    /// <param name="expressOnly">Whether to take only the messages that overtake.</param>
    public Envelope[] Take(bool expressOnly = false)
    {
        var bytes = 0;
        while (
            (expressOnly || _express.Count > 0 ? _express : _queue) is { Count: > 0 } line
            && limits.Admit(_taken.Count, bytes, line.Peek().Bytes)
        )
        {
            var envelope = line.Dequeue();
            Bytes -= envelope.Bytes;
            _hints -= envelope.Operation is null ? 1 : 0;
            if (envelope.IsStale)
                continue;
            _taken.Add(envelope);
            bytes += envelope.Bytes;
        }
        var envelopes = _taken.ToArray();
        _taken.Clear();
        return envelopes;
    }

    /// <summary>Takes all messages.</summary>
    public Envelope[] Clear()
    {
        Envelope[] all = [.. _express, .. _queue];
        _express.Clear();
        _queue.Clear();
        (Bytes, _hints) = (0, 0);
        return all;
    }

    /// <summary>A lock service may have any name, so each small write to a log counts, unless the log is a grain's.</summary>
    private static bool MayBeLease(Envelope envelope) =>
        envelope is { Bytes: <= ExpressBytesMax, Message: { Message: Prepare or Accept, Key: var key } } && KeySpace.MayHoldLease(key);

    /// <summary>A node that answers, but more slowly than a quorum, falls behind without end. It misses its hints, as if it had been
    /// down.</summary>
    private void Prune()
    {
        foreach (var envelope in Clear())
            if (envelope is { Operation: not null, IsStale: false })
                Put(envelope, _queue);
        _prunedSize = Size;
    }

    private void Put(Envelope envelope, Queue<Envelope> line)
    {
        line.Enqueue(envelope);
        Bytes += envelope.Bytes;
        _hints += envelope.Operation is null ? 1 : 0;
    }
}
