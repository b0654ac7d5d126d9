namespace Actors.Protocol.Register;

/// <summary>The permission to write a system register. Only the types of this library can make one, so an application cannot pass its own
/// to <c>ILogRegisters.ProposeSystemAsync</c>. A wrapper passes on the one that it receives.</summary>
/// <remarks>The writer that has won a slot owns the next one, and may send one value there without asking for promises. Its key carries
/// that right. Nothing else records it, and other proposers need not know of it.</remarks>
public sealed class SystemKey
{
    private static readonly object Nowhere = new();

    private readonly object? _ownedAt;
    private object? _usedAt;

    /// <param name="won">The key under which this writer has won the slot before, with a proposal whose id no other writer uses; null if
    /// there is none. It makes at most one owner.</param>
    internal SystemKey(SlotKey slot, SystemKey? won = null)
    {
        (Slot, Key) = (slot, slot.Key);
        if (won is not null && won.Slot.Slot + 1 == slot.Slot && won.Slot.Log == slot.Log && won.Slot.Generation == slot.Generation)
            _ownedAt = Interlocked.Exchange(ref won._usedAt, Nowhere);
    }

    /// <summary>The register.</summary>
    public RegisterKey Key { get; }

    internal SlotKey Slot { get; }

    /// <summary>Whether several writers take turns in the log. Then an owner still prefers the fast round, in which it hears from every
    /// acceptor that another writer waits.</summary>
    internal bool IsShared { get; init; }

    /// <summary>Whether another process is likely to wait for the slot. Then an idle proposer sends its hints at once.</summary>
    internal bool IsAwaited { get; init; }

    /// <summary>Whether the slot before is a decided version of a state, and no earlier slot is needed.</summary>
    internal bool FollowsVersion { get; init; }

    /// <inheritdoc cref="Proposer.Displaces"/>
    internal bool Displaces { get; init; }

    /// <summary>Whether the accepts under this key have trimmed the log below that version: see <see cref="Accept.Trims"/>.</summary>
    internal bool HasTrimmed { get; private set; }

    /// <inheritdoc/>
    public override string ToString() => Key.Value;

    /// <summary>Whether the accepts under this key trim the log.</summary>
    /// <param name="rides">Whether the cluster's accepts can.</param>
    internal bool TakeTrim(bool rides) => HasTrimmed = FollowsVersion && rides;

    /// <summary>Whether a proposal under this key may be sent at <see cref="Ballot.Owner"/>. True at most once, because a retry or a
    /// wrapper may bring another value.</summary>
    /// <param name="proposers">Stands for the node or client that proposes. Ownership holds only where the slot before was won: a client
    /// may outlive its cluster, and in a restored one another writer may win that slot.</param>
    internal bool TakeOwnership(object proposers)
    {
        var before = Interlocked.CompareExchange(ref _usedAt, proposers, null);
        if (before is not null && before != proposers)
            Volatile.Write(ref _usedAt, Nowhere);
        return before is null && _ownedAt == proposers;
    }
}
