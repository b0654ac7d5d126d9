using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>
/// What a node does around its <see cref="AcceptorEngine"/>: what arrives while it is at work is done together afterwards, and nothing is
/// answered before the disk is done or while the node may not vote. Lives until its node crashes.
/// </summary>
internal sealed class AcceptorHost
{
    private static readonly TimeSpan SlowWrite = TimeSpan.FromMilliseconds(100);

    private readonly World _world;
    private readonly SimulatedNode _node;
    private readonly NodeRules _rules;
    private readonly AcceptorEngine _engine;
    private readonly Queue<Rpc> _inbox = new();
    private readonly Queue<RegisterMessage> _trims = new();
    private bool _busy;

    public AcceptorHost(World world, SimulatedNode node, StoreMark start) =>
        (_world, _node, _rules, _engine) = (
            world,
            node,
            node.Rules!,
            new AcceptorEngine(node.Store, start, world.Boundary.Handle, node.Present.Epoch, world.Changes.AwaitedBy(node, node.Present))
        );

    /// <summary>Why it does not vote, null if it does.</summary>
    public string? NotVotingReason => _engine.NotVotingReason;

    public void Receive(Rpc rpc)
    {
        var isOurs = rpc.Fingerprint == _world.FingerprintOf(_node);
        // What was told in another epoch may be of a store that was lost since.
        if (isOurs && rpc.Request.Epoch == _node.Present.Epoch)
            _node.Known.Add(rpc.Known);
        // Also while it does not vote.
        if (isOurs && rpc.Request.Epoch > _node.Present.Epoch)
            _node.After(TimeSpan.Zero, () => _node.Hear(_world.Changes.Of(rpc.Request.Epoch)));
        if (!isOurs || !Admits(rpc.Request) || _world.Purges?.Loses(_node, rpc.Messages) == true)
        {
            Refuse([rpc]);
            return;
        }
        _inbox.Enqueue(rpc);
        Drain();
    }

    /// <summary>A node has a log forgotten below a slot, and does not wait for the reply.</summary>
    public void Trim(SlotKey below)
    {
        var message = new RegisterMessage(below.Key, new Trim());
        if (!Admits(_rules.Request(null, message)))
            return;
        _trims.Enqueue(message);
        Drain();
    }

    /// <summary>Another node asks something that changes nothing, and is answered at once.</summary>
    /// <returns>Null if it is refused, or if the node has just crashed.</returns>
    public AcceptorReply? Ask(long epoch, RegisterMessage message)
    {
        AcceptorReply? reply = null;
        if (epoch == _engine.Epoch && Admits(_rules.Request(null, message)))
            Try(() => reply = _engine.Process([message], default).Replies[0], "while it is asked");
        return reply;
    }

    /// <summary>Moves the store to another epoch. One that is behind stays where it is: it answers nothing in any epoch, and its node's
    /// proposers go on.</summary>
    /// <returns>Whether the proposers may go on in that epoch; not if the node has just crashed.</returns>
    public bool Move(Configuration next)
    {
        Compare();
        return !IsOver && TryMove(next);
    }

    private bool TryMove(Configuration next) =>
        Try(
            () =>
            {
                try
                {
                    _engine.Move(_node.Name, next.Layout, _world.Changes.AwaitedBy(_node, next));
                }
                catch (StoreBehindException exception)
                {
                    _world.Trace?.Add(_world.Now, _node.Index, $"refuses: {exception.Message}");
                }
            },
            "while it moves"
        );

    /// <summary>Has the store take what it inherits.</summary>
    /// <returns>Whether it has; not if the node has just crashed.</returns>
    public bool Inherit(InheritanceStep step) => Try(() => _engine.Inheritance.Take(step), "while it inherits");

    /// <summary>Has the store delete what it no longer accepts.</summary>
    /// <exception cref="OtherConfigurationException">It has left the epoch of the step.</exception>
    public void Clean(CleanupStep step) => Try(() => _engine.Cleanup.Take(step), "while it cleans up");

    /// <summary>Does something for a backup, between two batches.</summary>
    /// <returns>The default if the store fails, or if the node has just crashed.</returns>
    public T? BackUp<T>(Func<AcceptorEngine, T> work)
    {
        var result = default(T);
        Try(() => result = work(_engine), "in a backup");
        return result;
    }

    private bool Try(Action action, string when)
    {
        try
        {
            action();
            return true;
        }
        catch (CrashException)
        {
            _node.Crash(when);
            return false;
        }
        catch (StoreException exception)
        {
            _world.Trace?.Add(_world.Now, _node.Index, $"fails {when}: {exception.Message}");
            return false;
        }
        finally
        {
            _node.Disk.TakeBusy();
        }
    }

    /// <summary>A node that starts asks what this one has seen of its store, and is answered at once: that is no vote.</summary>
    /// <returns>The answer; null if the node has just crashed.</returns>
    public AcceptorAnswer? Tell(AcceptorRequest request)
    {
        _rules.OnRequest(request);
        var mark = Look(request.Seen);
        // Nothing is told of a store that another one may replace before it has inherited.
        return IsOver ? null
            : mark is { } told && _world.Changes.MayVote(_node) ? _rules.Answer(request, new AcceptorResult([], told, [], []))
            : _rules.AnswerWithoutStore(request);
    }

    /// <summary>Compares the store with all that the node knows of it.</summary>
    public void Compare() => Look(_rules.Marks.Of(_node.Name));

    /// <summary>Compares the store with what others have seen of it, and stores what is to be learned. Not a vote.</summary>
    /// <returns>Whether it could be looked at, and how far it has come unless it is behind; null if not, or if the node has just
    /// crashed.</returns>
    public StoreMark? Look(StoreMark seen, params RegisterMessage[] learn)
    {
        try
        {
            return _engine.Process(learn, _world.Boundary.Seen(seen)).Mark;
        }
        catch (CrashException)
        {
            _node.Crash("in the middle of a write");
            return null;
        }
        catch (StoreBehindException exception)
        {
            OnBehind(exception);
            return default(StoreMark);
        }
        catch (StoreException)
        {
            return null;
        }
        finally
        {
            // It is quick: only the work of batches takes time.
            _node.Disk.TakeBusy();
        }
    }

    /// <summary>Has the store note something durably. Not a vote.</summary>
    /// <returns>Whether it has; false if it is behind, null if it failed and may be asked again, or if the node has just crashed.</returns>
    public bool? Note(RegisterKey key, Proposal value)
    {
        try
        {
            _engine.Note(key, value);
            return true;
        }
        catch (CrashException)
        {
            _node.Crash("in the middle of a note");
            return null;
        }
        catch (StoreBehindException)
        {
            return false;
        }
        catch (StoreException)
        {
            return null;
        }
        finally
        {
            _node.Disk.TakeBusy();
        }
    }

    private bool IsOver => _node.Acceptors != this;

    private bool Admits(AcceptorRequest request) => _world.Boundary.Admits(_rules.OnRequest(request)) && _world.Changes.MayVote(_node);

    private void OnBehind(StoreBehindException exception)
    {
        _world.Trace?.Add(_world.Now, _node.Index, $"refuses: {exception.Message}");
        if (_rules.OnStoreBehind(exception) is { } reason)
            _node.Crash(reason);
    }

    private void Drain()
    {
        if (_busy || _inbox.Count + _trims.Count == 0 || IsOver)
            return;
        // A request of another epoch may have come before the node moved, and waited.
        Rpc[] work = [.. _inbox.Where(IsOfThisEpoch)];
        RegisterMessage[] trims = [.. _trims];
        _inbox.Clear();
        _trims.Clear();
        _busy = true;
        var result = Process(
            [.. work.SelectMany(rpc => rpc.Messages), .. trims],
            work.Select(rpc => rpc.Request.Seen).Aggregate(default(StoreMark), StoreMark.Join)
        );
        if (IsOver)
            return;
        var busy = _node.Disk.TakeBusy();
        if (busy > SlowWrite)
            _world.Quorums.OnTrouble(_node.Index, _world.Now + busy);
        _node.After(busy, () =>
        {
            if (result is null)
                Refuse(work);
            else
                Answer(work, result);
            _busy = false;
            Drain();
        });
    }

    private bool IsOfThisEpoch(Rpc rpc)
    {
        try
        {
            _world.Boundary.RequireEpoch(_engine, rpc.Request);
            // A store that is behind answers nothing, and does not move.
            if (rpc.Request.Epoch != _engine.Epoch && _engine.NotVotingReason is null)
                _world.Report("Epoch", $"{_node.Name} is in epoch {_engine.Epoch}, and answers a request of epoch {rpc.Request.Epoch}");
            return true;
        }
        catch (OtherConfigurationException)
        {
            Refuse([rpc]);
            var (present, other) = (_node.Present, rpc.Host.Node);
            if (rpc.Request.Epoch < present.Epoch)
                _world.Send(_node, other, () => other.WhenAwake(() => other.Hear(present)));
            else
                _node.After(TimeSpan.Zero, () => _node.Hear(_world.Changes.Of(rpc.Request.Epoch)));
            return false;
        }
    }

    private AcceptorResult? Process(RegisterMessage[] messages, StoreMark seen)
    {
        try
        {
            var taken = Array.ConvertAll(messages, message => _world.Boundary.OnArrival(message, _engine.Purges.Generation));
            var result = _engine.Process(taken, _world.Boundary.Seen(seen));
            foreach (var violation in result.Violations)
                _world.Report("Invariant", violation);
            return result;
        }
        catch (CrashException)
        {
            _node.Crash("in the middle of a write");
        }
        catch (StoreBehindException exception)
        {
            OnBehind(exception);
        }
        catch (StoreException exception)
        {
            _world.Trace?.Add(_world.Now, _node.Index, $"answers nothing: {exception.Message}");
        }
        return null;
    }

    private void Answer(Rpc[] work, AcceptorResult result)
    {
        _node.Known.Add(_node, result.Mark.Sequence);
        var next = 0;
        foreach (var rpc in work)
        {
            AcceptorReply[] replies = [.. result.Replies.Skip(next).Take(rpc.Messages.Count)];
            next += replies.Length;
            AcceptorAnswer answer;
            try
            {
                answer = _rules.Answer(rpc.Request, result with { Replies = replies });
            }
            catch (OtherConfigurationException)
            {
                Refuse([rpc]);
                continue;
            }
            for (var i = 0; i < replies.Length; i++)
            {
                if (
                    replies[i] is LastSlot last
                    && !_world.Plan.Purges
                    && _world.State.VoteIn(last) is { } vote
                    && StateWorkload.KeyOf(last.Slot) is var key
                )
                    _world.Monitor.OnLastVote(_node, rpc.Request.Epoch, key, vote, _node.Disk.Durable(key));
                _world.Monitor.OnReply(_node, rpc.Request.Epoch, rpc.Messages[i], replies[i], _node.Disk.Durable(rpc.Messages[i].Key));
                _world.Trace?.Add(_world.Now, _node.Index, $"{rpc.Messages[i].Key} ← {rpc.Host.Node.Name} {Checkers.Name.Of(replies[i])}");
            }
            if (_world.Plan.Clustered && rpc.Request.Epoch == 0 && !rpc.Messages.All(message => StartHost.IsOfSetup(message.Key)))
                _world.Report("Setup", $"{_node.Name} serves {rpc.Host.Node.Name} in epoch 0, which only sets up the cluster");
            if (_world.Forgetting.MustNotAnswer(_node, rpc.Messages))
                _world.Monitor.OnForgetfulVote(_node.Name, rpc.Messages);
            _node.Starting!.OnAnswered(rpc.Messages);
            _world.SendReplies(_node, rpc, answer);
        }
        _world.Changes.Losses.OnAnswered(_node);
        if (IsOver)
            return;
        foreach (var (key, proposal) in result.Chosen)
        {
            _world.Monitor.OnLearned(key, proposal);
            foreach (var proposer in _node.Hosts.ToArray())
                proposer.OnChosen(key, proposal);
        }
    }

    private void Refuse(Rpc[] work)
    {
        _world.Quorums.OnTrouble(_node.Index, _world.Now);
        foreach (var rpc in work)
            _world.Send(_node, rpc.Host.Node, () => rpc.Host.OnFailure(rpc));
    }
}
