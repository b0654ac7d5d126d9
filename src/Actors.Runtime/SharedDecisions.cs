using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.Runtime;

/// <summary><see cref="KnownDecisions"/> that several threads and proposers use at the same time.</summary>
/// <param name="onAdded">Called after each <see cref="Add"/>, outside the lock.</param>
internal sealed class SharedDecisions(Action<RegisterKey, Proposal>? onAdded = null) : KnownDecisions
{
    private readonly Lock _lock = new();

    public override Proposal? Find(RegisterKey key)
    {
        lock (_lock)
            return base.Find(key);
    }

    public override bool Knows(RegisterKey key)
    {
        lock (_lock)
            return base.Knows(key);
    }

    public override void Add(RegisterKey key, Proposal winner)
    {
        lock (_lock)
            base.Add(key, winner);
        onAdded?.Invoke(key, winner);
    }
}
