using System.Runtime.CompilerServices;

namespace Actors.Log.Tests;

/// <summary>The tests with real silos run alone: the others compute for seconds on threads of the pool, which silos need to answer in
/// time.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class WithSilos
{
    /// <summary>Retries a call that ends with "no quorum" or "unknown outcome".</summary>
    internal static Task<T> RepeatAsync<T>(Func<Task<T>> call, [CallerArgumentExpression(nameof(call))] string what = "") =>
        RepeatAsync(call, what, failure => failure is NoQuorumException or UnknownOutcomeException);

    /// <summary>A grain call may also lose its silo, or meet a second activation.</summary>
    internal static Task<T> RepeatGrainCallAsync<T>(Func<Task<T>> call, [CallerArgumentExpression(nameof(call))] string what = "") =>
        RepeatAsync(call, what, failure => failure is RegisterException || GrainCallFailures.IsTransient(failure));

    private static async Task<T> RepeatAsync<T>(Func<Task<T>> call, string what, Predicate<Exception> isTransient)
    {
        var (result, last) = (default(T)!, default(Exception));
        await Eventually.IsAsync(
            () => $"{what} succeeds: {last}",
            async () =>
            {
                try
                {
                    result = await call();
                    return true;
                }
                catch (Exception failure) when (isTransient(failure))
                {
                    last = failure;
                    return false;
                }
            }
        );
        return result;
    }
}
