using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Scale;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Overload;

/// <param name="Kind">Null if the call was shed.</param>
internal readonly record struct EndedCall(OutcomeKind? Kind, TimeSpan Began, TimeSpan Ended)
{
    public double Seconds => (Ended - Began).TotalSeconds;
}

/// <summary>The product's admission queue and proposer, with the default timeouts.</summary>
internal sealed class LoadedGuest
{
    private static readonly CallTime Time = new(TimeSpan.FromSeconds(10), IsDefault: true);
    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(0.25),
        MessageTimeout = TimeSpan.FromSeconds(1);

    private readonly OverloadWorld _world;
    private readonly string _name;
    private readonly RegisterValue _value;
    private readonly TimedProposer _proposer;
    private readonly AdmissionQueue _queue = new(1L << 28);
    private readonly AdmissionFlow _flow = new();
    private long _keys;

    /// <param name="bytes">The size of each write.</param>
    public LoadedGuest(OverloadWorld world, string name, int bytes)
    {
        (_world, _name, _value) = (world, name, new RegisterValue(new byte[bytes], ""));
        _proposer = new(new(world.Layout, new(name, 1, world.Random), new(), world.Random), world.Events, Send);
    }

    public List<EndedCall> Writes { get; } = [];

    public List<EndedCall> Renewals { get; } = [];

    public int OpenWrites => _queue.Waiting.Calls + _queue.Running.Calls;

    private TimeSpan Now => _world.Events.Now;

    /// <summary>Writes a new register.</summary>
    public void Write()
    {
        var call = new AdmissionCall(_flow, _value.Bytes.Length, Time.WaitMax);
        if (_world.AdmitsAll)
            Propose(new($"{_name}/{_keys++}"), _value, Now, Time.Timeout, Writes.Add);
        else if (_queue.TryAdmit(call, Now))
            Run(call);
        else if (!_queue.TryEnqueue(call, Now))
            Writes.Add(new(null, Now, Now));
    }

    /// <summary>Writes a small slot without admission, as the renewal of a lease does.</summary>
    public void Renew() => Propose(new SlotKey(_name, _keys++).Key, new(new byte[100], ""), Now, Time.Timeout, Renewals.Add);

    private void Run(AdmissionCall call) => Propose(new($"{_name}/{_keys++}"), _value, call.ArrivedAt, Time.LeftOf(call), ended =>
        {
            Writes.Add(ended);
            _queue.Leave(call, Now);
            while (_queue.ShedNext(Now) is { } late)
                Writes.Add(new(null, late.ArrivedAt, Now));
            while (_queue.AdmitNext(Now) is { } next)
                Run(next);
        });

    private void Propose(RegisterKey key, RegisterValue value, TimeSpan began, TimeSpan timeout, Action<EndedCall> onEnded)
    {
        var caller = new Asked(outcome => _world.Events.After(TimeSpan.Zero, () => onEnded(new(outcome.Kind, began, Now))));
        _proposer.Run(engine => engine.Propose(caller, key, new(new(new Guid((int)_keys, 0, 0, new byte[8])), value), timeout, Now));
    }

    private void Send(Batch batch)
    {
        var isOver = false;
        var request = new AcceptorRequest(_world.NoFairness ? "all" : _name, batch.Seen, batch.Heard, batch.Messages)
        {
            Epoch = batch.Epoch,
        };
        _world.Events.After(Latency, () =>
            _world.Nodes[batch.NodeIndex].Receive(request, result => _world.Events.After(Latency, () => End(result)))
        );
        _world.Events.After(MessageTimeout + batch.Travel, () => End(null));

        void End(AcceptorResult? result)
        {
            if (isOver)
                return;
            isOver = true;
            if (result is { } answer)
                _proposer.Run(engine => engine.OnReplies(batch, answer.Replies, answer.Mark, Now));
            else
                _proposer.Run(engine => engine.OnFailure(batch, Now));
        }
    }
}
