using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>The latest decisions that a process has learned, in up to 32 MiB. A decision never changes, so it answers every later
/// caller. Slots that may be purged and decided anew are left out, and so are the lists of purges, which hold erased names.</summary>
internal class KnownDecisions
{
    private const int BytesMax = 16 * 1024 * 1024;

    private readonly RecentMap<Proposal> _recent = new(BytesMax, PaxosCodec.Write, PaxosCodec.ReadProposal);

    /// <summary>The winner of a register; null if the process does not remember it.</summary>
    public virtual Proposal? Find(RegisterKey key) => _recent.Get(key);

    /// <summary>Whether the process remembers the winner of a register.</summary>
    public virtual bool Knows(RegisterKey key) => _recent.Has(key);

    /// <summary>Remembers the winner of a register.</summary>
    public virtual void Add(RegisterKey key, Proposal winner)
    {
        if (!PurgeList.Covers(key) && PurgeList.GenerationOf(key) is null && !_recent.IsYoung(key))
            _recent.Set(key, winner);
    }
}
