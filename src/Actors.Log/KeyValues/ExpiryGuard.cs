using Actors.Log.Machines;
using Actors.Protocol.Register;

namespace Actors.Log.KeyValues;

/// <summary>Ends the items of a map whose time has passed, whether or not a process uses it. It has the map in memory only while that has
/// such items, and asks for no later rules.</summary>
internal sealed class ExpiryGuard(KeyValueMachine machine)
{
    /// <summary>How often to look whether items are left. To open a map costs as much as to read all of it.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromMinutes(1);

    private readonly LogSlots _slots = new(machine.Registers, machine.Name);

    /// <summary>Waits until the map is first written.</summary>
    public Task WaitForUseAsync(CancellationToken cancellationToken) => _slots.WaitAsync(0, cancellationToken);

    /// <summary>Ends all items that expire, and then waits until the map may have another one.</summary>
    public async Task RunOnceAsync(CancellationToken cancellationToken) =>
        await WaitForItemAsync(await ExpireAllAsync(cancellationToken).ConfigureAwait(false), cancellationToken).ConfigureAwait(false);

    /// <summary>Waits until this slot or a later one may set an item that expires.</summary>
    public async Task WaitForItemAsync(long slot, CancellationToken cancellationToken)
    {
        while (!MaySetExpiry(await _slots.WaitAsync(slot, cancellationToken).ConfigureAwait(false)))
            slot++;
    }

    /// <summary>Ends all items that expire.</summary>
    /// <returns>A slot before which the map has no item that expires.</returns>
    public async Task<long> ExpireAllAsync(CancellationToken cancellationToken)
    {
        var expiry = new ExpiryWatch(machine.Time);
        await using var map = machine.New(MachineRole.Onlooker, expiry);
        // The next query throws what has ended it.
        await using var keeper = new KeyValueKeeper(map, expiry, machine.Time, ended: static _ => { });
        var now = await map.QueryAsync(cancellationToken).ConfigureAwait(false);
        while (expiry.HasItems)
        {
            await Task.Delay(Linger, machine.Time, cancellationToken).ConfigureAwait(false);
            now = await map.QueryStaleAsync(cancellationToken).ConfigureAwait(false);
        }
        return now.Slot;
    }

    /// <summary>Only such a command has <see cref="KeyValueCommand.ExpiresAfter"/> in its JSON, whose first letter may be small.</summary>
    private static bool MaySetExpiry(Proposal slot) => slot == TrimmedSlot.Proposal || slot.Value.Bytes.Span.IndexOf("xpiresAfter"u8) >= 0;
}
