using System.Collections.Concurrent;
using Actors.Log.GrainStorage;
using Actors.Protocol.Declarations;
using Actors.Server.Census;
using Actors.Server.Data;

namespace Actors.Server.Sweeps;

/// <summary>When the states of a storage expire, as of one count of the silos.</summary>
internal sealed class ExpiryTerms(string storage, Count silos, AgreedTime now)
{
    private readonly ConcurrentDictionary<string, StateRule?> _rules = new();

    public AgreedTime Now => now;

    /// <summary>The shortest rule of any type; null if no state expires.</summary>
    public TimeSpan? Shortest => silos.Expiring.TryGetValue(storage, out var shortest) ? shortest : null;

    /// <summary>Null if the states of the grain do not expire.</summary>
    public TimeSpan? RuleOf(GrainId grain) =>
        StateRule.Longest(silos.TypesOf(grain).DefaultIfEmpty(Roster.Unknown).Select(RuleOf).OfType<StateRule>())?.ExpireAfter;

    public bool IsDue(ExpiryNote note, TimeSpan rule) => now.Earliest - note.SeenAt >= rule;

    /// <summary>Why the states of a grain must stay although they are due; null if they may go.</summary>
    public string? Hindrance(GrainId grain)
    {
        if (silos.Unknown.Count > 0)
            return $"No state expires until {Names.Of(silos.Unknown)} can tell whether it may. Start or remove these silos.";
        var earlier = silos.Earlier.Where(silo => silo.Manifest!.HasClassOf($"{grain}") || silos.TypesOf(grain).Count == 0);
        return Names.Of(earlier.Select(silo => silo.Name)) is { Length: > 0 } names
            ? $"No state of '{grain.Type}' expires until {names} can tell whether it may. Upgrade these silos."
            : null;
    }

    private StateRule? RuleOf(string type) => _rules.GetOrAdd(type, each => silos.Roster.RuleOf(storage, each));
}
