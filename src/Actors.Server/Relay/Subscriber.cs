using Actors.ClusterClient.Relay;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.Server.Relay;

/// <summary>A node's side of one session: what the client waits for, what it is to be told, and the requests that wait for that. Not
/// thread-safe.</summary>
internal sealed class Subscriber(Guid id)
{
    /// <summary>About the most bytes of an answer. A slow link must carry them within the client's timeout.</summary>
    public const int AnswerBytesMax = 256 * 1024;

    private readonly HashSet<RegisterKey> _decided = [];
    private readonly List<TaskCompletionSource> _held = [];
    private bool _isAnswering;

    public Guid Id => id;

    /// <summary>The registers that the client waits for, each with the number of the latest request that has added it.</summary>
    public Dictionary<RegisterKey, long> Keys { get; } = [];

    /// <summary>The timestamp of its latest request.</summary>
    public long HeardAt { get; set; }

    public bool HasEnded { get; private set; }

    /// <summary>A register is decided. What is decided until the answer leaves travels with it.</summary>
    public void Tell(RegisterKey key)
    {
        _decided.Add(key);
        WakeForNews();
    }

    /// <returns>Whether the client did not wait for the register yet.</returns>
    public bool Remember(RegisterKey key, long number)
    {
        var isNew = !Keys.TryGetValue(key, out var earlier);
        Keys[key] = Math.Max(number, earlier);
        return isNew;
    }

    /// <returns>Whether the client waited for the register.</returns>
    public bool Forget(RegisterKey key)
    {
        _decided.Remove(key);
        return Keys.Remove(key);
    }

    /// <summary>Takes a request. Call <see cref="Release"/> before it is answered.</summary>
    /// <returns>Completes when the request is to be answered.</returns>
    public TaskCompletionSource Hold()
    {
        var held = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _held.Add(held);
        if (HasEnded || _held.Count > RelayRequest.HeldMax)
            Wake();
        else
            WakeForNews();
        return held;
    }

    public void Release(TaskCompletionSource held) => _held.Remove(held);

    /// <summary>Takes as many decisions as fit into an answer. The slots that follow a slot come with it, so a follower that is behind
    /// needs no round trip for each.</summary>
    /// <param name="known">The decisions that the node has in memory.</param>
    public RelayedDecision[] TakeNews(KnownDecisions known)
    {
        var (news, bytes) = (new List<RelayedDecision>(), 0);
        var taken = _decided.TakeWhile(key => TryAdd(key, known.Find(key))).ToList();
        foreach (var key in taken)
        foreach (var later in SlotsAfter(key).TakeWhile(later => !_decided.Contains(later)))
            if (known.Find(later) is not { } winner || !TryAdd(later, winner))
                break;
        _decided.ExceptWith(taken);
        _isAnswering = false;
        WakeForNews();
        return [.. news];

        bool TryAdd(RegisterKey key, Proposal? winner)
        {
            if ((bytes += WireSize.Of(key, winner)) > AnswerBytesMax)
                return false;
            news.Add(new RelayedDecision(key.Value, winner));
            return true;
        }
    }

    /// <summary>Has all requests answered.</summary>
    public void End()
    {
        HasEnded = true;
        while (_held.Count > 0)
            Wake();
    }

    private static IEnumerable<RegisterKey> SlotsAfter(RegisterKey key) => SlotKey.TryParse(key, out var slot) ? slot.Later() : [];

    private void WakeForNews()
    {
        if (_isAnswering || _decided.Count == 0 || _held.Count == 0)
            return;
        _isAnswering = true;
        Wake();
    }

    private void Wake()
    {
        var oldest = _held[0];
        _held.RemoveAt(0);
        oldest.SetResult();
    }
}
