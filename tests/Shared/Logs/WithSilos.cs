using System.Runtime.CompilerServices;

namespace Actors.Testing;

/// <summary>The tests with real silos run alone: the others compute for seconds on threads of the pool, which silos need to answer in
/// time.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class WithSilos
{
    /// <summary>Retries a call that ends with "no quorum" or "unknown outcome".</summary>
    internal static Task<T> RepeatAsync<T>(Func<Task<T>> call, [CallerArgumentExpression(nameof(call))] string what = "") =>
        Eventually.SucceedsAsync(what, call, failure => failure is NoQuorumException or UnknownOutcomeException);
}
