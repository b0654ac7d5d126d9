namespace Actors.Log.Tests;

/// <summary>The tests with real silos run alone: the others compute for seconds on threads of the pool, which silos need to answer in
/// time.</summary>
[CollectionDefinition(DisableParallelization = true)]
public sealed class WithSilos
{
    /// <summary>Retries a call that ends with "no quorum" or "unknown outcome", loses its node, or meets a second activation.</summary>
    internal static async Task<T> RepeatAsync<T>(Func<Task<T>> call)
    {
        while (true)
        {
            try
            {
                return await call();
            }
            catch (Exception exception) when (exception is RegisterException or OrleansException or TimeoutException)
            {
                await Task.Delay(20, TestContext.Current.CancellationToken);
            }
        }
    }
}
