using System.Runtime.CompilerServices;

namespace Actors.Testing;

/// <summary>How Orleans fails a call while silos die or start.</summary>
internal static class GrainCallFailures
{
    /// <summary>Orleans reports a timeout as a cancellation if the call is still waiting for the placement of its grain.</summary>
    public static bool IsTransient(Exception failure) =>
        failure is OrleansException or TimeoutException
        || (failure is OperationCanceledException && failure.Message.StartsWith("Message expired before", StringComparison.Ordinal));

    /// <summary>Repeats a call to a grain that uses registers, until both its silo and a quorum answer.</summary>
    public static Task<T> RepeatGrainCallAsync<T>(Func<Task<T>> call, [CallerArgumentExpression(nameof(call))] string what = "") =>
        Eventually.SucceedsAsync(what, call, failure => failure is RegisterException || IsTransient(failure));
}
