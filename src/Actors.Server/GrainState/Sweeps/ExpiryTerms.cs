using System.Collections.Concurrent;
using Actors.GrainState.Purges;
using Actors.Protocol.Declarations;
using Actors.Server.Census;

namespace Actors.Server.Sweeps;

/// <summary>When the states of a storage expire, as of one count of the silos.</summary>
internal sealed class ExpiryTerms(string storage, CountedSilos silos, AgreedTime now)
{
    private readonly ConcurrentDictionary<string, StateRule?> _rules = new();

    public AgreedTime Now => now;

    /// <summary>The shortest rule of any type; null if no state expires.</summary>
    public TimeSpan? Shortest => silos.Expiring.TryGetValue(storage, out var shortest) ? shortest : null;

    /// <summary>Null if the states of the grain do not expire.</summary>
    public TimeSpan? RuleOf(GrainId grain) =>
        StateRule.Longest(silos.TypesOf(grain).DefaultIfEmpty(Roster.Unknown).Select(RuleOf).OfType<StateRule>())?.ExpireAfter;

    public bool IsDue(ExpiryNote note, TimeSpan rule) => now.Earliest - note.SeenAt >= rule;

    /// <summary>Why states must stay although they are due; null if they may go.</summary>
    public string? Hindrance =>
        silos.Unknown.Count > 0
            ? $"No state expires while the ExpireAfter of {Names.Of(silos.Unknown)} is unknown. Start or remove these silos."
            : null;

    private StateRule? RuleOf(string type) => _rules.GetOrAdd(type, each => silos.Roster.RuleOf(storage, each));
}
