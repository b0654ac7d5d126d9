using System.Buffers.Binary;
using Actors.Protocol.Log;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Logs;

/// <summary>What all processes of a log do, like the product's driver: they propose waiting entries or forward them, repeat proposals
/// without an answer, take back entries that an appender has not answered, and crash.</summary>
internal abstract class LogWriter(LogWorld world, string name)
{
    protected static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(20);

    private static readonly TimeSpan Down = TimeSpan.FromMilliseconds(60);

    private readonly List<SlotBatch> _forwarded = [];
    private FailedEntries? _failed;
    private long _life;

    public string Name => name;

    /// <summary>Names it from its start until its crash.</summary>
    public string Process => $"{name}/{_life}";
    public bool Up { get; private set; }
    public long Next => Replica.Next;

    protected LogWorld World => world;
    protected SeededRandom Random { get; } = world.Plan.Stream(name);
    protected LogReplica Replica { get; set; } = null!;
    protected Dictionary<Guid, Action<AppliedEntry>> Callers { get; } = [];

    /// <summary>How often it forwards its entries.</summary>
    protected virtual double LeftShare => world.Plan.LeftShare;

    /// <summary>The number of the append that made an entry.</summary>
    public static int AppendOf(LogEntry entry) => BinaryPrimitives.ReadInt32BigEndian(entry.Payload.Span);

    /// <summary>Appends an entry, and reports when its turn has come, unless the process crashes before.</summary>
    public void Append(EntryId id, int append, Action<AppliedEntry> told)
    {
        var payload = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(payload, append);
        Callers[id.Value] = told;
        if (_failed is not null)
            Replica.Follow(_failed);
        Replica.Append(new LogEntry(id, payload));
        Pump();
    }

    /// <summary>The caller of an entry gives up.</summary>
    public void Withdraw(EntryId id)
    {
        Callers.Remove(id.Value);
        if (Replica.Withdraw(id.Value) is { } failed && world.Boundary.Remember(failed) is { } kept)
            _failed = _failed?.With(kept) ?? kept;
        world.Boundary.OnWithdrawn(Replica, id);
    }

    public void Crash()
    {
        if (!Up)
            return;
        (Up, _life, _failed) = (false, _life + 1, null);
        world.Count("crashes");
        world.Trace?.Add(world.Events.Now, -1, $"{Name} crashes");
        world.Events.After(Down * Random.NextDouble(), Start);
    }

    public void Start()
    {
        Up = true;
        Restart();
        OnStarted();
    }

    /// <summary>Tells whether the process still waits for an answer that it asks for now.</summary>
    public Func<bool> Here()
    {
        var (life, replica) = (_life, Replica);
        return () => life == _life && replica == Replica;
    }

    /// <summary>Begins with a new replica. Callers that wait here ask again.</summary>
    public void Restart()
    {
        Callers.Clear();
        _forwarded.Clear();
        Replica = Load();
    }

    protected abstract LogReplica Load();

    protected virtual void OnStarted() { }

    /// <summary>The registers have answered about a slot.</summary>
    protected abstract void OnAnswer(long slot, LogAnswer answer);

    /// <summary>An appender has answered: the entries are in these slots or earlier ones.</summary>
    protected abstract void OnAppended(SlotBatch batch, AppendedSlots slots);

    /// <summary>An appender has not answered in time.</summary>
    protected virtual void OnOverdue(SlotBatch batch) { }

    protected void Pump()
    {
        while (Random.Chance(LeftShare) && Replica.TakeForward() is { } batch)
            Forward(batch);
        while (Replica.TakeProposal() is { } proposal)
            Propose(proposal);
    }

    protected void Propose(SlotProposal proposal)
    {
        var replica = Replica;
        world.Ask(this, () => world.Registers.Propose(proposal.Slot, proposal.Batch), answer => OnAnswer(proposal.Slot, answer));
        After(Patience * (0.5 + Random.NextDouble()), () =>
        {
            if (Replica == replica && replica.IsUnderWay(proposal.Slot))
                Propose(proposal);
        });
    }

    protected void Tell(AppliedEntry entry)
    {
        _failed = _failed?.After(Next, [entry]);
        if (Callers.Remove(entry.Entry.Id.Value, out var told))
            told(entry);
    }

    protected void After(TimeSpan delay, Action action)
    {
        var life = _life;
        world.Events.After(delay, () =>
        {
            if (life == _life)
                action();
        });
    }

    /// <summary>Writers mostly agree on the appender. A late answer is still used, and a late request still lands.</summary>
    private void Forward(SlotBatch batch)
    {
        var (here, next, isOverdue) = (Here(), Next, false);
        var appender = Random.Chance(0.8) ? world.Appenders[0] : Random.Pick(world.Appenders);
        _forwarded.Add(batch);
        world.Count("forwarded");
        world.Travel(() => appender.AppendAll(batch, next, slots => world.Travel(() => OnReply(slots))));
        After(Patience * (0.5 + Random.NextDouble()), () =>
        {
            isOverdue = true;
            if (!here() || !TakeBack(batch))
                return;
            world.Count("taken back");
            OnOverdue(batch);
            Pump();
        });

        void OnReply(AppendedSlots slots)
        {
            if (world.Ended || !here())
                return;
            world.Count(isOverdue ? "answered late" : "answered");
            OnAppended(batch, slots);
            TakeBack(batch);
            Pump();
        }
    }

    private bool TakeBack(SlotBatch batch)
    {
        if (!_forwarded.Remove(batch))
            return false;
        Replica.OnForwarded(batch);
        return true;
    }
}

/// <summary>The answer of an appender.</summary>
/// <param name="End">All slots below it are decided.</param>
/// <param name="Winners">Those of the last slots below it that the appender knows.</param>
internal sealed record AppendedSlots(long End, IReadOnlyList<(long Slot, SlotBatch Winner)> Winners);
