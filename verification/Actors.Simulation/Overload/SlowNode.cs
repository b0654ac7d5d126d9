using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Node.Identity;
using Actors.Simulation.Scale;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Overload;

/// <summary>The product's acceptors and their queue, on a disk of limited speed.</summary>
internal sealed class SlowNode
{
    private static readonly TimeSpan Sync = TimeSpan.FromMilliseconds(1);

    private readonly AcceptorQueue<Request> _queue = new();
    private readonly CountedStore _store = new();
    private readonly AcceptorEngine _acceptors;
    private readonly EventQueue _events;
    private readonly double _bytesPerSecond;
    private bool _isWriting;

    public SlowNode(ClusterLayout layout, EventQueue events, double bytesPerSecond) =>
        (_acceptors, _events, _bytesPerSecond) = (new(_store, new StoreMark(1, 0), layout.Epoch), events, bytesPerSecond);

    public bool IsDown { get; set; }

    /// <param name="answer">Gets null for a refusal.</param>
    public void Receive(AcceptorRequest request, Action<AcceptorResult?> answer)
    {
        if (IsDown || !_queue.TryAdd(new(request, answer), request.From, request.Messages.Count, request.Bytes))
            answer(null);
        else if (!_isWriting)
            Write();
    }

    private void Write()
    {
        var (taken, before) = (new List<Request>(), _store.Bytes);
        _queue.Take(taken);
        _isWriting = taken.Count > 0;
        if (!_isWriting)
            return;
        var results = taken.ConvertAll(each => _acceptors.Process(each.Asked.Messages, each.Asked.Seen));
        var duration = Sync + TimeSpan.FromSeconds((_store.Bytes - before) / _bytesPerSecond);
        _events.After(duration, () =>
        {
            _queue.OnWritten(duration);
            foreach (var (request, result) in taken.Zip(results))
                request.Answer(result);
            Write();
        });
    }

    private sealed record Request(AcceptorRequest Asked, Action<AcceptorResult?> Answer);
}
