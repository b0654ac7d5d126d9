using System.Diagnostics.CodeAnalysis;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Stands in for the predicates of subscriber classes that only other silos have, and matches nothing. Without it, one such class
/// in the cluster makes Orleans fail to find any implicit subscription.</summary>
internal sealed class AbsentPredicates : IStreamNamespacePredicateProvider
{
    public static bool IsAbsent(string pattern)
    {
        try
        {
            new ConstructorStreamNamespacePredicateProvider().TryGetPredicate(pattern, out _);
            return false;
        }
        catch (Exception exception) when (exception is TypeLoadException or FileNotFoundException or FileLoadException)
        {
            return true;
        }
    }

    public bool TryGetPredicate(string predicatePattern, [MaybeNullWhen(false)] out IStreamNamespacePredicate predicate) =>
        (predicate = IsAbsent(predicatePattern) ? new Nothing(predicatePattern) : null) is not null;

    private sealed record Nothing(string PredicatePattern) : IStreamNamespacePredicate
    {
        public bool IsMatch(string streamNamespace) => false;
    }
}
