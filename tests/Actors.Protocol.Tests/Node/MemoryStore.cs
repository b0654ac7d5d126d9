using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests;

/// <summary>A store whose disk can be put back from an older copy.</summary>
internal sealed class MemoryStore : IRegisterStore, IStoreView
{
    private Dictionary<RegisterKey, AcceptorState> _states = [];
    private long _incarnation;

    public Guid StoreId { get; } = Guid.NewGuid();

    public long Sequence { get; private set; }

    /// <summary>Whether it can neither be written nor reopened.</summary>
    public bool Fails { get; set; }

    /// <summary>How often it was asked to write.</summary>
    public int Writes { get; private set; }

    public AcceptorState Read(RegisterKey key) => _states.GetValueOrDefault(key, AcceptorState.Initial);

    AcceptorState IStoreView.Read(RegisterKey key) => Read(key);

    public IStoreView Freeze() => Copy();

    public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
    {
        Writes++;
        Require();
        foreach (var (key, state) in batch)
            _states[key] = state;
        if (durable)
            Sequence++;
    }

    public void Note(RegisterKey key, AcceptorState state)
    {
        Require();
        _states[key] = state;
    }

    /// <summary>As many registers, whatever their bytes.</summary>
    public StorePage ReadPage(RegisterKey? after, int bytesMax)
    {
        var rest = _states.Where(state => after is not { } key || state.Key.CompareTo(key) > 0).OrderBy(state => state.Key).ToArray();
        return new StorePage([.. rest.Take(bytesMax)], rest.Length > bytesMax ? rest[bytesMax - 1].Key : null);
    }

    LastSlot? IRegisterStore.FindLastSlot(SlotKey floor) =>
        _states.Max(row =>
            row.Value.Held is not null && SlotKey.TryParse(row.Key, out var slot) && slot.Log == floor.Log ? slot.Slot : (long?)null
        )
            is { } last
            ? new(last, _states[new SlotKey(floor.Log, last).Key])
            : LastSlot.None;

    public void Trim(SlotKey below) => Note(below.FloorKey, TrimmedSlot.FloorState(below));

    void IRegisterStore.Purge(IReadOnlyList<string> logs, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> records)
    {
        Write(records, durable: true);
        _states = _states.Where(row => !logs.Contains(PurgeList.LogOf(row.Key))).ToDictionary();
    }

    void IRegisterStore.Delete(IReadOnlyList<RegisterKey> keys, KeyValuePair<RegisterKey, AcceptorState> record)
    {
        Write([record], durable: false);
        foreach (var key in keys)
            _states.Remove(key);
    }

    public void Reopen() => Require();

    public long RaiseIncarnation() => ++_incarnation;

    public MemoryStore Copy() =>
        new()
        {
            _states = new(_states),
            Sequence = Sequence,
            _incarnation = _incarnation,
        };

    public void Dispose() { }

    private void Require()
    {
        if (Fails)
            throw new StoreException("The disk is broken.");
    }
}
