using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Server.Tests;

/// <summary>A store whose disk refuses so many times to write that a register is chosen, after it has done so a few times.</summary>
internal sealed class FailingStore(IRegisterStore store, RegisterKey fails, int times, int after = 0) : IRegisterStore
{
    private int _written;

    public int Failed { get; private set; }

    public Guid StoreId => store.StoreId;
    public long Sequence => store.Sequence;

    /// <summary>False as in a store that an application has written.</summary>
    public bool CanPurge { get; init; } = store.CanPurge;

    public AcceptorState Read(RegisterKey key) => store.Read(key);

    public StorePage ReadPage(RegisterKey? after, int bytesMax) => store.ReadPage(after, bytesMax);

    public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
    {
        if (batch.Any(write => write.Key == fails && write.Value.Chosen is not null))
            FailWhileItShall();
        store.Write(batch, durable);
    }

    public void Note(RegisterKey key, AcceptorState state)
    {
        if (key == fails)
            FailWhileItShall();
        store.Note(key, state);
    }

    public void Trim(SlotKey below) => store.Trim(below);

    public void Purge(IReadOnlyList<string> logs, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> records) =>
        store.Purge(logs, records);

    public void Reopen() => store.Reopen();

    public long RaiseIncarnation() => store.RaiseIncarnation();

    public void Dispose() => store.Dispose();

    private void FailWhileItShall()
    {
        if (Failed == times || _written++ < after)
            return;
        Failed++;
        throw new StoreException("The disk is full.");
    }
}
